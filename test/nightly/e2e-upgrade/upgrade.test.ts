// An upgrade of the library and its way back, from the manifests of the last published version.
// Old and new scripts run side by side meanwhile.

import { Engine } from '../../../lib';
import { listRestarts, readBaseline, renderCurrent } from '../../../tools/package/baseline';
import { GENTLE, sessionWith } from '../../support/e2e/cli-session';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { ShardedRelease } from '../../support/e2e/sharded-release';
import { SingleServerRelease } from '../../support/e2e/single-server-release';

describe.each([
  ['one server', SingleServerRelease, Engine.redis('8.2')],
  ['three members', SentinelRelease, Engine.redis('8.2')],
  ['shards', ShardedRelease, Engine.valkey('9.1')],
] as const)('%s:', (name, Release, defaultEngine) => {
  // The engine only labels the figures. The manifests name their own images.
  const release = new Release(defaultEngine);
  const { step } = sessionWith(release, {});

  async function deploy(manifests: object[]): Promise<void> {
    await release.kubectl('apply --validate=false --openapi-patch=false -f -', ...manifests);
    await release.rolledOut();
    await release.locate();
    await release.settled(300);
  }

  step('installs the baseline', async () => {
    await release.kubectl('create secret generic redis --from-literal=redis-password=a-password');
    await deploy(readBaseline(name));
  });

  for (const [direction, render] of [
    ['the upgrade', renderCurrent],
    ['the way back', readBaseline],
  ] as const)
    step(`${direction} loses nothing`, async () => {
      const change = () => deploy(render(name));
      const report = await release.underLoad(`${name}, ${direction}`, change, GENTLE);
      // Right after a release, the baseline is this version, and nothing restarts.
      const isMasterNew = listRestarts(name).some((each) => each.startsWith('StatefulSet'));
      expect(report).toMatchObject({ isMasterNew, lost: 0, setbacks: [] });
    });
});
