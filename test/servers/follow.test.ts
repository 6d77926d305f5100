import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis as Client } from 'ioredis';
import { answersIn, QUESTIONS } from '../../cli/operations/status/answers';
import { BackupStore, ExternalRedis, type RedisProps } from '../../lib';
import { describeReport, type Load, type LoadOptions, openPlainWriter, type Writer } from '../load';
import { installedEngine } from './engines';
import { SourceServers } from './follow-source';
import { runJob } from './job';
import { writeFiles } from './kubelet';
import { until } from './poll';
import { LocalRelease } from './release';
import { withRelease } from './with-release';

let release: LocalRelease;
let servers: SourceServers;

/** Starts servers, and a release that follows them. */
async function start(
  engineOfRelease: string,
  engineOfSource: string,
  withSentinels: boolean,
  standby = false,
  props: RedisProps = {},
): Promise<void> {
  const [engine, other] = [engineOfRelease, engineOfSource].map((name) => {
    const found = installedEngine(name);
    if (found === undefined)
      throw new Error(`${name} is not here: TEST_ENGINES="${name}=/folder" names its programs`);
    return found;
  });
  release = new LocalRelease({ engine });
  servers = new SourceServers(release, other, withSentinels);
  release.apply({
    ...props,
    ...(standby
      ? { standby: { from: servers.replicas } }
      : { migration: { from: servers.source } }),
  });
  release.start();
  const ready = () => release.pods.every((pod) => pod?.container('redis').started);
  await until('all members follow', 40, ready, () => `${servers.logs}\n${release.logs()}`);
}

async function end(): Promise<void> {
  await servers?.close();
  await release?.close();
}

/** Runs a script in the first member, and returns what it says. */
async function run(script: string, ...args: string[]): Promise<string> {
  const { output } = await release
    .pod(0)
    .container('redis')
    .exec(['sh', `/etc/redis/${script}`, ...args]);
  process.stderr.write(`figure: ${script}: ${output}`);
  return output;
}

/** All servers that say they are master: those of the source by address, members by number. */
async function masters(): Promise<(string | number)[]> {
  const roles = await Promise.all(
    servers.hosts.map((host) => release.askAt(host, 6379, (redis) => redis.role())),
  );
  return [
    ...servers.hosts.filter((_, index) => roles[index][0] === 'master'),
    ...(await release.masters()),
  ];
}

/** All writes are there, on the replicas too, and clients waited for less than `seconds`. */
async function nothingLost(name: string, load: Load, seconds = 2): Promise<void> {
  await load.steady();
  const report = await load.finish({ replicas: 2 });
  process.stderr.write(`figure: ${describeReport(name, report)}\n`);
  for (const copy of [report, ...report.replicas]) expect(copy.lost).toBe(0);
  // Starting a pod stops this process for a moment, and with it the clients.
  expect(report.longestStallMs - report.longestClientPauseMs).toBeLessThan(seconds * 1000);
}

/** Gives a member a key of another type than the source has, so a write to that list fails there. */
function makeWriteFail(ordinal: number, list: string): Promise<unknown> {
  return release.ask(ordinal, async (redis) => {
    await redis.config('SET', 'replica-read-only', 'no');
    await redis.set(list, 'text');
    await redis.config('SET', 'replica-read-only', 'yes');
  });
}

/** Publishes what a Sentinel of the source announces, here after nine failovers. */
function announce(): Promise<unknown> {
  const [host] = servers.hosts;
  const hello = `${host},26379,${'a'.repeat(40)},9,redis,${host},6379,9`;
  return release.askAt(host, 6379, (redis) => redis.publish('__sentinel__:hello', hello));
}

