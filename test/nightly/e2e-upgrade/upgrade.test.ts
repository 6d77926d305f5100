// An upgrade of the library and its way back, from the manifests of the last published version.
// Old and new scripts run side by side meanwhile.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Engine } from '../../../lib';
import { listRestarts, readBaseline, renderCurrent } from '../../../tools/package/baseline';
import { GENTLE, sessionWith } from '../../support/e2e/cli-session';
import { run } from '../../support/e2e/command';
import { SentinelRelease } from '../../support/e2e/sentinel-release';
import { ShardedRelease } from '../../support/e2e/sharded-release';
import { SingleServerRelease } from '../../support/e2e/single-server-release';

describe.each([
  ['one server', 'kubectl', SingleServerRelease, Engine.redis('8.2')],
  ['three members', 'kubectl', SentinelRelease, Engine.redis('8.2')],
  ['three members', 'apply', SentinelRelease, Engine.redis('8.2')],
  ['shards', 'the script', ShardedRelease, Engine.valkey('9.1')],
  ['shards', 'apply', ShardedRelease, Engine.valkey('9.1')],
] as const)('%s, by %s:', (name, tool, Release, defaultEngine) => {
  // The engine only labels the figures. The manifests name their own images.
  const release = new Release(defaultEngine);
  const { step, folder, command } = sessionWith(release, {});

  async function deploy(manifests: object[]): Promise<void> {
    const file = join(folder, 'manifests.json');
    writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: manifests }));
    if (tool === 'apply') await command('apply', file, '--yes');
    else if (tool === 'the script')
      await run('sh', ['-c', await command('diff', file, '--script', '--allow-new')]);
    else await release.kubectl(`apply --validate=false --openapi-patch=false -f ${file}`);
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
      const report = await release.underLoad(`${name}, ${direction} by ${tool}`, change, GENTLE);
      // Right after a release, the baseline is this version, and nothing restarts.
      const isMasterNew = listRestarts(name).some((each) => each.startsWith('StatefulSet'));
      expect(report).toMatchObject({ lost: 0, setbacks: [] });
      // Shards restart all at once, and keep their masters.
      if (name === 'shards') await command('status');
      else expect(report.isMasterNew).toBe(isMasterNew);
    });
});
