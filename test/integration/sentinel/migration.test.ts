import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Redis as Client } from 'ioredis';
import { ExternalRedis, Tls } from '../../../lib';
import { describeReport, type Load, openPlainWriter, type Writer } from '../../support/load';
import { askingAgain } from '../../support/load/topology';
import { Authority } from '../../support/servers/certificates';
import { requireEngine, TLS_ENGINE } from '../../support/servers/engines';
import type { Pod } from '../../support/servers/kubelet';
import { writeFiles } from '../../support/servers/kubelet';
import type { NetworkFamily } from '../../support/servers/network';
import { until } from '../../support/servers/poll';
import { LocalRelease, PASSWORD } from '../../support/servers/release';
import {
  createWithSource,
  SOURCE_MASTER,
  type SourceKind,
  type SourceServers,
  startMigration,
} from '../../support/servers/source-servers';
import { withRelease } from '../../support/servers/with-release';

let release: LocalRelease;
let servers: SourceServers;

async function start(
  engine: string,
  sourceEngine: string,
  sourceKind: SourceKind,
  family?: NetworkFamily,
): Promise<void> {
  ({ release, servers } = createWithSource(engine, sourceEngine, sourceKind, undefined, family));
  await startMigration(release, servers);
}

async function end(): Promise<void> {
  await servers?.close();
  await release?.close();
}

/** Runs a script in the first member, and returns its output. */
const run = async (script: string, ...args: string[]) =>
  (await release.script(0, script, ...args)).output;

/** take-over.sh refuses until then, and a member is ready before that. */
async function awaitCompleteDisk(): Promise<void> {
  const container = release.pod(0).container('redis');
  await until('a complete disk', 60, async () => {
    const { output } = await container.exec(['sh', '-c', '. /etc/redis/disk.sh; disk_state']);
    return output === 'complete\n';
  });
}

async function takeOver(): Promise<void> {
  await awaitCompleteDisk();
  await release.scriptMustSucceed(0, 'take-over.sh');
}

/** They start a moment after a takeover, and go-back.sh refuses until then. */
async function awaitSentinels(): Promise<void> {
  for (const number of release.running) {
    const host = release.network.address(number);
    await until('a Sentinel', 60, () => release.askAt(host, 26379, (sentinel) => sentinel.ping()));
  }
}

async function goBack(): Promise<void> {
  await awaitSentinels();
  await release.scriptMustSucceed(0, 'go-back.sh');
}

/** Returns the script's output. */
async function tryGoingBack(...args: string[]): Promise<string> {
  await awaitSentinels();
  return run('go-back.sh', ...args);
}

/** Asks again if the connection breaks: a Sentinel closes it when it reconfigures the server. */
const askSource = <T>(host: string, ask: (redis: Client) => Promise<T>) =>
  askingAgain({ host, port: 6379 }, release.connection, ask);

/** All servers that say they are master: those of the source by address, members by number. */
async function masters(): Promise<(string | number)[]> {
  const roles = await Promise.all(
    servers.hosts.map((host) => askSource(host, (redis) => redis.role())),
  );
  return [
    ...servers.hosts.filter((_, index) => roles[index][0] === 'master'),
    ...(await release.masters()),
  ];
}

/** All writes are there, on the replicas too. */
async function nothingLost(name: string, load: Load): Promise<void> {
  await load.steady();
  // The old master keeps running, and a worker may reconnect to it just as it is demoted.
  const report = await load.finish({ replicas: 2, workerErrors: ['READONLY'] });
  process.stderr.write(`figure: ${describeReport(name, report)}\n`);
  expect(report.lost).toBe(0);
}

