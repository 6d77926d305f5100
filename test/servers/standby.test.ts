/** @engines redis-8.2 valkey-9.1 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis as Client } from 'ioredis';
import { MemberProbe, probeCommand } from '../../cli/release';
import { SENTINEL_SECTIONS } from '../../cli/topology/sentinel/status';
import { BackupStore, type RedisProps } from '../../lib';
import { runJob } from './job';
import { writeFiles } from './kubelet';
import { until } from './poll';
import type { LocalRelease } from './release';
import {
  createWithSource,
  makeWriteFail,
  type SourceServers,
  startReplicating,
} from './source-servers';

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

describe('valkey 9.1 as a standby of another cluster', () => {
  beforeAll(() => start('valkey-9.1', true), 60_000);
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
  beforeAll(() => start('redis-8.2', false), 60_000);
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
  beforeAll(() => start('valkey-9.1', false), 60_000);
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
    new MemberProbe(
      (await release.pod(ordinal).container('redis').exec(probeCommand(SENTINEL_SECTIONS))).output,
    );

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
      await until('a pause', 10, async () => (await look(ordinal)).section('copy') === 'keep');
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
    await makeWriteFail(release, 1, 'list');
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
    const timer = setInterval(() => servers.announce().catch(() => undefined), 200);
    expect(await release.settled().finally(() => clearInterval(timer))).toBe(0);
    expect(await release.askSentinel(0, 'SENTINELS', 'redis')).toHaveLength(2);
    expect(await sizes()).toEqual([100, 100, 100]);
    for (const ordinal of all)
      await until('channels', 10, () => release.ask(ordinal, (redis) => redis.subscribe('news')));
  }, 90_000);
});

describe('a standby with one member', () => {
  beforeAll(() => start('redis-8.2', false, { members: 1 }), 60_000);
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
    beforeAll(() => start(engine, false, { members: 1, redisConfig }), 60_000);
    afterAll(end);

    test(`promote.sh and status ${hasGap ? 'warn' : 'do not warn'}`, async () => {
      const isRecorded = () => existsSync(join(release.pod(0).volume('data'), 'skipped-writes'));
      await makeWriteFail(release, 0, 'list');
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
      const { info } = new MemberProbe(
        (await container.exec(probeCommand(SENTINEL_SECTIONS))).output,
      );
      expect(info.get('unexpected_error_replies')).toBe(hasGap ? '1' : '0');
    }, 40_000);
  },
);
