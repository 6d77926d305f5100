// A release that keeps nothing on disk. From Kubernetes 1.37 on, a rollout deletes all its unready
// pods at once, and the last member that has the data must stay until a new one has copied it.

import { type RedisProps, RedisStorage } from '../../../lib';
import { LOGGED } from '../../support/logged';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

const EMPTY_DIR = { storage: RedisStorage.emptyDir() };
const NO_PERSISTENCE = { redisConfig: { appendonly: false } };
const KEYS = 5000;

const countKeys = (release: LocalRelease, member: number) =>
  release.ask(member, async (client) => (await client.keys('burst:*')).length);

const replicasOf = (release: LocalRelease, master: number) =>
  release.numbers.filter((member) => member !== master);

/** Runs an event under writes. Afterward every member must be new, and have all the data. */
async function expectDataSurvives(release: LocalRelease, event: (master: number) => Promise<void>) {
  const master = await release.settled();
  expect(await release.burst(master, KEYS)).toBe(KEYS);
  const oldPods = [...release.pods];
  const load = await release.load();
  await Promise.all([load.steady(), release.warmedUp(master)]);
  await event(master);
  await release.settled(90);
  for (const member of release.numbers) {
    expect(oldPods).not.toContain(release.pod(member));
    expect(await countKeys(release, member)).toBe(KEYS);
  }
  await load.steady();
  expect((await load.finish()).lost).toBe(0);
}

test.each(
  enginesForTier<[string, string, RedisProps]>(
    ['redis-8.2', 'on emptyDirs', EMPTY_DIR],
    ['valkey-9.1', 'on emptyDirs', EMPTY_DIR],
    ['valkey-9.1', 'without persistence', NO_PERSISTENCE],
    ['redis-8.2', 'with five members', { ...EMPTY_DIR, members: 5 }],
  ),
)('%s %s keeps its data when all pods are replaced at once', (engine, _, redis) =>
  withRelease(engine, { redis }, (release) =>
    expectDataSurvives(release, async () => {
      await Promise.all(release.numbers.map((member) => release.restart(member)));
    }),
  ),
);

// A new Sentinel that is not told otherwise takes pod 0 for the master.
test('a master that stops after the others have gone waits for pods that come late', () =>
  withRelease('valkey-9.1', { redis: EMPTY_DIR }, async (release) => {
    await release.restart(0);
    await expectDataSurvives(release, async (master) => {
      expect(master).not.toBe(0);
      const replicas = replicasOf(release, master);
      await Promise.all(replicas.map((replica) => release.stop(replica)));
      const redis = release.pod(master).container('redis');
      const replaced = release.restart(master);
      await until('the long wait', 60, () => {
        return !redis.isUp || redis.log.includes(LOGGED.keepingLastCopy);
      });
      release.start(...replicas);
      await replaced;
    });
  }));

test('replicas that stop just after their master has died keep the data', () =>
  withRelease('redis-8.2', { redis: EMPTY_DIR }, async (release) => {
    const master = await release.settled();
    const replicas = replicasOf(release, master);
    await release.burst(master, KEYS);
    for (const replica of replicas)
      await until('the keys', 30, async () => (await countKeys(release, replica)) === KEYS);
    const containers = replicas.map((replica) => release.pod(replica).container('redis'));
    await release.crash(master);
    const replaced = replicas.map((replica) => release.restart(replica));
    release.start(master);
    await Promise.all(replaced);
    expect(await countKeys(release, await release.settled(90))).toBe(KEYS);
    expect(containers.map(({ log }) => log).join()).toContain(LOGGED.awaitingMaster);
  }));

test('in an uninstall, the master does not wait for a successor', () =>
  withRelease('redis-8.2', { redis: EMPTY_DIR }, async (release) => {
    const redis = release.pod(await release.settled()).container('redis');
    // Without its Service, a pod's address leads nowhere, not even from the pod itself.
    for (const member of release.numbers) {
      release.network.dropHairpin(member);
      release.network.dropIncoming(member);
    }
    await Promise.all(release.numbers.map((member) => release.stop(member)));
    expect(redis.log).toContain(LOGGED.lostService);
    expect(redis.log).not.toContain(LOGGED.keepingLastCopy);
  }));
