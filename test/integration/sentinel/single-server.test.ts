import { appendFileSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis as Client } from 'ioredis';
import { type RedisProps, RedisStorage } from '../../../lib';
import { field } from '../../support/load';
import { MemoryCgroup } from '../../support/servers/cgroup';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';

jest.setTimeout(180_000);

const MEBIBYTE = 1024 * 1024;
const ONE = { members: 1 };
const SNAPSHOTS = { ...ONE, redisConfig: { appendonly: false, save: '900 1' } };

const log = (release: LocalRelease) => release.pod(0).container('redis').log;

async function expectWait(release: LocalRelease, reason: string): Promise<void> {
  await until('the reason', 60, () => log(release).includes(`waiting: ${reason}`));
  expect(await release.probe(0)).toBe(false);
  expect(log(release)).not.toContain('Server initialized');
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
    await expectWait(release, 'appendonly was changed');

    release.apply(before);
    await release.restart(0);
    expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe(
      'hello',
    );
  }),
);

test('it starts after a power cut, on a volume whose Sentinel file lists only itself', () =>
  withRelease('redis-7.0', { redis: ONE }, async (release) => {
    await release.ask(0, (redis) => redis.set('greeting', 'hello'));
    await release.crash(0);
    const file = (...path: string[]) => join(release.dataDirectory(0), ...path);
    const aof = readdirSync(file('appendonlydir')).filter((name) => name.endsWith('.incr.aof'));
    appendFileSync(file('appendonlydir', aof[0]), Buffer.alloc(4096));
    mkdirSync(file('sentinel'));
    writeFileSync(file('sentinel', 'sentinel.conf'), '# members 10.96.0.7\n');
    release.start();
    expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe(
      'hello',
    );
  }));

test('it outlasts replicas that lag, and never returns to being the only member', () =>
  withRelease('redis-8.2', { redis: ONE }, async (release) => {
    release.apply({ members: 3 });
    release.start();
    for (const ordinal of [1, 2]) await until('a replica', 60, () => release.probe(ordinal));
    const replicas = [1, 2].map((ordinal) => release.pod(ordinal).container('redis'));
    for (const replica of replicas) replica.signal('STOP');
    // More than the sockets hold.
    const written = await release.burst(0, 30_000);

    const stop = release.stop(0);
    const write = () => release.ask(0, (redis) => redis.set('late', 'yes')).catch(String);
    await until('a rejected write', 20, async () => /NOREPLICAS/.test(await write()));
    await sleep(6000); // longer than downAfter
    const sentinelLogs = [1, 2].map((ordinal) => release.pod(ordinal).container('sentinel').log);
    expect(sentinelLogs.join('')).not.toContain('+odown');
    expect(release.pod(0).container('redis').isUp).toBe(true);
    for (const replica of replicas) replica.signal('CONT');
    await stop;
    release.start();
    const keys = await release.ask(await release.settled(90), (redis) => redis.keys('burst:*'));
    expect([written, keys.length]).toEqual([30_000, 30_000]);

    await Promise.all(release.running.map((ordinal) => release.crash(ordinal)));
    release.apply(ONE);
    release.start();
    await expectWait(release, 'this volume is from a release of several members');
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
    const cgroup = new MemoryCgroup(64 * MEBIBYTE);
    const resources = { redis: { memoryLimit: '64Mi' } };
    const redis = { ...ONE, storage: RedisStorage.emptyDir(), resources, ...props };
    try {
      await withRelease(engine, { redis, cgroup: cgroup.folder }, (release) =>
        release.ask(0, use, { commandTimeout: 30_000 }),
      );
      expect(cgroup.kills).toBe(0);
    } finally {
      await until('an empty cgroup', 20, () => {
        cgroup.remove();
        return true;
      });
    }
  }

  test.each(['redis-8.2', 'valkey-8.1'])('%s fills its room of 24 MiB', (engine) =>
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