describe('redis 8.2 migrates from a master with three sentinels', () => {
  beforeAll(() => start('redis-8.2', 'redis-8.2', 'sentinel'));
  afterAll(end);

  const sentinels = () => servers.hosts.map((host) => ({ host, port: 26379 }));
  /**
   * Clients of a Service that leads to the sentinels of the source, and later to those of the
   * release.
   */
  const clients = () =>
    release.load({ sentinels: [...sentinels(), ...release.connection.sentinels], workers: true });
  const askSentinel = async (host: string, ...question: string[]) =>
    String(await release.askAt(host, 26379, (sentinel) => sentinel.call('SENTINEL', question)));
  /** The three sentinels of a group, and no others, would replace a master that fails. */
  const canFailOver = (host: string) =>
    until(`three sentinels at ${host}`, 60, async () =>
      (await askSentinel(host, 'CKQUORUM', 'redis')).startsWith('OK 3 usable'),
    );

  /** Each of our Sentinels could promote two members and the three old servers. */
  async function awaitFiveCandidates(): Promise<void> {
    for (const member of release.numbers)
      await until(`five candidates at Sentinel ${member}`, 60, async () => {
        const replicas = (await release.askSentinel(member, 'REPLICAS', 'redis')) as string[][];
        const isCandidate = (fields: string[]) =>
          /,flags,slave,.*,master-link-status,ok,.*,slave-priority,[1-9]/.test(String(fields));
        return replicas.filter(isCandidate).length === 5;
      });
  }

  test('replicates from the next master too', async () => {
    const [first, second] = servers.hosts;
    // By default, sentinels look for new replicas every ten seconds.
    const setInfoPeriod = (milliseconds: number) =>
      Promise.all(
        servers.hosts.map((host) =>
          askSentinel(host, 'DEBUG', 'info-period', String(milliseconds)),
        ),
      );
    await setInfoPeriod(500);
    await until('five replicas', 60, async () =>
      (await askSentinel(second, 'MASTER', 'redis')).includes('num-slaves,5'),
    );
    await until('a failover', 60, () => askSentinel(second, 'FAILOVER', 'redis'));
    const roles = () =>
      Promise.all([0, 1, 2].map((ordinal) => release.ask(ordinal, (redis) => redis.role())));
    await until('another master', 60, async () =>
      (await roles()).every(([, host, , state]) => host !== first && state === 'connected'),
    );
    await setInfoPeriod(10_000);
    // What Sentinel does some ten seconds later.
    const [, host, port] = (await roles())[0];
    await release.askAt(first, 6379, (redis) =>
      redis.call('REPLICAOF', String(host), Number(port)),
    );
    expect(await masters()).toHaveLength(1);
  });

  test('an error in the middle of the takeover changes nothing', async () => {
    const load = await release.load({ sentinels: sentinels() });
    const [master] = await masters();
    release.pod(2).container('redis').signal('STOP');
    expect(await run('take-over.sh')).toContain('nothing changed');
    release.pod(2).container('redis').signal('CONT');
    // The old master stops taking writes, and then cannot log in here.
    const logInAs = (user: string) =>
      askSource(String(master), (redis) => redis.config('SET', 'masteruser', user));
    await logInAs('nobody');
    expect(await run('take-over.sh')).toContain('nothing changed');
    await logInAs('');
    expect(await masters()).toEqual([master]);
    await canFailOver(servers.hosts[0]);
    await nothingLost('two errors', load);
  });

  test('takes over, goes back, and takes over again, without losing a write', async () => {
    const load = await clients();
    const before = await masters();
    await takeOver();
    expect(await masters()).toEqual([0]);
    await load.steady();
    await goBack();
    expect(await masters()).toEqual(before);
    await load.steady();
    await canFailOver(servers.hosts[0]);
    await takeOver();
    expect(await masters()).toEqual([0]);
    await nothingLost('over, back, and over', load);
  });

  test('loses nothing when the pods get their normal scripts', async () => {
    // As redis-ha's container split-brain-fix does: the old replicas follow the new master directly.
    const master = release.network.address(0);
    for (const host of servers.hosts) {
      await askSource(host, (redis) =>
        redis.config('SET', 'replica-priority', '100', 'masterauth', PASSWORD),
      );
      await askSource(host, (redis) => redis.replicaof(master, 6379));
    }
    await awaitFiveCandidates();
    const load = await clients();
    const { elections } = release;
    release.apply({});
    for (const ordinal of [2, 1, 0]) {
      await release.restart(ordinal);
      await awaitFiveCandidates();
    }
    await nothingLost('rolling update', load);
    expect(release.elections).toBe(elections);
    expect(await masters()).toEqual([expect.any(Number)]);
    await canFailOver(release.network.address(1));
  });
});

