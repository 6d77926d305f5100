import { execSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from './poll';
import type { LocalRelease } from './release';
import { withRelease } from './with-release';

// All pods have ended, and the release starts from what is on its volumes.

const stopAll = (release: LocalRelease) =>
  Promise.all(release.pods.map((_, ordinal) => release.stop(ordinal)));

test.each([
  ['is gone', (release: LocalRelease, master: number) => release.loseVolume(master)],
  [
    'is older than a copy that it did not get whole',
    async (release: LocalRelease, master: number) =>
      writeFileSync(join(release.folder, `data-${master}`, 'dump.rdb'), ''),
  ],
])(
  'when the data of the last master %s, the release waits until a person chooses a copy',
  async (_, lose) => {
    await withRelease('redis-8.2', {}, async (release) => {
      const master = await release.settled();
      await release.ask(master, (redis) => redis.set('greeting', 'hello'));
      await stopAll(release);
      await lose(release, master);
      release.start();
      const copy = (master + 1) % 3;
      await until('the copy has loaded its data', 30, () =>
        release.ask(copy, (redis) => redis.get('greeting')).then((value) => value === 'hello'),
      );
      expect(await release.masters()).toEqual([]);
      // As the README of the ConfigMap says.
      const { output } = await release
        .pod(copy)
        .container('redis')
        .exec(['sh', '/etc/redis/cli.sh', 'CONFIG', 'SET', 'replica-priority', '100']);
      expect(output).toContain('OK');
      expect(await release.settled()).toBe(copy);
      expect(await release.ask(master, (redis) => redis.get('greeting'))).toBe('hello');
    });
  },
  120_000,
);

test('a release that is deleted and applied again has its data, although its Services have new addresses', async () => {
  await withRelease('valkey-9.1', {}, async (old) => {
    await old.restart(0); // the first member is no longer the master
    const master = await old.settled();
    expect(master).not.toBe(0);
    await old.ask(master, (redis) => redis.set('greeting', 'hello'));
    await stopAll(old);
    await withRelease('valkey-9.1', { volumes: old.folder }, async (release) => {
      expect(release.network.address(0)).not.toBe(old.network.address(0));
      expect(await release.settled()).toBe(master);
      expect(await release.ask(0, (redis) => redis.get('greeting'))).toBe('hello');
    });
  });
}, 120_000);

test('a release starts with the volumes of version 0.1, whose Sentinel has not noted the members', async () => {
  await withRelease('redis-8.2', {}, async (old) => {
    await old.restart(0);
    await old.ask(await old.settled(), (redis) => redis.set('greeting', 'hello'));
    await stopAll(old);
    execSync("sed -i '/^# members/d' data-*/sentinel/sentinel.conf", { cwd: old.folder });
    await withRelease('redis-8.2', { volumes: old.folder }, async (release) => {
      expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe(
        'hello',
      );
    });
  });
}, 120_000);

test('a changed kind of data files never makes a release start empty or old', async () => {
  const redisConfig = { appendonly: false, save: '3600 1' };
  await withRelease('redis-8.2', {}, async (release) => {
    await release.restart(0); // the next master has a copy of this moment, as a dump
    await release.ask(await release.settled(), (redis) => redis.set('greeting', 'hello'));
    await stopAll(release);
    release.apply({ redisConfig });
    release.start();
    await sleep(10_000);
    expect(await release.masters()).toEqual([]);
    await stopAll(release);
    release.apply({});
    release.start();
    expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe(
      'hello',
    );
  });
}, 120_000);

test('a copy that BGSAVE made does not keep the release from starting', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    await release.ask(master, (redis) => redis.set('greeting', 'hello'));
    await sleep(1500); // the file of the copy is newer than the append-only one
    await release.ask(master, (redis) => redis.bgsave());
    await until('the copy', 10, async () =>
      (await release.ask(master, (redis) => redis.info())).includes('rdb_bgsave_in_progress:0'),
    );
    await release.probe(master);
    await stopAll(release);
    release.start();
    expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe(
      'hello',
    );
  });
}, 120_000);
