import { JsonPatch } from 'cdk8s';
import { Engine } from '../../../lib';
import { installedSuite } from '../../support/e2e/suite';
import { findMaster, readBack } from '../../support/load';

const { release, scenario } = installedSuite(Engine.valkey('9.1'), {});

scenario("the master's pod is force-deleted: nothing is lost that WAIT confirmed", async () => {
  const deleteMaster = (master: string) => release.deletePods([master], '--force');
  const report = await release.underLoad('force-deleted', deleteMaster, { witness: true });
  expect(report).toMatchObject({ isMasterNew: true, lostConfirmed: 0 });
  await release.atRest();
});

scenario(
  'a release that its code scales to nothing comes back with all data and the same master',
  async () => {
    const master = await release.settled();
    const load = await release.load();
    await load.steady();
    await release.apply({}, ({ statefulSet }) =>
      statefulSet.addJsonPatch(JsonPatch.replace('/spec/replicas', 0)),
    );
    await release.kubectl(
      'wait --for=delete pod -l app.kubernetes.io/component=database --timeout=90s',
    );
    await load.stop();
    await release.apply({});
    await release.rolledOut();
    expect(await release.settled()).toBe(master);
    expect(
      (await readBack(load.ledger, await findMaster(release.connection), release.connection)).lost,
    ).toBe(0);
  },
);

scenario('the release returns to rest', () => release.atRest());