describe('redis 8.2 follows a master with three sentinels', () => {
  beforeAll(() => start('redis-8.2', 'redis-8.2', true), 60_000);
  afterAll(end);

  const sentinels = () => servers.hosts.map((host) => ({ host, port: 26379 }));
  /** Clients of a Service that leads to the sentinels of the source, and later to those of the release. */
  const clients = () =>
    release.load({ sentinels: [...sentinels(), ...release.connection.sentinels] });
  const askSentinel = async (host: string, ...question: string[]) =>
    String(await release.askAt(host, 26379, (sentinel) => sentinel.call('SENTINEL', question)));
  /** The three sentinels of a group, and no others, would replace a master that fails. */
  const canFailOver = (host: string) =>
    until(`three sentinels at ${host}`, 10, async () =>
      (await askSentinel(host, 'CKQUORUM', 'redis')).startsWith('OK 3 usable'),
    );

  test('follows the next master too', async () => {
    const [first, second] = servers.hosts;
    // By default, sentinels look for new replicas every ten seconds.
    const lookEvery = (milliseconds: number) =>
      Promise.all(
        servers.hosts.map((host) =>
          askSentinel(host, 'DEBUG', 'info-period', String(milliseconds)),
        ),
      );
    await lookEvery(500);
    await until('five replicas', 10, async () =>
      (await askSentinel(second, 'MASTER', 'redis')).includes('num-slaves,5'),
    );
    await until('a failover', 10, () => askSentinel(second, 'FAILOVER', 'redis'));
    const followed = () =>
      Promise.all([0, 1, 2].map((ordinal) => release.ask(ordinal, (redis) => redis.role())));
    await until('another master', 20, async () =>
      (await followed()).every(([, host, , state]) => host !== first && state === 'connected'),
    );
    await lookEvery(10_000);
    // What Sentinel does some ten seconds later.
    const [, host, port] = (await followed())[0];
    await release.askAt(first, 6379, (redis) =>
      redis.call('REPLICAOF', String(host), Number(port)),
    );
    expect(await masters()).toHaveLength(1);
  }, 30_000);

  test('an error in the middle of the takeover changes nothing', async () => {
    const load = await release.load({ sentinels: sentinels() });
    const [master] = await masters();
    release.pod(2).container('redis').signal('STOP');
    expect(await run('take-over.sh')).toContain('nothing changed');
    release.pod(2).container('redis').signal('CONT');
    // The old master stops taking writes, and then cannot log in here.
    const logInAs = (user: string) =>
      release.askAt(String(master), 6379, (redis) => redis.config('SET', 'masteruser', user));
    await logInAs('nobody');
    expect(await run('take-over.sh')).toContain('nothing changed');
    await logInAs('');
    expect(await masters()).toEqual([master]);
    await canFailOver(servers.hosts[0]);
    await nothingLost('two errors', load, 6);
  }, 60_000);

  test('takes over, goes back, and takes over again, without losing a write', async () => {
    const load = await clients();
    const before = await masters();
    await run('take-over.sh');
    expect(await masters()).toEqual([0]);
    await load.steady();
    await run('go-back.sh');
    expect(await masters()).toEqual(before);
    await load.steady();
    await canFailOver(servers.hosts[0]);
    await run('take-over.sh');
    expect(await masters()).toEqual([0]);
    await nothingLost('over, back, and over', load);
  }, 60_000);

  test('loses nothing when the pods get their normal scripts', async () => {
    const load = await clients();
    release.apply({});
    for (const ordinal of [2, 1, 0]) {
      await release.restart(ordinal);
      await release.settled();
    }
    await nothingLost('rolling update', load);
    expect(await masters()).toHaveLength(1);
    await canFailOver(release.network.address(1));
  }, 90_000);
});

