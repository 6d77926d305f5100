// A force-deleted master acknowledges writes until the kubelet kills it. If the network judges open
// connections, as Cilium does, the members' own policy must not cut off its replicas meanwhile. On
// other networks, these tests pass even with `networkPolicy.podNetwork: []`.

import { Engine } from '../../../lib';
import { FAULTS } from '../../support/e2e/faults';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { ShardedRelease } from '../../support/e2e/sharded-release';

const ROUNDS = 3;

/** The default sizes would request more CPU and memory than a test machine has. */
const SMALL = { resources: { redis: { cpuRequest: '100m', memoryLimit: '256Mi' } } };

describe.each([
  ['Redis with Sentinel', SentinelRelease, Engine.redis('8.2')],
  ['Valkey with Sentinel', SentinelRelease, Engine.valkey('9.1')],
  ['shards', ShardedRelease, Engine.valkey('9.1')],
] as const)('%s:', (name, Release, engine) => {
  const release = new Release(engine);

  beforeAll(() => release.install(SMALL), 900_000);
  afterAll(() => release.delete(), 60_000);

  test('a forced deletion of the master under load loses no acknowledged write', async () => {
    const { event, inject } = FAULTS.forced;
    for (let round = 1; round <= ROUNDS; round++) {
      const title = `${name}, ${event}, round ${round}`;
      const report = await release.underLoad(title, (master) => inject(release, master));
      expect(report).toMatchObject({ isMasterNew: true, lost: 0 });
    }
  }, 900_000);
});
