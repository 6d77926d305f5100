// An upgrade of the library and its way back, from the manifests of the last published version.
// Old and new scripts run side by side meanwhile.

import { Engine } from '../../../lib';
import { listRestarts, readBaseline, renderCurrent } from '../../../tools/package/baseline';
import { GENTLE, sessionWith } from '../../support/e2e/cli-session';
import { ClusterRelease } from '../../support/e2e/release';
import { ShardedRelease } from '../../support/e2e/sharded-release';
import { describeReport, type Load } from '../../support/load';

const PASSWORD = 'a-password';
/** The manifests name their own images. */
const UNUSED_ENGINE = Engine.valkey('9.1');

describe.each(['one server', 'three members', 'shards'] as const)('%s:', (name) => {
  const Release = name === 'shards' ? ShardedRelease : ClusterRelease;
  const release = new Release(UNUSED_ENGINE);
  const { step } = sessionWith(release, {});

  async function deploy(manifests: object[]): Promise<void> {
    await release.kubectl('apply --validate=false --openapi-patch=false -f -', ...manifests);
    await release.rolledOut();
    if (name === 'one server') return;
    await release.locate();
    await release.settled(300);
  }

  async function startWriters(): Promise<Load> {
    if (name !== 'one server') return release.load(GENTLE);
    const server = { host: await release.address('redis-master'), port: 6379 };
    return release.load({ ...GENTLE, server, password: PASSWORD, startMilliseconds: 120_000 });
  }

  const readPodId = () =>
    release.field(name === 'shards' ? 'pod/redis-shard0-0' : 'pod/redis-0', '.metadata.uid');

  step('installs the baseline', async () => {
    await release.kubectl(`create secret generic redis --from-literal=redis-password=${PASSWORD}`);
    await deploy(readBaseline(name));
  });

  for (const [direction, render] of [
    ['the upgrade', renderCurrent],
    ['the way back', readBaseline],
  ] as const)
    step(`${direction} loses nothing`, async () => {
      const podId = await readPodId();
      const load = await startWriters();
      await load.steady();
      await deploy(render(name));
      await load.steady({ deadlineMilliseconds: 120_000 });
      const report = await load.finish('nodes' in release.connection ? release.connection : {});
      process.stderr.write(`figure: ${describeReport(`${name}, ${direction}`, report)}\n`);
      expect(report).toMatchObject({ lost: 0, setbacks: [] });
      const isRestartExpected = listRestarts(name).some((each) => each.startsWith('StatefulSet'));
      expect((await readPodId()) !== podId).toBe(isRestartExpected);
    });
});