describe('valkey 9.1 follows redis 7.0 without sentinels', () => {
  beforeAll(() => start('valkey-9.1', 'redis-7.0', false), 60_000);
  afterAll(end);

  /** A client of a Service whose pods change: after an error it tries the other address. */
  function connect(options: LoadOptions): Writer {
    const writers = [servers.hosts[0], release.network.address(0)].map((host) =>
      openPlainWriter({ host, port: 6379 }, options),
    );
    const write = (key: string, value: string) =>
      writers[0].write(key, value).catch((error) => {
        writers.reverse();
        throw error;
      });
    return { write, close: () => writers.map((writer) => writer.close()) };
  }

  const atSource = <T>(question: (redis: Client) => Promise<T>) =>
    release.askAt(servers.hosts[0], 6379, question);
  const configure = (...words: string[]) => release.ask(0, (redis) => redis.call('CONFIG', words));

  test('does not take over with more data than maxmemory', async () => {
    const [, limit] = (await configure('GET', 'maxmemory')) as string[];
    await configure('SET', 'maxmemory', '100kb');
    expect(await run('take-over.sh')).toMatch(/nothing changed.*maxmemory/);
    expect(await masters()).toEqual(servers.hosts);
    await configure('SET', 'maxmemory', limit);
  }, 30_000);

  test('a member that cannot run a write starts over instead of skipping it', async () => {
    await makeWriteFail(2, 'list');
    await atSource((redis) => redis.lpush('list', 'item'));
    await until('the write', 20, () => release.ask(2, (redis) => redis.lindex('list', 0)));
  }, 30_000);

  test('does not take over before a full sync has reached the disk', async () => {
    await atSource((redis) => redis.set('slow', 1).then(() => redis.wait(3, 2000)));
    // As after a full sync, the server writes a new append-only file.
    await configure('SET', 'rdb-key-save-delay', '60000000', 'appendonly', 'no');
    await configure('SET', 'appendonly', 'yes');
    expect(await run('take-over.sh')).toMatch(/nothing changed.* to disk/);
    await configure('SET', 'rdb-key-save-delay', '0', 'appendonly', 'no');
    await configure('SET', 'appendonly', 'yes');
    const container = release.pod(0).container('redis');
    await until('a complete disk', 20, async () => {
      const { output } = await container.exec(['sh', '-c', '. /etc/redis/startup.sh; disk_state']);
      return output === 'complete\n';
    });
  }, 40_000);

  test('takes over, goes back, and takes over again, without losing a write', async () => {
    await atSource((redis) => redis.config('SET', 'replica-read-only', 'no'));
    const load = await release.load({ connect });
    await run('take-over.sh');
    expect(await masters()).toEqual([0]);
    await expect(atSource((redis) => redis.set('late', 1))).rejects.toThrow('READONLY');
    await load.steady();
    await run('go-back.sh');
    expect(await masters()).toEqual(servers.hosts);
    await load.steady();
    await run('take-over.sh');
    await load.steady();
    // Somebody else's replica: go-back.sh must not guess which one was the old master.
    const stranger = servers.addReplica(release.network.address(0));
    const replicas = () => release.ask(0, (redis) => redis.info('replication'));
    await until('a fourth replica', 20, async () => (await replicas()).includes(`ip=${stranger},`));
    expect(await run('go-back.sh')).toMatch(new RegExp(`nothing changed.*${stranger} 6379`));
    // The master stops taking writes, and then cannot log in at the source.
    await release.ask(0, (redis) => redis.config('SET', 'masteruser', 'nobody'));
    expect(await run('go-back.sh', servers.hosts[0], '6379')).toContain('could not hand over');
    expect(await masters()).toEqual([0]);
    await release.settled();
    await nothingLost('redis 7.0 to valkey 9.1', load, 6);
  }, 60_000);

  test('does not go back to a server that has restarted, is too small, or has skipped a write', async () => {
    // As after a restart, which also resets the count of skipped writes.
    await atSource((redis) => redis.config('SET', 'replica-priority', '100'));
    expect(await run('go-back.sh', servers.hosts[0], '6379')).toMatch(/nothing changed.*restarted/);
    await atSource((redis) => redis.config('SET', 'replica-priority', '0', 'maxmemory', '100kb'));
    expect(await run('go-back.sh', servers.hosts[0], '6379')).toMatch(/nothing changed.*maxmemory/);
    await atSource((redis) => redis.config('SET', 'maxmemory', '0'));

    await release.ask(0, async (redis) => {
      await redis.config('SET', 'masteruser', '');
      await redis.call('HSETEX', 'hash', 'FIELDS', 1, 'field', 1); // Redis 7.0 lacks this command
      await redis.set('later', 1);
    });
    await until('the later write', 10, () => atSource((redis) => redis.get('later')));
    const reply = await run('go-back.sh', servers.hosts[0], '6379');
    expect(reply).toMatch(/nothing changed.* has skipped 1 /);
    expect(await masters()).toEqual([0]);
  }, 30_000);
});

