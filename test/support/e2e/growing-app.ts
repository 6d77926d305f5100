import { ApiObject } from 'cdk8s';
import { EnvStyle, Redis, type RedisProps } from '../../../lib';
import { createChart } from '..';
import type { SentinelRelease } from './sentinel-release';

/** For clusters whose DNS server is not a pod, which `egress: true` does not cover. */
const ALLOW_DNS = {
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'dns' },
  spec: {
    podSelector: { matchLabels: { app: 'shop' } },
    policyTypes: ['Egress'],
    egress: [{ ports: [{ port: 53, protocol: 'UDP' }] }],
  },
};

/** Applies a release, and an application whose egress is limited to that release. */
export async function applyWithApp(release: SentinelRelease, props: RedisProps): Promise<void> {
  const { engine } = release;
  const chart = createChart(release.namespace);
  const redis = new Redis(chart, 'redis', { engine, ...props });
  const labels = { app: 'shop' };
  const container = {
    name: 'shop',
    image: engine.image,
    command: ['sleep', 'infinity'],
    securityContext: redis.connection.waitForMaster().securityContext,
  };
  const spec = { containers: [container], terminationGracePeriodSeconds: 0 };
  const app = new ApiObject(chart, 'shop', {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'shop' },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  });
  redis.connect(app, { style: EnvStyle.HOST, url: true, egress: true, waitForMaster: true });
  await release.kubectl('apply --warnings-as-errors --validate=strict -f -', ...chart.toJson());
}

/** Creates the password, applies the release and the application, and waits for both. */
export async function installWithApp(release: SentinelRelease, props: RedisProps): Promise<void> {
  await release.kubectl('create secret generic redis --from-literal=redis-password=a-password');
  await release.kubectl('create -f -', ALLOW_DNS);
  await applyWithApp(release, props);
  await release.rolledOut();
  await release.kubectl('rollout status deployment/shop --timeout=300s');
}

/** Sends a command from the application's pod to its `REDIS_URL`, and returns the reply. */
export async function askFromApp(release: SentinelRelease, command: string): Promise<string> {
  const script = `valkey-cli --no-auth-warning -u "$REDIS_URL" ${command}`;
  const reply = await release.kubectl(['exec', 'deployment/shop', '--', 'sh', '-c', script]);
  return reply.trim();
}
