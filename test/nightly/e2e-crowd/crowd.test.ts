// All clients of the proxy reconnect at once. Their TLS handshakes used to delay the health checks,
// so the proxy dropped the new master ("Layer6 timeout") and closed them all, again and again.

import { createSecureContext } from 'node:tls';
import { Engine, ProxyTls, type RedisProps } from '../../../lib';
import { FAULTS } from '../../support/e2e/faults';
import { installedSuite } from '../../support/e2e/suite';
import { PASSWORD } from '../../support/e2e/test-release';
import { createTlsSetup } from '../../support/e2e/tls';
import { Crowd } from '../../support/load/crowd';

const CLIENTS = 800;
const RSA_BITS = 2048; // cert-manager's default

const { props: withTls, secret, client } = createTlsSetup(RSA_BITS);
/** With a context for each connection, this process would be too slow to crowd the master. */
const sharedTls = { servername: client.servername, secureContext: createSecureContext(client) };

const MODES: Record<string, RedisProps> = {
  'TLS from the client': { ...withTls, proxy: { tls: ProxyTls.PASSTHROUGH } },
  'TLS from the proxy': { ...withTls, proxy: { tls: ProxyTls.ORIGINATE } },
  'no TLS': { proxy: {} },
};

describe.each(Object.entries(MODES))('with %s', (mode, props) => {
  const { release, scenario } = installedSuite(Engine.valkey('9.1'), props, secret);
  release.connection = { ...release.connection, tls: props.tls && client };
  const tls = props.proxy?.tls === ProxyTls.PASSTHROUGH ? sharedTls : undefined;

  for (const { event, inject } of [FAULTS.deleted, FAULTS.killed])
    scenario(`${event}: ${CLIENTS} clients are closed about once, and return`, async () => {
      await release.kubectl('rollout status deployment --timeout=300s');
      const host = await release.address('redis-master');
      const crowd = new Crowd();
      try {
        await crowd.connect(CLIENTS, { host, password: PASSWORD, tls });
        const master = await release.readyForFault();
        const id = await release.replicationId(master);
        const { closes, milliseconds } = await crowd.watch(() => inject(release, master));
        process.stderr.write(`figure: ${mode}, ${event}: ${closes} closes, ${milliseconds} ms\n`);
        expect(closes).toBeGreaterThanOrEqual(CLIENTS);
        expect(closes).toBeLessThan(1.5 * CLIENTS);
        // A master remembers the ID of its predecessor, so there was exactly one failover.
        expect(await release.replicationId(await release.settled(), 'master_replid2')).toBe(id);
      } finally {
        crowd.disconnect();
      }
    });
});