test('does not replicate from another release, whose pods could later win with old data', async () => {
  await withRelease('redis-8.2', { redis: { members: 1 } }, async (source) => {
    const passwordSecret = { secret: 'redis', key: 'redis-password' };
    const from = ExternalRedis.server({ host: source.network.address(0), passwordSecret });
    // Replaces only the manifests: the new pod runs beside the source's, at another address.
    source.apply({ members: 1, migration: { from } });
    const { spec } = source.manifest('StatefulSet', 'redis').spec.template;
    for (const { env } of spec.containers)
      env?.push({ name: 'MEMBERS', value: source.network.address(1) });
    const pod = source.run('redis-0', 1, spec, { data: join(source.folder, 'data-target') });
    try {
      const target = pod.container('redis');
      await until('the refusal', 20, () => target.log.includes('cdk8s-redis-ha release'));
      expect(await source.ask(0, (redis) => redis.info('stats'))).toContain('sync_full:0');
      const { code, output } = await target.exec(['sh', '/etc/redis/take-over.sh']);
      expect(output).toContain('cdk8s-redis-ha release');
      expect(code).not.toBe(0);
    } finally {
      await pod.crash();
    }
  });
}, 120_000);

describe('a member that lags', () => {
  beforeAll(() => start('redis-8.2', 'redis-8.2', false), 60_000);
  afterAll(end);

  test("does not lead the Sentinels to the source's master", async () => {
    release.network.throttle(2, 2);
    await release.askAt(servers.hosts[0], 6379, (redis) => redis.set('large', 'x'.repeat(700_000)));
    await announce();
    await run('take-over.sh');
    await until('the replay of the announcement', 20, async () =>
      String(await release.askSentinel(0, 'SENTINELS', 'redis')).includes(servers.hosts[0]),
    );
    expect(await release.named(0)).toBe(0);
  }, 30_000);

  test("prevents going back, because it would replay our Sentinels' announcements", async () => {
    await release.ask(2, (redis) => redis.call('CLIENT', 'PAUSE', 20_000, 'WRITE'));
    await release.ask(0, (redis) => redis.set('later', 1));
    expect(await run('go-back.sh')).toMatch(/nothing changed: redis-2 .*lagging/);
    expect(await masters()).toEqual([0]);
  }, 30_000);
});

describe('valkey 9.1 as a standby of another cluster', () => {
  beforeAll(() => start('valkey-9.1', 'valkey-9.1', true, true), 60_000);
  afterAll(end);

  test('follows through a failover there, and is promoted only when the other side is lost', async () => {
    const sentinels = servers.hosts.map((host) => ({ host, port: 26379 }));
    const load = await release.load({ sentinels });
    await load.steady();
    expect(await run('promote.sh')).toContain('nothing changed');

    // The Sentinels there don't see the standby. Each can promote only the replicas that it knows.
    for (const host of servers.hosts) {
      await release.askAt(host, 26379, (it) => it.call('SENTINEL', 'DEBUG', 'info-period', 500));
      const known = () =>
        release.askAt(host, 26379, (redis) => redis.call('SENTINEL', 'MASTER', 'redis'));
      await until(`two replicas at ${host}`, 15, async () =>
        String(await known()).includes('num-slaves,2,num-other-sentinels,2,'),
      );
    }
    await servers.crash(0);
    const rest = servers.hosts.slice(1);
    const sizes = () =>
      Promise.all(rest.map((host) => release.askAt(host, 6379, (redis) => redis.dbsize())));
    await load.steady({ deadlineMilliseconds: 20_000 });
    await load.stop();
    const keys = Math.max(...(await sizes()));
    await until('all members have all keys', 20, async () =>
      (
        await Promise.all(
          [0, 1, 2].map((ordinal) => release.ask(ordinal, (redis) => redis.dbsize())),
        )
      ).every((size) => size === keys),
    );
    await servers.close();
    // As if the other side had another password than the standby
    for (const ordinal of [0, 1, 2])
      await release.ask(ordinal, (redis) => redis.config('SET', 'masterauth', 'another'));
    await until('the promotion', 30, async () =>
      (await run('promote.sh')).includes('is the master'),
    );
    const master = await release.settled();
    expect(await run('promote.sh')).toContain('nothing changed'); // a second time
    expect(await release.ask(master, (redis) => redis.dbsize())).toBe(keys);

    release.apply({});
    for (const ordinal of [2, 1, 0]) await release.restart(ordinal);
    expect(await release.ask(await release.settled(), (redis) => redis.dbsize())).toBe(keys);
  }, 150_000);
});

