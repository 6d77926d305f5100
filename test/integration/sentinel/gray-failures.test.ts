// The triggers of a failover in which the master is neither up nor down. Each commit runs a sample.
// The night runs all of them on both engines, and again with TLS and 100m for Sentinel.

import { readBaseline } from '../../../tools/package/baseline';
import { LOGGED } from '../../support/logged';
import type { Manifest } from '../../support/manifests';
import { busybox, requireEngine } from '../../support/servers/engines';
import { expectSurvival, GRAY_FAILURES, GRAY_PROPS } from '../../support/servers/gray-failures';
import { LocalRelease } from '../../support/servers/release';
import { withLogs, withRelease, withStarvedTls } from '../../support/servers/with-release';
import { hasNightlyTls, isNightly, nightlyEngine } from '../../support/tier';

const SAMPLE = [
  ['only new connections fail, and the master stalls twice', 'redis-8.2'],
  ['a crash loses SYN 7', 'valkey-9.1'],
];

const ALL = Object.keys(GRAY_FAILURES).map((name) => [name, String(nightlyEngine)]);

async function survive(release: LocalRelease, name: string): Promise<void> {
  const figures = await expectSurvival(release, GRAY_FAILURES[name]);
  process.stderr.write(`${expect.getState().currentTestName}: ${figures}\n`);
}

test.each(isNightly ? ALL : SAMPLE)('%s, on %s', (name, engine) =>
  (hasNightlyTls ? withStarvedTls : withRelease)(engine, GRAY_PROPS, (release) =>
    survive(release, name),
  ),
);

// Its shell reports a timeout as "Terminated", which used to count as an answer from Redis.
if (!isNightly)
  test('a slow command that its client repeats, on BusyBox', () =>
    withRelease('valkey-9.1', { ...GRAY_PROPS, programs: busybox() }, async (release) => {
      await survive(release, 'a slow command that its client repeats');
      expect(release.logs(Infinity)).toContain(LOGGED.endingRedis);
    }));

// The last release's manifests are for Redis, without TLS.
if (nightlyEngine === 'redis-8.2')
  test.each([
    ['a node fails', [1]],
    ['a node fails', [1, 2]],
    ['a crash loses SYN 1', [1]],
    ['a planned stop with round trips of 50 ms', [1, 2]],
  ])('%s while only the pods %j are upgraded', async (name, upgraded) => {
    const release = new LocalRelease({ engine: requireEngine('redis-8.2') });
    try {
      release.manifests = readBaseline('three members') as Manifest[];
      release.start();
      await withLogs(release, async () => {
        expect(await release.settled()).toBe(0);
        release.apply({});
        for (const ordinal of upgraded) {
          await release.restart(ordinal);
          await release.settled();
        }
        await survive(release, name);
      });
    } finally {
      await release.close();
    }
  });