describe('redis 7.0 migrates from sentinels over IPv6', () => {
  beforeAll(() => start('redis-7.0', 'redis-7.0', 'sentinel', 'IPv6'));
  afterAll(end);

  /** The hosts that the source's Sentinels report as the master. */
  const namedBySource = () =>
    Promise.all(
      servers.hosts.map(async (host) => {
        const reply = await release.askAt(host, 26379, (sentinel) =>
          sentinel.call('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'redis'),
        );
        return (reply as string[])[0];
      }),
    );

  // It used to refuse: "the Sentinel at [fd00::18] does not accept SENTINEL SET".
  test('takes over', async () => {
    await takeOver();
    expect(await masters()).toEqual([0]);
    expect(await namedBySource()).toEqual(servers.hosts.map(() => release.network.address(0)));
  });

  // A full master of Redis 7.0 refuses every command in a transaction.
  test('goes back, even if all members are full', async () => {
    const [source] = servers.hosts;
    await release.ask(0, (redis) => redis.set('written', 'after the takeover'));
    for (const number of release.numbers)
      await release.ask(number, (redis) => redis.config('SET', 'maxmemory', '100kb'));
    await expect(release.ask(0, (redis) => redis.set('more', 1))).rejects.toThrow('OOM');

    await goBack();
    expect(await masters()).toEqual([source]);
    expect(await namedBySource()).toEqual(servers.hosts.map(() => source));
    expect(await askSource(source, (redis) => redis.get('written'))).toBe('after the takeover');
    for (const number of release.numbers) {
      const info = await release.ask(number, (redis) => redis.info('replication'));
      expect(info).toContain(`master_host:${source}\r`);
      expect(info).toContain('slave_priority:0\r');
    }
  });
});

describe('valkey 9.1 migrates from redis 7.0 without sentinels', () => {
  beforeAll(() => start('valkey-9.1', 'redis-7.0', 'server'));
  afterAll(end);

  /** A client of a Service whose pods change: after an error it tries the other address. */
  function connect(): Writer {
    const writers = [servers.hosts[0], release.network.address(0)].map((host) =>
      openPlainWriter({ host, port: 6379 }, release.connection),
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
  });

  test('does not take over from a source without CONFIG, or with a user that it lacks', async () => {
    const setUser = (...words: string[]) =>
      atSource((redis) => redis.call('ACL', 'SETUSER', ...words));
    await awaitCompleteDisk();
    await setUser('default', '-config');
    expect(await run('take-over.sh')).toMatch(/nothing changed.*CONFIG/);
    await setUser('default', '+@all');
    await setUser('shop', 'on', '>its-password', '~*', '+@all');
    expect(await run('take-over.sh')).toMatch(/nothing changed.*: shop\./);
    expect(await masters()).toEqual(servers.hosts);
    // From here on, the release has the user too, and the takeovers succeed.
    await release.ask(0, (redis) => redis.call('ACL', 'SETUSER', 'shop', 'on', '>its-password'));
  });

  test('a member that cannot run a write starts over instead of skipping it', async () => {
    // With a key of another type than the source has, the write to the list fails.
    await release.ask(2, async (redis) => {
      await redis.config('SET', 'replica-read-only', 'no');
      await redis.set('list', 'text');
      await redis.config('SET', 'replica-read-only', 'yes');
    });
    await atSource((redis) => redis.lpush('list', 'item'));
    await until('the write', 60, () => release.ask(2, (redis) => redis.lindex('list', 0)));
  });

  test('does not take over before a full sync has reached the disk', async () => {
    await atSource((redis) => redis.set('slow', 1).then(() => redis.wait(3, 2000)));
    // As after a full sync, the server writes a new append-only file.
    await configure('SET', 'rdb-key-save-delay', '60000000', 'appendonly', 'no');
    await configure('SET', 'appendonly', 'yes');
    expect(await run('take-over.sh')).toMatch(/nothing changed.* to disk/);
    await configure('SET', 'rdb-key-save-delay', '0', 'appendonly', 'no');
    await configure('SET', 'appendonly', 'yes');
    await awaitCompleteDisk();
  });

  test('takes over, goes back, and takes over again, without losing a write', async () => {
    await atSource((redis) => redis.config('SET', 'replica-read-only', 'no'));
    const load = await release.load({ connect });
    await takeOver();
    expect(await masters()).toEqual([0]);
    await expect(atSource((redis) => redis.set('late', 1))).rejects.toThrow('READONLY');
    await load.steady();
    await goBack();
    expect(await masters()).toEqual(servers.hosts);
    await load.steady();
    await takeOver();
    await load.steady();
    // Somebody else's replica: go-back.sh must not guess which one was the old master.
    // Redis 7.0 can't load Valkey's snapshot, so a stranger of that engine would keep reconnecting.
    const stranger = servers.addReplica(release.network.address(0), requireEngine('valkey-9.1'));
    const replicas = () => release.ask(0, (redis) => redis.info('replication'));
    await until('a fourth replica', 60, async () => (await replicas()).includes(`ip=${stranger},`));
    expect(await tryGoingBack()).toMatch(new RegExp(`nothing changed.*${stranger} 6379`));
    // The master stops taking writes, and then cannot log in at the source.
    await release.ask(0, (redis) => redis.config('SET', 'masteruser', 'nobody'));
    expect(await tryGoingBack(servers.hosts[0], '6379')).toContain('could not hand over');
    expect(await masters()).toEqual([0]);
    await release.settled();
    await nothingLost('redis 7.0 to valkey 9.1', load);
    // A restart would make all pods unready together.
    for (const number of release.running)
      expect(release.pod(number).container('sentinel').restarts).toBe(0);
  });

  test('does not go back to a server that restarted, is too small, or skips writes', async () => {
    // As after a restart, which also resets the count of skipped writes.
    await atSource((redis) => redis.config('SET', 'replica-priority', '100'));
    expect(await tryGoingBack(servers.hosts[0], '6379')).toMatch(/nothing changed.*restarted/);
    await atSource((redis) => redis.config('SET', 'replica-priority', '0', 'maxmemory', '100kb'));
    expect(await tryGoingBack(servers.hosts[0], '6379')).toMatch(/nothing changed.*maxmemory/);
    await atSource((redis) => redis.config('SET', 'maxmemory', '0'));

    await release.ask(0, async (redis) => {
      await redis.config('SET', 'masteruser', '');
      await redis.call('HSETEX', 'hash', 'FIELDS', 1, 'field', 1); // Redis 7.0 lacks this command
      await redis.set('later', 1);
    });
    await until('the later write', 60, () => atSource((redis) => redis.get('later')));
    const reply = await tryGoingBack(servers.hosts[0], '6379');
    expect(reply).toMatch(/nothing changed.* has skipped 1 /);
    expect(await masters()).toEqual([0]);
  });
});

test('does not replicate from another release, whose old data could later win', async () => {
  await withRelease('redis-8.2', { redis: { members: 1 } }, async (source) => {
    const passwordSecret = { secret: 'redis', key: 'redis-password' };
    const from = ExternalRedis.server({ host: source.network.address(0), passwordSecret });
    // Replaces only the manifests: the new pod runs beside the source's, at another address.
    source.apply({ migration: { from } });
    const { spec } = source.manifest('StatefulSet', 'redis').spec.template;
    for (const { env } of spec.containers)
      env?.push({ name: 'MEMBERS', value: source.network.address(1) } as (typeof env)[number]);
    const pod = source.run('redis-0', 1, spec, { data: join(source.folder, 'data-target') });
    try {
      const target = pod.container('redis');
      await until('the refusal', 60, () => target.log.includes('cdk8s-redis-ha release'));
      expect(await source.ask(0, (redis) => redis.info('stats'))).toContain('sync_full:0');
      const { code, output } = await target.exec(['sh', '/etc/redis/take-over.sh']);
      expect(output).toContain('cdk8s-redis-ha release');
      expect(code).not.toBe(0);
    } finally {
      await pod.crash();
    }
  });
});

describe('a member that lags', () => {
  beforeAll(() => start('redis-8.2', 'redis-8.2', 'server'));
  afterAll(end);

  const configureLaggard = (...words: string[]) =>
    release.ask(2, (redis) => redis.call('CONFIG', 'SET', ...words));

  test("does not lead the Sentinels to the source's master", async () => {
    // Member 2 lags until the test ends that, however slow the machine is. Its link to the source
    // looks fine and carries nothing, and it cannot log in at its next master.
    await configureLaggard('repl-timeout', '3600', 'masteruser', 'nobody');
    release.network.cut(2, [SOURCE_MASTER]);
    await servers.announce();
    await takeOver();
    // A message reaches only those who are subscribed at that moment.
    await until('Sentinel 0 subscribes at member 2', 60, async () => {
      const subscribers = await release.ask(2, (redis) => redis.client('LIST', 'TYPE', 'PUBSUB'));
      return String(subscribers).includes(` addr=${release.network.address(0)}:`);
    });
    await configureLaggard('masteruser', '');
    await until('the replay of the announcement', 60, async () =>
      String(await release.askSentinel(0, 'SENTINELS', 'redis')).includes(servers.hosts[0]),
    );
    expect(await release.named(0)).toBe(0);
  });

  test("prevents going back, because it would replay our Sentinels' announcements", async () => {
    await release.ask(2, (redis) => redis.call('CLIENT', 'PAUSE', 3_600_000, 'WRITE'));
    await release.ask(0, (redis) => redis.set('later', 1));
    expect(await tryGoingBack()).toMatch(/nothing changed: redis-2 .*lagging/);
    expect(await masters()).toEqual([0]);
  });
});

describe('a migration from a source that requires client certificates', () => {
  const folder = mkdtempSync(join(tmpdir(), 'migration-'));
  const authority = new Authority(folder);
  const certificate = { ...authority.sign({ name: 'redis.shop.svc', serial: 1 }) };
  const tls = Tls.fromSecret('redis-tls');
  let source: Pod;

  beforeAll(() => {
    release = new LocalRelease({
      engine: requireEngine(TLS_ENGINE),
      secrets: { redis: { 'redis-password': PASSWORD }, 'redis-tls': certificate },
      client: { password: PASSWORD, tls: authority.client('redis.shop.svc') },
    });
    const files = writeFiles(join(folder, 'source'), certificate);
    const command = [
      ...[requireEngine(TLS_ENGINE).engine.server, '--dir', files, '--requirepass', PASSWORD],
      ...['--port', '0', '--tls-port', '6379', '--tls-replication', 'yes'],
      ...['--tls-cert-file', 'tls.crt', '--tls-key-file', 'tls.key'],
      ...['--tls-ca-cert-file', 'ca.crt', '--repl-diskless-sync-delay', '0'],
    ];
    const containers = [{ name: 'redis', command }];
    source = release.run('source', SOURCE_MASTER, { containers, volumes: [] });
  });
  afterAll(async () => {
    await source.crash();
    await release.close();
    rmSync(folder, { recursive: true });
  });

  async function loseFirstMember(): Promise<void> {
    await release.crash(0);
    await release.loseVolume(0);
  }

  async function expectFirstMemberToFollow(): Promise<void> {
    expect(await release.settled()).toBe(2);
    expect(await release.ask(0, (redis) => redis.get('greeting'))).toBe('hello');
  }

  test('takes over in any member', async () => {
    const host = release.network.address(SOURCE_MASTER);
    await until('the source', 60, () =>
      release.askAt(host, 6379, (redis) => redis.set('greeting', 'hello')),
    );
    const passwordSecret = { secret: 'redis', key: 'redis-password' };
    const from = ExternalRedis.server({ host, passwordSecret, tls: true });
    release.apply({ tls, migration: { from } });
    release.start();
    const takesOver = async () => (await release.script(2, 'take-over.sh')).code === 0;
    await until('the takeover', 60, takesOver, () => release.logs(), 500);
    await expectFirstMemberToFollow();
  });

  test('a member without any record of the takeover joins', async () => {
    await loseFirstMember();
    release.start(0);
    await expectFirstMemberToFollow();
  });

  test('the takeover outranks a Sentinel that starts alone, and assumes pod 0', async () => {
    release.apply({ tls });
    await loseFirstMember();
    release.network.cut(0, [1, 2]);
    release.start(0);
    await until('the wrong guess', 60, async () => (await release.named(0)) === 0);
    release.network.heal();
    await expectFirstMemberToFollow();
  });
});