describe('a standby whose pods restart after the source is lost', () => {
  beforeAll(() => start('redis-8.2', 'redis-8.2', false, true), 60_000);
  afterAll(end);

  const all = [0, 1, 2];
  const sizes = () => Promise.all(all.map((each) => release.ask(each, (redis) => redis.dbsize())));
  const have = (keys: number[]) =>
    until(
      `the members have ${keys} keys`,
      30,
      async () => String(await sizes()) === String(keys),
      () => release.logs(),
    );
  const write = (...keys: string[]) =>
    release.askAt(servers.hosts[0], 6379, (redis) => redis.mset(keys.flatMap((key) => [key, 1])));

  test('is backed up; promotes no member by itself, shows all copies, and takes a name', async () => {
    await write('one');
    await have([1, 1, 1]);
    const backup = { schedule: '@daily', to: BackupStore.volume('backups') };
    release.apply({ standby: { from: servers.replicas }, backup });
    expect((await runJob(release, 'backup', { only: ['backup'] })).log).toContain('1 string');

    await release.stop(1);
    await sleep(1000); // the table shows whole seconds
    await write('two', 'three');
    await until(
      'the writes',
      10,
      async () => (await release.ask(2, (redis) => redis.dbsize())) === 3,
    );
    for (const host of servers.hosts)
      await release.askAt(host, 6379, (redis) => redis.config('SET', 'requirepass', 'rotated'));
    expect(await run('promote.sh', 'redis-2')).toContain('--two-masters');
    await servers.close();
    await Promise.all([release.stop(0), release.stop(2)]);
    await release.loseVolume(0);
    release.start();
    await have([0, 1, 3]);

    // The flag spares each run the wait for the lost primary.
    const promote = (...pod: string[]) => run('promote.sh', '--two-masters', ...pod);
    const refusal = await promote();
    const rows = [...refusal.matchAll(/^redis-(\d) +(\d+) +(\?|\S+ \S+) /gm)];
    expect(rows.map(([, , keys]) => Number(keys))).toEqual([0, 1, 3]);
    expect(Date.parse(rows[2][3])).toBeGreaterThan(Date.parse(rows[1][3]));
    await promote('redis-0');
    await promote('redis-7');
    expect(await release.masters()).toEqual([]);

    // A volume from an earlier release: its Sentinel would overrule the promotion.
    const old = release.network.address(0);
    const earlier = `sentinel monitor redis ${old} 6379 2\nsentinel config-epoch redis 7\n# members ${old}\n`;
    const folder = join(release.pod(0).volume('data'), 'sentinel');
    writeFiles(folder, { 'sentinel.conf': earlier });
    await release.crash(0);
    release.start(0);
    await until('its Sentinel', 10, async () => (await release.named(0)) === 0);
    const { output } = await release.script(2, 'promote.sh', '--two-masters', 'redis-2');
    expect(output).toMatch(/nothing changed.* redis-0/);
    await release.crash(0);
    await release.loseVolume(0);
    release.start(0);
    await have([0, 1, 3]);

    await promote('redis-2');
    expect(await release.settled()).toBe(2);
    expect(await sizes()).toEqual([3, 3, 3]);

    // A member without any record of the promotion joins while `standby` is still set.
    await release.crash(1);
    await release.loseVolume(1);
    release.start(1);
    expect(await release.settled()).toBe(2);

    // A Sentinel that starts alone and without a file assumes pod 0. The others must correct it.
    release.apply({});
    await release.crash(0);
    await release.loseVolume(0);
    release.network.cut(0, [1, 2]);
    release.start(0);
    await until('the wrong guess', 20, async () => (await release.named(0)) === 0);
    release.network.heal();
    expect(await release.settled()).toBe(2);
    expect(await sizes()).toEqual([3, 3, 3]);
  }, 120_000);
});

