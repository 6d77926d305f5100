// All clients reconnect at once, and their TLS handshakes keep the new master busy. The proxy used
// to drop it ("Layer6 timeout") and close them all, again and again. The Sentinels used to replace
// it, which lost acknowledged writes even in a planned stop.

import { createSecureContext } from 'node:tls';
import { Engine, ProxyTls, type RedisProps } from '../../../lib';
import { FAULTS } from '../../support/e2e/faults';
import { installedSuite } from '../../support/e2e/suite';
import { PASSWORD } from '../../support/e2e/test-release';
import { createTlsSetup } from '../../support/e2e/tls';
import { field, type TlsOptions } from '../../support/load';
import { Crowd } from '../../support/load/crowd';
import { asking } from '../../support/load/topology';
import { createBurst } from './burst';

const CLIENTS = 800;
const RSA_BITS = 2048; // cert-manager's default

const { props: withTls, secret, client } = createTlsSetup(RSA_BITS);

/**
 * With a context for each connection, this process would be too slow to crowd the master. The curve
 * is the usual one: a machine's settings may prefer another, which triples a handshake's cost.
 */
function shareContext(options: TlsOptions) {
  const secureContext = createSecureContext({ ...options, ecdhCurve: 'X25519' });
  return { servername: options.servername, secureContext };
}

const MODES: Record<string, RedisProps> = {
  'TLS from the client': { ...withTls, proxy: { tls: ProxyTls.PASSTHROUGH } },
  'TLS from the proxy': { ...withTls, proxy: { tls: ProxyTls.ORIGINATE } },
  'no TLS': { proxy: {} },
};

describe.each(Object.entries(MODES))('with %s', (mode, props) => {
  const { release, scenario } = installedSuite(Engine.valkey('9.1'), props, secret);
  release.connection = { ...release.connection, tls: props.tls && client };
  const tls = props.proxy?.tls === ProxyTls.PASSTHROUGH ? shareContext(client) : undefined;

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

describe('with TLS through Sentinel', () => {
  /** The master's CPU time for all handshakes: above the former 4 s of downAfter, and below 10 s. */
  const HANDSHAKE_SECONDS = 6.5;
  const SAMPLE_CLIENTS = 100;

  // With so large a key, a handshake costs the master far more than it costs this process.
  const setup = createTlsSetup(4096);
  const { release, scenario } = installedSuite(Engine.valkey('9.1'), setup.props, setup.secret);
  release.connection = { ...release.connection, tls: setup.client };
  const burst = createBurst(shareContext(setup.client));

  async function readCpuSeconds(pod: string): Promise<number> {
    const address = { host: await release.address(pod), port: 6379 };
    const info = await asking(address, release.connection, (redis) => redis.info('cpu'));
    return Number(field(info, 'used_cpu_user')) + Number(field(info, 'used_cpu_sys'));
  }

  async function countFailovers(pod: string): Promise<number> {
    const log = await release.kubectl(`logs ${pod} -c sentinel`);
    return log.match(/\+switch-master/g)?.length ?? 0;
  }

  scenario('a planned stop causes one failover, and loses nothing', async () => {
    const { sentinels, masterName: name, password, sentinelPassword } = release.connection;
    const options = {
      sentinels: [...sentinels],
      name,
      password,
      sentinelPassword,
      ...burst.options,
    };
    const master = await release.readyForFault();
    const [observer] = release.members.filter((member) => member !== master);
    const crowd = new Crowd();
    try {
      // The size of the crowd follows from this machine's speed.
      const cpuBefore = await readCpuSeconds(master);
      await crowd.connect(SAMPLE_CLIENTS, options);
      const secondsEach = ((await readCpuSeconds(master)) - cpuBefore) / SAMPLE_CLIENTS;
      const clients = Math.round(HANDSHAKE_SECONDS / secondsEach);
      await crowd.connect(clients - SAMPLE_CLIENTS, options);

      const failoversBefore = await countFailovers(observer);
      burst.gather(clients);
      const { closes, milliseconds } = await crowd.watch(() => release.deletePods([master]));
      await release.settled();
      const failovers = (await countFailovers(observer)) - failoversBefore;
      const lost = await crowd.countLost();
      process.stderr.write(`figure: ${clients} clients: ${closes} closes, ${milliseconds} ms\n`);
      expect(closes).toBeGreaterThanOrEqual(clients);
      expect({ failovers, lost }).toEqual({ failovers: 1, lost: 0 });
    } finally {
      crowd.disconnect();
    }
  });
});
