// The proxy's sockets: their IP families, their number, and their keepalives.

import { IpFamily, IpFamilyPolicy } from '../../../lib';
import { notRun } from '../../support/not-run';
import { requireEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import {
  awaitServers,
  expectOnlyDeadClientsDropped,
  fetchFromProxy,
  HAPROXY,
  WITHOUT_HAPROXY,
} from '../../support/servers/proxy';
import { LocalRelease, type LocalReleaseProps } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';

/** The proxy's container in the manifests, which a test may edit before `runProxy`. */
const proxyContainer = (release: LocalRelease) =>
  release.manifest('Deployment', 'redis-proxy').spec.template.spec.containers[0];

/** Runs a test with a release whose members do not run. */
async function withoutMembers(
  props: Omit<LocalReleaseProps, 'engine'>,
  body: (release: LocalRelease) => Promise<void>,
): Promise<void> {
  const engine = requireEngine('redis-8.2');
  const release = new LocalRelease({ engine, programs: HAPROXY, ...props });
  try {
    await body(release);
  } finally {
    await release.close();
  }
}

function awaitAlive(release: LocalRelease) {
  const isAlive = async () => (await fetchFromProxy(release, '/alive')).status === 200;
  return until('the liveness probe', 30, isAlive, () => release.logs());
}

if (HAPROXY === undefined) notRun(WITHOUT_HAPROXY);
else {
  test('a dead client is dropped, and an idle one is kept', () => {
    const redis = { proxy: {}, redisConfig: { 'tcp-keepalive': 1 } };
    return withRelease('redis-8.2', { programs: HAPROXY, redis }, (release) => {
      release.runProxy();
      return expectOnlyDeadClientsDropped(release);
    });
  });

  test('both ports lead to the members over IPv6', () => {
    const props = { programs: HAPROXY, family: 'IPv6', redis: { proxy: {} } } as const;
    return withRelease('valkey-9.1', props, async (release) => {
      release.runProxy();
      await awaitServers(release, 'master', 1);
      await awaitServers(release, 'replicas', 2);
      const readRole = async (port: number) =>
        (await release.askAt(release.proxyAddress, port, (redis) => redis.role()))[0];
      expect([await readRole(6379), await readRole(6380)]).toEqual(['master', 'slave']);
    });
  });

  // The kubelet probes the pod's first address, whichever family the Services prefer.
  test.each(['IPv4', 'IPv6'] as const)('a dual-stack proxy answers over %s', (family) => {
    const services = {
      ipFamilies: [IpFamily.IPV4],
      ipFamilyPolicy: IpFamilyPolicy.PREFER_DUAL_STACK,
    };
    return withoutMembers({ family, redis: { proxy: {}, services } }, async (release) => {
      const addresses = { name: 'POD_IPS', value: '198.18.0.1,2001:2::1' };
      const { env } = proxyContainer(release);
      env.push(addresses as (typeof env)[number]);
      release.runProxy();
      await awaitAlive(release);
    });
  });

  // On a node without IPv6, such a socket ends HAProxy: "cannot create receiving socket".
  test('a proxy without an IPv6 address opens no IPv6 socket', () =>
    withoutMembers({ redis: { proxy: {} } }, async (release) => {
      const container = release.runProxy().container('haproxy');
      await awaitAlive(release);
      const { output } = await container.exec(['tail', '-n', '+2', '/proc/net/tcp6']);
      expect(output).toBe('');
    }));

  // It used to exit with "Cannot raise FD limit".
  test.each(['49Mi', '1Gi', '1024Gi'])(
    'a proxy with %s starts on a node that allows few open files',
    (memoryLimit) =>
      withoutMembers({ redis: { proxy: { resources: { memoryLimit } } } }, async (release) => {
        const asUser = ['setpriv', '--bounding-set=-sys_resource'];
        proxyContainer(release).command.unshift('prlimit', '--nofile=1024:4096', ...asUser);
        release.runProxy();
        await awaitAlive(release);
      }),
  );
}
