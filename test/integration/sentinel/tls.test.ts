// TLS on the newest engine of each family in TEST_ENGINES. Redis 8.12 began to check that a
// certificate names the dialed address, and a release never started: "IP address mismatch".

import { setTimeout as sleep } from 'node:timers/promises';
import { CaBundle, ClientAuthentication, Redis, Tls } from '../../../lib';
import { createChart } from '../../support';
import { notRun } from '../../support/not-run';
import { newestEngine, requireEngine } from '../../support/servers/engines';
import { runJob } from '../../support/servers/job';
import type { ContainerManifest } from '../../support/servers/kubelet';
import { until } from '../../support/servers/poll';
import { awaitServers, HAPROXY, WITHOUT_HAPROXY } from '../../support/servers/proxy';
import { JOB, type LocalRelease, PASSWORD } from '../../support/servers/release';
import { expectShortcut } from '../../support/servers/shortcut';
import { createAuthority, SERVER_NAME, tlsSetup } from '../../support/servers/tls';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

/** Runs an application's init container, which asks Sentinel, until it has found the master. */
async function waitAsApplication(release: LocalRelease, engine: string, tls: Tls) {
  const props = { engine: requireEngine(engine).engine, tls };
  const { connection } = new Redis(createChart('shop'), 'redis', props);
  const certificate = { name: 'own', mountPath: '/run/my certificate' };
  const container = connection.waitForMaster({ certificate }) as ContainerManifest;
  // This network has no DNS.
  const sentinels = { name: 'REDIS_SENTINELS', value: `${release.network.address(0)}:26379` };
  const items = ['tls.crt', 'tls.key'].map((key) => ({ key, path: key }));
  const pod = release.run('application', JOB, {
    containers: [{ ...container, env: [...(container.env ?? []), sentinels] }],
    volumes: [{ name: 'own', secret: { secretName: 'redis-tls', items } }],
  });
  const log = () => pod.container(container.name).log;
  await until('its end', 60, () => log().includes('ended with 0'), log).finally(() => pod.crash());
}

describe.each(enginesForTier(newestEngine('redis'), newestEngine('valkey')))('%s', (engine) => {
  test('a planned stop with TLS takes the shortcut, and loses nothing', () =>
    withRelease(engine, tlsSetup(), expectShortcut));

  if (HAPROXY === undefined) notRun(WITHOUT_HAPROXY);
  else
    test('a CA from a ConfigMap reaches every pod, and is replaced without a restart', () => {
      const [old, next] = [createAuthority('old'), createAuthority('next')];
      // As from an issuer that writes no ca.crt.
      const issue = (authority: typeof old, serial: number) => {
        const { 'ca.crt': _, ...pair } = authority.sign({ name: SERVER_NAME, serial });
        return pair;
      };
      const bundle = old.certificate + next.certificate;
      const tls = Tls.fromSecret('redis-tls', {
        ca: CaBundle.fromConfigMap('trust', 'bundle.pem'),
        clientAuthentication: ClientAuthentication.REQUIRED,
      });
      const props = {
        redis: { tls, proxy: {}, verification: {} },
        programs: HAPROXY,
        secrets: { redis: { 'redis-password': PASSWORD }, 'redis-tls': issue(old, 1) },
        configMaps: { trust: { 'bundle.pem': old.certificate } },
        client: { password: PASSWORD, tls: { ...old.client(SERVER_NAME), ca: bundle } },
      };
      return withRelease(engine, props, async (release) => {
        const master = await release.settled();
        const haproxy = release.runProxy().container('haproxy');
        await awaitServers(release, 'master', 1);
        await waitAsApplication(release, engine, tls);
        const load = await release.load({ isPatient: true });

        const ofNextCa = { tls: { ...next.client(SERVER_NAME), ca: bundle } };
        const awaitEveryServer = async (what: string, options: typeof ofNextCa) => {
          for (const number of release.numbers)
            for (const port of [6379, 26379]) {
              const host = release.network.address(number);
              await until(what, 60, () => release.askAt(host, port, (r) => r.ping(), options));
            }
        };
        await expect(release.ask(master, (redis) => redis.ping(), ofNextCa)).rejects.toThrow();
        release.changeConfigMap('trust', { 'bundle.pem': bundle });
        await awaitEveryServer('trust in the next CA', ofNextCa);

        release.changeSecret('redis-tls', issue(next, 2));
        const trustsOnlyNext = { tls: next.client(SERVER_NAME) };
        await awaitEveryServer('a certificate from the next CA', trustsOnlyNext);

        expect(await load.finish()).toMatchObject({ lost: 0 });

        // The kubelets of the members may be the first to deliver the bundle without the old CA.
        const members = release.numbers.map((number) => release.pod(number));
        release.changeConfigMap('trust', { 'bundle.pem': next.certificate }, members);
        await until('distrust of the old CA', 60, () =>
          release
            .ask(master, (redis) => redis.ping())
            .then(
              () => false,
              () => true,
            ),
        );
        await sleep(6000); // for the proxy's checks to fail, if it still had the old certificate
        await awaitServers(release, 'master', 1);
        Object.assign(release.client, trustsOnlyNext);
        const write = () =>
          release.askAt(release.proxyAddress, 6379, (r) => r.set('a', 1), trustsOnlyNext);
        expect(await until('a write through the proxy', 20, write)).toBe('OK');

        const proxies = { WRITE_PROXY: release.proxyAddress, READ_PROXY: release.proxyAddress };
        expect(await runJob(release, 'verification', { env: proxies })).toMatchObject({ code: 0 });
        expect(await release.settled()).toBe(master);
        const containers = release.numbers.flatMap((number) => release.pod(number).containers);
        for (const { name, restarts } of [haproxy, ...containers])
          expect({ name, restarts }).toEqual({ name, restarts: 0 });
      });
    });
});
