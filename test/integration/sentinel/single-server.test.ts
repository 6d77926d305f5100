import { appendFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis as Client } from 'ioredis';
import { MemberProbe, probeCommand } from '../../../cli/release';
import { type RedisProps, RedisStorage } from '../../../lib';
import { field } from '../../support/load';
import { LOGGED } from '../../support/logged';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { withMemoryLimits, withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

jest.setTimeout(180_000);

const MEBIBYTE = 1024 * 1024;
const ONE = { members: 1 };
const SNAPSHOTS = { ...ONE, redisConfig: { appendonly: false, save: '900 1' } };

const log = (release: LocalRelease, ordinal = 0) => release.pod(ordinal).container('redis').log;

async function expectWait(release: LocalRelease, reason: string, ordinal = 0): Promise<void> {
  await until('the reason', 60, () => log(release, ordinal).includes(`waiting: ${reason}`));
  expect(await release.probe(ordinal)).toBe(false);
  expect(log(release, ordinal)).not.toContain('Server initialized');
}

test.each<[string, RedisProps]>([
  ['an append-only file', ONE],
  ['snapshots', SNAPSHOTS],
])('with %s, a planned stop loses nothing, and a start needs no hairpin', (_, redis) =>
  withRelease('redis-8.2', { redis }, async (release) => {
    const load = await release.load();
    await load.steady();
    const runId = await release.runId(0);
    release.network.dropHairpin(0);
    await release.restart(0);
    await load.steady();
    expect(await release.runId(0)).not.toBe(runId);
    expect((await load.finish()).lost).toBe(0);
  }),
);

test.each<[string, RedisProps, RedisProps]>([
  ['off', ONE, SNAPSHOTS],
  ['on', SNAPSHOTS, ONE],
])('it does not start empty after appendonly was turned %s', (_, before, after) =>
  withRelease('redis-8.2', { redis: before }, async (release) => {
    await release.ask(0, (redis) => redis.set('greeting', 'hello'));
    release.apply(after);
    await release.restart(0);
    await expectWait(release, LOGGED.persistenceChanged);

    release.apply(before);
    await release.restart(0);
    expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe(
      'hello',
    );
  }),
);

test('the probe of `status` sees why writes fail, also with scripts turned off', () =>
  withRelease('redis-8.2', { redis: ONE }, async (release) => {
    const probeAfter = async (command: string, ...args: string[]) => {
      await release.ask(0, (redis) => redis.call(command, args));
      const { output } = await release.pod(0).container('redis').exec(probeCommand({}));
      return new MemberProbe(output).section('write');
    };
    expect(await probeAfter('ACL', 'SETUSER', 'default', '-@scripting')).toMatch(/QUEUED$/);
    expect(await probeAfter('CLIENT', 'PAUSE', '600000', 'WRITE')).toMatch(/^TIMEOUT/m);
    expect(await probeAfter('CONFIG', 'SET', 'min-replicas-to-write', '1')).toMatch(/^NOREPLICAS/m);
  }));

test('it starts after a power cut, and a pod from `kubectl scale` does not', () =>
  withRelease('redis-7.0', { redis: ONE }, async (release) => {
    await release.ask(0, (redis) => redis.set('greeting', 'hello'));
    await release.crash(0);
    const file = (...path: string[]) => join(release.dataDirectory(0), ...path);
    const aof = readdirSync(file('appendonlydir')).filter((name) => name.endsWith('.incr.aof'));
    appendFileSync(file('appendonlydir', aof[0]), Buffer.alloc(4096));
    release.start();
    expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe(
      'hello',
    );

    release.manifest('StatefulSet', 'redis').spec.replicas = 2;
    release.start(1);
    await expectWait(release, 'this pod is not a member', 1);
  }));

test('a stuck growth can be reverted, and a crash in a later one yields to the replicas', () =>
  withRelease('redis-8.2', { redis: ONE }, async (release) => {
    const greeting = (ordinal: number) => release.ask(ordinal, (redis) => redis.get('greeting'));
    await release.ask(0, (redis) => redis.set('greeting', 'hello'));
    release.apply({ members: 3 });
    release.start(1);
    const channels = () => release.ask(0, (redis) => redis.pubsub('CHANNELS'));
    await until('the one Sentinel', 60, async () => (await channels()).length > 0);
    const firstServer = release.pod(0).container('redis');
    await release.restart(0);
    expect(firstServer.log).not.toContain(LOGGED.rejectingWrites);
    await until('its own Sentinel', 60, () => release.named(0));
    await Promise.all([release.crash(0), release.crash(1)]);
    release.apply(ONE);
    release.start();
    expect(await greeting(await release.settled())).toBe('hello');

    release.apply({ members: 3 });
    release.start();
    const { environment } = release.pod(0).container('redis');
    for (const ordinal of [1, 2]) {
      environment[`REDIS_${ordinal}_SERVICE_HOST`] = release.network.address(ordinal);
      await until('a replica', 60, () => release.probe(ordinal));
    }
    await release.killRedis(0);
    await until('the wait', 60, () => log(release).includes(LOGGED.growing));
    const master = await until('a new master', 90, async () => (await release.masters())[0]);
    expect(master).not.toBe(0);
    expect(await greeting(master)).toBe('hello');
  }));

test('it outlasts replicas that lag, and never returns to being the only member', () =>
  withRelease('redis-8.2', { redis: ONE }, async (release) => {
    release.apply({ members: 3 });
    release.start();
    for (const ordinal of [1, 2]) await until('a replica', 60, () => release.probe(ordinal));
    const replicas = [1, 2].map((ordinal) => release.pod(ordinal).container('redis'));
    for (const replica of replicas) replica.signal('STOP');
    // More than the sockets hold.
    const written = await release.burst(0, 300, 100_000);

    const stop = release.stop(0);
    const write = () => release.ask(0, (redis) => redis.set('late', 'yes')).catch(String);
    await until('a rejected write', 20, async () => /NOREPLICAS/.test(await write()));
    await sleep(6000); // longer than downAfter
    const sentinelLogs = [1, 2].map((ordinal) => release.pod(ordinal).container('sentinel').log);
    expect(sentinelLogs.join('')).not.toContain('+odown');
    expect(release.pod(0).container('redis').isUp).toBe(true);
    for (const replica of replicas) replica.signal('CONT');
    await stop;

    // The growth is reverted before the new pod 0 has run.
    release.apply(ONE);
    release.start(0);
    await expectWait(release, 'this volume is from a release of several members');
    await release.stop(0);
    release.apply({ members: 3 });
    release.start();
    const keys = await release.ask(await release.settled(90), (redis) => redis.keys('burst:*'));
    expect([written, keys.length]).toEqual([300, 300]);
  }));

describe('within a memory limit of 64Mi', () => {
  const VALUE = 'x'.repeat(10_000);
  const info = async (redis: Client, name: string) => Number(field(await redis.info(), name));

  /** Writes until the server is full, and returns the number of keys. */
  async function fill(redis: Client): Promise<number> {
    for (let key = 0; ; key++) {
      const reply = await redis.set(`key:${key}`, VALUE).catch(String);
      if (reply.includes('OOM command not allowed')) return key;
      expect(reply).toBe('OK');
    }
  }

  /** Fails if the kernel kills a process of the pod. */
  async function withinLimit(
    engine: string,
    props: RedisProps,
    use: (client: Client) => Promise<void>,
  ): Promise<void> {
    const resources = { redis: { memoryLimit: '64Mi' } };
    const redis = { ...ONE, storage: RedisStorage.emptyDir(), resources, ...props };
    await withMemoryLimits(engine, { redis }, (release) =>
      release.ask(0, use, { commandTimeout: 30_000 }),
    );
  }

  test.each(enginesForTier('redis-8.2', 'valkey-8.1'))('%s fills its room of 24 MiB', (engine) =>
    withinLimit(engine, { redisConfig: { appendonly: false } }, async (client) => {
      expect((await fill(client)) * VALUE.length).toBeGreaterThan(23_000_000);
      expect(await info(client, 'used_memory_dataset')).toBeGreaterThan(23 * MEBIBYTE);
    }),
  );

  test('a full server rewrites its append-only file while all values are replaced', () =>
    withinLimit('valkey-8.1', {}, async (client) => {
      const spare = 20;
      const keys = (await fill(client)) - spare;
      await client.del(...Array.from({ length: spare }, (_, index) => `key:${keys + index}`));
      const rewrites = await info(client, 'aof_rewrites');
      while ((await info(client, 'aof_rewrites')) < rewrites + 3)
        for (let key = 0; key < keys; key++) await client.set(`key:${key}`, VALUE);
    }));
});
