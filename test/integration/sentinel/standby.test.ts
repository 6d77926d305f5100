import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis as Client } from 'ioredis';
import { MemberProbe, probeCommand } from '../../../cli/release';
import { SENTINEL_SECTIONS } from '../../../cli/topology/sentinel/status';
import { BackupStore, ExternalRedis, type RedisProps } from '../../../lib';
import { runJob } from '../../support/servers/job';
import { writeFiles } from '../../support/servers/kubelet';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import {
  createWithSource,
  makeWriteFail,
  type SourceServers,
  startReplicating,
} from '../../support/servers/source-servers';
import { withRelease } from '../../support/servers/with-release';

let release: LocalRelease;
let servers: SourceServers;

async function start(engine: string, withSentinels: boolean, props?: RedisProps): Promise<void> {
  ({ release, servers } = createWithSource(engine, engine, withSentinels));
  await startReplicating(release, servers, { ...props, standby: { from: servers.replicas } });
}

async function end(): Promise<void> {
  await servers?.close();
  await release?.close();
}

/** Runs a script in the first member, and returns its output. */
const run = async (script: string, ...args: string[]) =>
  (await release.script(0, script, ...args)).output;

const all = [0, 1, 2];

const atSource = <T>(question: (redis: Client) => Promise<T>) =>
  until('the source', 60, () => release.askAt(servers.hosts[0], 6379, question));

const write = (prefix: string, count: number) =>
  atSource((redis) =>
    redis.mset(Array.from({ length: count }, (_, key) => [`${prefix}${key}`, 1]).flat()),
  );

const keyCounts = () =>
  Promise.all(release.pods.map((_, ordinal) => release.ask(ordinal, (redis) => redis.dbsize())));

const waitForKeys = (...counts: number[]) =>
  until(
    `the members have ${counts} keys`,
    60,
    async () => String(await keyCounts()) === String(counts),
    () => release.logs(),
  );

/** What `status` reads from a member. */
async function probe(ordinal: number): Promise<MemberProbe> {
  const container = release.pod(ordinal).container('redis');
  return new MemberProbe((await container.exec(probeCommand(SENTINEL_SECTIONS))).output);
}

/** Waits until guard.sh has given these members the login of a state. */
async function waitForState(state: 'blocked' | 'paused', ordinals = all): Promise<void> {
  const login = (redis: Client) => redis.config('GET', 'masteruser');
  for (const ordinal of ordinals)
    await until(
      `redis-${ordinal} is ${state}`,
      60,
      async () => String(await release.ask(ordinal, login)) === `masteruser,${state}`,
      () => release.logs(),
    );
}

