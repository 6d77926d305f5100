import { Engine } from '../../lib';
import { HANDOVER } from '../support/e2e/faults';
import { installedSuite } from '../support/e2e/suite';
import { createTlsSetup } from '../support/e2e/tls';

// A failover with TLS, for clients that verify the members' certificate.

const { props, secret, client } = createTlsSetup();
const { release, scenario } = installedSuite(Engine.valkey('9.1'), props, secret);
release.connection = { ...release.connection, tls: client };

scenario("the master's pod is deleted: nothing is lost", async () => {
  const deleteMaster = (master: string) => release.deletePods([master]);
  const report = await release.underLoad('deleted, with TLS', deleteMaster, { workers: true });
  expect(report).toMatchObject(HANDOVER);
  await release.atRest();
});