describe('a standby whose primary is recreated', () => {
  beforeAll(() => start('valkey-9.1', 'valkey-9.1', false, true), 60_000);
  afterAll(end);

  const all = [0, 1, 2];
  const atSource = <T>(question: (redis: Client) => Promise<T>) =>
    until('the source', 10, () => release.askAt(servers.hosts[0], 6379, question));
  const write = (prefix: string, count: number) =>
    atSource((redis) =>
      redis.mset(Array.from({ length: count }, (_, key) => [`${prefix}${key}`, 1]).flat()),
    );
  const sizes = () => Promise.all(all.map((each) => release.ask(each, (redis) => redis.dbsize())));
  const have = (...keys: number[]) =>
    until(
      `the members have ${keys} keys`,
      20,
      async () => String(await sizes()) === String(keys),
      () => release.logs(),
    );
  /** guard.sh has seen that each member is connected. */
  async function guarded(): Promise<void> {
    const login = (redis: Client) => redis.config('GET', 'masteruser');
    for (const ordinal of all)
      await until('the guard', 20, async () =>
        /paused/.test(`${await release.ask(ordinal, login)}`),
      );
  }
  const look = async (ordinal: number) =>
    answersIn((await release.pod(ordinal).container('redis').exec(['sh', '-c', QUESTIONS])).output);

  test('is not promoted while the primary is only slow', async () => {
    await write('old', 100);
    await have(100, 100, 100);
    servers.signal('STOP');
    const reply = run('promote.sh', '--dry-run');
    await sleep(2000);
    servers.signal('CONT');
    expect(await reply).toContain('--two-masters');
  }, 30_000);

  test('follows a primary that deletes most keys while it is disconnected', async () => {
    await guarded();
    await atSource((redis) =>
      redis.multi().call('CLIENT', 'KILL', 'TYPE', 'replica').flushall().set('old0', 1).exec(),
    );
    await have(1, 1, 1);
    const stats = await atSource((redis) => redis.info('stats'));
    expect(stats).toContain('sync_partial_ok:3\r');
    expect(stats).toContain('acl_access_denied_auth:0\r');
  }, 30_000);

  test('keeps its copy, even after a restart and new writes, until it is discarded', async () => {
    await write('old', 100);
    await have(100, 100, 100);
    await guarded();
    await servers.recreate();
    for (const ordinal of all)
      await until('a pause', 10, async () => (await look(ordinal)).keepsCopy);
    await write('new', 70);
    await release.restart(1);
    await release.crash(2);
    await release.loseVolume(2);
    release.start(2);
    await have(100, 100, 0);
    await sleep(3000);
    expect([await sizes(), await release.probe(2)]).toEqual([[100, 100, 0], false]);
    await release.pod(1).container('redis').exec(['rm', '/data/source-stream']);
    await have(100, 70, 0);
  }, 60_000);

  test('warns of skipped writes and of too little memory', async () => {
    await makeWriteFail(1, 'list');
    await atSource((redis) => redis.lpush('list', 1).then(() => redis.wait(1, 2000)));
    expect((await look(1)).info.get('unexpected_error_replies')).toBe('1');
    await release.ask(0, (redis) =>
      redis.call('CONFIG', 'SET', 'maxmemory', '100kb', 'maxmemory-policy', 'allkeys-lru'),
    );
    expect(await run('promote.sh', '--two-masters')).toMatch(
      /redis-0 is too small.*\n.*redis-1 has skipped 1 .*\n.*nothing changed: to accept/,
    );
  }, 30_000);

  test('evicts nothing once promoted, and attaches a member that missed the promotion', async () => {
    release.network.cut(1, [0, 2]);
    await run('promote.sh', '--two-masters', 'redis-0');
    release.network.heal();
    // That member still relays the announcements of the primary's Sentinels.
    const timer = setInterval(() => announce().catch(() => undefined), 200);
    expect(await release.settled().finally(() => clearInterval(timer))).toBe(0);
    expect(await release.askSentinel(0, 'SENTINELS', 'redis')).toHaveLength(2);
    expect(await sizes()).toEqual([100, 100, 100]);
    for (const ordinal of all)
      await until('channels', 10, () => release.ask(ordinal, (redis) => redis.subscribe('news')));
  }, 90_000);
});