describe('valkey 9.1 as a standby of another cluster', () => {
  beforeAll(() => start('valkey-9.1', true));
  afterAll(end);

  test('replicates through a failover there, and is promoted only once it is lost', async () => {
    const sentinels = servers.hosts.map((host) => ({ host, port: 26379 }));
    const load = await release.load({ sentinels });
    await load.steady();
    expect(await run('promote.sh')).toContain('nothing changed');

    // The Sentinels there don't see the standby. Each can promote only the replicas that it knows.
    for (const host of servers.hosts) {
      await release.askAt(host, 26379, (it) => it.call('SENTINEL', 'DEBUG', 'info-period', 500));
      const known = () =>
        release.askAt(host, 26379, (redis) => redis.call('SENTINEL', 'MASTER', 'redis'));
      await until(`two replicas at ${host}`, 60, async () =>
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
    await until('all members have all keys', 60, async () =>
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
    await until('the promotion', 60, async () =>
      (await run('promote.sh')).includes('is the master'),
    );
    const master = await release.settled();
    expect(await run('promote.sh')).toContain('nothing changed'); // a second time
    expect(await release.ask(master, (redis) => redis.dbsize())).toBe(keys);

    release.apply({});
    for (const ordinal of [2, 1, 0]) await release.restart(ordinal);
    expect(await release.ask(await release.settled(), (redis) => redis.dbsize())).toBe(keys);
  });
});

describe('a standby whose pods restart after the source is lost', () => {
  beforeAll(() => start('redis-8.2', false));
  afterAll(end);

  test('is backed up; promotes no member itself, shows all copies, takes a name', async () => {
    await write('first', 1);
    await waitForKeys(1, 1, 1);
    const backup = { schedule: '@daily', to: BackupStore.volume('backups') };
    release.apply({ standby: { from: servers.replicas }, backup });
    expect((await runJob(release, 'backup', { only: ['backup'] })).log).toContain('1 string');

    await release.stop(1);
    await sleep(1000); // promote.sh prints whole seconds
    await write('second', 2);
    await until(
      'the writes',
      60,
      async () => (await release.ask(2, (redis) => redis.dbsize())) === 3,
    );
    for (const host of servers.hosts)
      await release.askAt(host, 6379, (redis) => redis.config('SET', 'requirepass', 'rotated'));
    expect(await run('promote.sh', 'redis-2')).toContain('--two-masters');
    await servers.close();
    await Promise.all([release.stop(0), release.stop(2)]);
    await release.loseVolume(0);
    release.start();
    await waitForKeys(0, 1, 3);

    // The flag spares each run the wait for the lost primary.
    const promote = (...pod: string[]) => run('promote.sh', '--two-masters', ...pod);
    const refusal = await promote();
    const rows = [...refusal.matchAll(/^pod=redis-\d .* keys=(\d+) as_of=(\S+)$/gm)];
    expect(rows.map(([, keys]) => Number(keys))).toEqual([0, 1, 3]);
    expect(Date.parse(rows[2][2])).toBeGreaterThan(Date.parse(rows[1][2]));
    await promote('redis-0');
    await promote('redis-7');
    expect(await release.masters()).toEqual([]);

    // A volume from an earlier release: its Sentinel would overrule the promotion.
    const old = release.network.address(0);
    const earlier =
      `sentinel monitor redis ${old} 6379 2\n` +
      `sentinel config-epoch redis 7\n# members ${old}\n`;
    const folder = join(release.pod(0).volume('data'), 'sentinel');
    writeFiles(folder, { 'sentinel.conf': earlier });
    await release.crash(0);
    release.start(0);
    await until('its Sentinel', 60, async () => (await release.named(0)) === 0);
    const { output } = await release.script(2, 'promote.sh', '--two-masters', 'redis-2');
    expect(output).toMatch(/nothing changed.* redis-0/);
    await release.crash(0);
    await release.loseVolume(0);
    release.start(0);
    await waitForKeys(0, 1, 3);

    await release.scriptMustSucceed(0, 'promote.sh', '--two-masters', 'redis-2');
    expect(await release.settled()).toBe(2);
    expect(await keyCounts()).toEqual([3, 3, 3]);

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
    await until('the wrong guess', 60, async () => (await release.named(0)) === 0);
    release.network.heal();
    expect(await release.settled()).toBe(2);
    expect(await keyCounts()).toEqual([3, 3, 3]);
  });
});

describe('a standby whose primary is recreated', () => {
  beforeAll(() => start('valkey-9.1', false));
  afterAll(end);

  test('is not promoted while the primary is only slow', async () => {
    await write('old', 100);
    await waitForKeys(100, 100, 100);
    servers.signal('STOP');
    const reply = run('promote.sh', '--dry-run');
    await sleep(2000);
    servers.signal('CONT');
    expect(await reply).toContain('--two-masters');
  });

  test('continues if the primary deletes all keys while it is disconnected', async () => {
    await waitForState('blocked');
    await atSource((redis) =>
      redis.multi().call('CLIENT', 'KILL', 'TYPE', 'replica').flushall().set('old0', 1).exec(),
    );
    await waitForKeys(1, 1, 1);
    const stats = await atSource((redis) => redis.info('stats'));
    expect(stats).toContain('sync_partial_ok:3\r');
    expect(stats).toContain('acl_access_denied_auth:0\r');
  });

  test('keeps its data, even after a restart and new writes, until it is resumed', async () => {
    await write('old', 100);
    await waitForKeys(100, 100, 100);
    await waitForState('blocked');
    await servers.recreate();
    await waitForState('paused');
    await write('new', 170);
    await release.restart(1);
    await release.crash(2);
    await release.loseVolume(2);
    release.start(2);
    await waitForKeys(100, 100, 0);
    await sleep(3000);
    expect(await keyCounts()).toEqual([100, 100, 0]);
    expect(await release.probe(2)).toBe(false);
    await waitForState('paused', [0, 1]);
    expect((await probe(1)).section('login')).toBe('paused');
    await release.scriptMustSucceed(0, 'resume.sh');
    await waitForKeys(170, 170, 170);
  });

  test('warns of skipped writes and of too little memory', async () => {
    await makeWriteFail(release, 1, 'list');
    await atSource((redis) => redis.lpush('list', 1));
    const skippedWrites = async () => (await probe(1)).info.get('unexpected_error_replies');
    await until('the skipped write', 60, async () => (await skippedWrites()) === '1');
    await release.ask(0, (redis) =>
      redis.call('CONFIG', 'SET', 'maxmemory', '100kb', 'maxmemory-policy', 'allkeys-lru'),
    );
    expect(await run('promote.sh', '--two-masters')).toMatch(
      /redis-0 is too small.*\n.*redis-1 has skipped 1 .*\n.*nothing changed/,
    );
  });

  test('evicts nothing once promoted, and attaches a member that missed that', async () => {
    await until('the write', 60, () => release.ask(0, (redis) => redis.lindex('list', 0)));
    release.network.cut(1, [0, 2]);
    await release.scriptMustSucceed(0, 'promote.sh', '--two-masters', 'redis-0');
    release.network.heal();
    // That member still relays the announcements of the primary's Sentinels.
    const timer = setInterval(() => servers.announce().catch(() => undefined), 200);
    expect(await release.settled().finally(() => clearInterval(timer))).toBe(0);
    expect(await release.askSentinel(0, 'SENTINELS', 'redis')).toHaveLength(2);
    expect(await keyCounts()).toEqual([171, 171, 171]);
    for (const ordinal of all)
      await until('channels', 60, () => release.ask(ordinal, (redis) => redis.subscribe('news')));
  });
});

describe.each(['redis-7.0', 'redis-8.6', 'valkey-9.1'])('%s, a primary with a snapshot', (name) => {
  beforeAll(() => start(name, false));
  afterAll(end);

  const save = () => atSource((redis) => redis.save());

  test('pauses if the primary restarts from an older one, however many keys it has', async () => {
    await write('saved', 3000);
    await save();
    await write('later', 2000);
    await waitForKeys(5000, 5000, 5000);
    await release.stop(2); // it has only its volume to go by
    await servers.recreate();
    release.start(2);
    await write('new', 4000); // the primary's offset passes ours
    await sleep(5000);
    await waitForKeys(5000, 5000, 5000);
    await waitForState('paused');
    expect(await atSource((redis) => redis.info('stats'))).toContain('sync_full:0\r');
  });

  test('resumes with one command, which does not cover the next restore', async () => {
    expect((await release.script(1, 'resume.sh')).code).toBe(0);
    await waitForKeys(7000, 7000, 7000);
    await waitForState('blocked');
    expect((await release.script(1, 'resume.sh')).code).toBe(1);
    await servers.recreate();
    await waitForState('paused');
    expect(await keyCounts()).toEqual([7000, 7000, 7000]);
  });

  test('can be promoted while it is paused', async () => {
    await until('the promotion', 60, async () =>
      (await run('promote.sh', '--two-masters')).includes('is the master'),
    );
    await release.settled();
    expect(await keyCounts()).toEqual([7000, 7000, 7000]);
  });
});

describe('a member of a standby', () => {
  beforeAll(() => start('redis-8.2', false));
  afterAll(end);

  async function waitForCopyOnDisk(keys: number): Promise<void> {
    await waitForKeys(keys, keys, keys);
    await until('the copy on disk', 60, async () => {
      const info = await release.ask(0, (redis) => redis.info('persistence'));
      return !/aof_rewrite_(in_progress|scheduled):1/.test(info);
    });
  }

  test('continues after a restart, but not without its recorded position', async () => {
    await write('first', 1);
    await waitForCopyOnDisk(1);
    await release.stop(0);
    await write('second', 1);
    release.start(0);
    await waitForCopyOnDisk(2);

    const position = join(release.pod(0).volume('data'), 'source-position');
    await release.stop(0);
    rmSync(position);
    await write('third', 1);
    release.start(0);
    await waitForState('paused', [0]);
    await waitForKeys(2, 3, 3);
  });
});

/** Like a release's proxy, sends each connection to the next replica that is in sync. */
function startReplicasProxy(primary: LocalRelease): Server {
  let turn = 0;
  const isInSync = (ordinal: number) =>
    primary
      .ask(ordinal, (redis) => redis.role(), { connectTimeout: 300 })
      .then(([, , , state]) => state === 'connected')
      .catch(() => false);
  return createServer(async (client) => {
    client.on('error', () => undefined);
    const inSync = await Promise.all(all.map(isInSync));
    const replicas = all.filter((ordinal) => inSync[ordinal]);
    if (replicas.length === 0) return client.destroy();
    const member = connect(6379, primary.network.address(replicas[turn++ % replicas.length]));
    return pipeline(client, member, client, () => undefined);
  }).listen(0, primary.network.address(253));
}

test.each(['redis-8.2', 'valkey-9.1'])(
  '%s: a rolling update of the primary does not pause its standby',
  (engine) =>
    withRelease(engine, {}, async (primary) => {
      const proxy = startReplicasProxy(primary);
      await once(proxy, 'listening');
      const { address: host, port } = proxy.address() as AddressInfo;
      const passwordSecret = { secret: 'redis', key: 'redis-password' };
      // Only the standby's first pod runs: beside the primary's, at another address.
      const from = ExternalRedis.server({ host, port, passwordSecret });
      primary.apply({ standby: { from } });
      const { template, minReadySeconds } = primary.manifest('StatefulSet', 'redis').spec;
      const { spec } = template;
      const address = primary.network.address(110);
      for (const { env } of spec.containers) env?.push({ name: 'MEMBERS', value: address });
      const pod = primary.run('standby-0', 110, spec, { data: join(primary.folder, 'standby') });
      primary.apply({});
      const receives = async (key: string) => {
        await primary.ask(await primary.settled(), (redis) => redis.set(key, 1));
        const read = () => primary.askAt(address, 6379, (redis) => redis.get(key));
        await until(`the key ${key}`, 60, read, () => pod.container('redis').log);
      };
      try {
        await receives('before');
        const load = await primary.load({ writers: 2, pauseMilliseconds: 5 });
        // The worst order: each pod that restarts is the master.
        await primary.restart(await primary.settled());
        for (const _ of all.slice(1)) {
          // As the StatefulSet does. A standby needs up to three seconds to follow each failover.
          await primary.settled();
          await sleep(minReadySeconds * 1000);
          await primary.restart(await primary.settled());
        }
        await load.stop();
        await receives('after');
      } finally {
        proxy.close();
        await pod.crash();
      }
    }),
);

describe.each([
  ['snapshots keep', 'redis-8.2', { appendonly: false, save: '3600 1' }, true],
  ['an append-only file closes', 'valkey-9.1', {}, false],
])(
  'a standby that restarts after a skipped write: %s the gap',
  (_, engine, redisConfig, hasGap) => {
    beforeAll(() => start(engine, false, { redisConfig }));
    afterAll(end);

    test(`promote.sh and status ${hasGap ? 'warn' : 'do not warn'}`, async () => {
      const isRecorded = () => existsSync(join(release.pod(0).volume('data'), 'skipped-writes'));
      await makeWriteFail(release, 0, 'list');
      await release.askAt(servers.hosts[0], 6379, (redis) => redis.lpush('list', 1));
      await until('the record', 60, isRecorded);
      await release.restart(0);
      const isSettled = async () => (await release.probe(0)) && isRecorded() === hasGap;
      await until('replication', 60, isSettled, () => release.logs());
      expect(await release.ask(0, (redis) => redis.type('list'))).toBe(hasGap ? 'string' : 'list');
      expect((await run('promote.sh', '--two-masters', '--dry-run')).includes('skipped')).toBe(
        hasGap,
      );
      const { info } = await probe(0);
      expect(info.get('unexpected_error_replies')).toBe(hasGap ? '1' : '0');
    });
  },
);