describe('a standby with one member', () => {
  beforeAll(() => start('redis-8.2', 'redis-8.2', false, true, { members: 1 }), 60_000);
  afterAll(end);

  const atSource = (...words: (string | number)[]) =>
    release.askAt(servers.hosts[0], 6379, (redis) => redis.call(String(words[0]), words.slice(1)));
  const has = (keys: number) =>
    until(`${keys} keys`, 20, async () => (await release.ask(0, (it) => it.dbsize())) === keys);
  const logsInAs = (user: string) =>
    until(`the login ${user}`, 10, async () =>
      String(await release.ask(0, (redis) => redis.config('GET', 'masteruser'))).includes(user),
    );

  test('keeps its copy if the primary restarts from a snapshot that lacks most keys', async () => {
    await atSource('SET', 'a', 1);
    await atSource('SAVE');
    await atSource('MSET', 'b', 1, 'c', 1);
    await has(3);
    await logsInAs('paused');
    await servers.recreate();
    await logsInAs('keeping-copy');
    expect(await atSource('DBSIZE')).toBe(1);
    await has(3);
  }, 40_000);

  test('is not promoted unasked before a full sync has reached the disk', async () => {
    await release.ask(0, (redis) => redis.config('SET', 'rdb-key-save-delay', '60000000'));
    await release.pod(0).container('redis').exec(['rm', '/data/source-stream']);
    await has(1);
    expect(await run('promote.sh', '--two-masters')).toMatch(/ to disk.*\n.*nothing changed/);
    expect(await release.masters()).toEqual([]);
  }, 40_000);
});

describe.each([
  ['snapshots keep', 'redis-8.2', { appendonly: false, save: '3600 1' }, true],
  ['an append-only file closes', 'valkey-9.1', {}, false],
])(
  'a standby that restarts after a skipped write: %s the gap',
  (_, engine, redisConfig, hasGap) => {
    beforeAll(() => start(engine, engine, false, true, { members: 1, redisConfig }), 60_000);
    afterAll(end);

    test(`promote.sh and status ${hasGap ? 'warn' : 'do not warn'}`, async () => {
      const isRecorded = () => existsSync(join(release.pod(0).volume('data'), 'skipped-writes'));
      await makeWriteFail(0, 'list');
      await release.askAt(servers.hosts[0], 6379, (redis) => redis.lpush('list', 1));
      await until('the record', 10, isRecorded);
      await release.restart(0);
      const container = release.pod(0).container('redis');
      const isSettled = async () => (await release.probe(0)) && isRecorded() === hasGap;
      await until('replication', 10, isSettled, () => release.logs());
      expect(await release.ask(0, (redis) => redis.type('list'))).toBe(hasGap ? 'string' : 'list');
      expect((await run('promote.sh', '--two-masters', '--dry-run')).includes('skipped')).toBe(
        hasGap,
      );
      const { info } = answersIn((await container.exec(['sh', '-c', QUESTIONS])).output);
      expect(info.get('unexpected_error_replies')).toBe(hasGap ? '1' : '0');
    }, 40_000);
  },
);
