import { envFromSecret, type k8s, type PodPart } from '../core';
import type { Login, Release, SecuritySettings } from '../server';
import { containerSecurityContext, exporterProbes } from '../server';
import type { MetricsSettings } from './metrics';
import { REDIS_ENDPOINT, SENTINEL_ENDPOINT } from './metrics-service';

// CONFIG GET would reveal the replication password. INFO has the necessary settings too.
const NO_CONFIG: k8s.EnvVar = { name: 'REDIS_EXPORTER_CONFIG_COMMAND', value: '-' };

// The exporter connects over the pod's loopback interface, so it skips certificate verification.
const TO_MEMBER: k8s.EnvVar[] = [
  { name: 'REDIS_EXPORTER_SKIP_TLS_VERIFICATION', value: 'true' },
  { name: 'REDIS_EXPORTER_TLS_CLIENT_CERT_FILE', value: '/run/tls/tls.crt' },
  { name: 'REDIS_EXPORTER_TLS_CLIENT_KEY_FILE', value: '/run/tls/tls.key' },
];

// The exporter reads the files again for each connection.
const TO_PROMETHEUS: k8s.EnvVar[] = [
  { name: 'REDIS_EXPORTER_TLS_SERVER_CERT_FILE', value: '/run/tls/tls.crt' },
  { name: 'REDIS_EXPORTER_TLS_SERVER_KEY_FILE', value: '/run/tls/tls.key' },
];

// `/scrape` lets any client read keys, or have the password sent to any host. Use a flag rather
// than an environment variable, so that an exporter older than its tag claims exits instead of
// ignoring it.
const NO_OTHER_TARGETS = '--disable-scrape-endpoint';

// The exporter does little work, so one thread and more frequent garbage collection are enough. A
// pod's two exporters use 20 MiB with these settings and 23 MiB without.
const LESS_MEMORY: k8s.EnvVar[] = [
  { name: 'GOGC', value: '20' },
  { name: 'GOMAXPROCS', value: '1' },
];

/** What differs between the Redis and Sentinel exporters. */
interface Exporter {
  readonly name: string;
  readonly port: number;
  readonly endpoint: string;
  readonly memberPort: number;
}

/** Builds the exporter containers. */
export function resolveExporters(
  release: Release,
  metrics: MetricsSettings,
  { credentials, encryption }: SecuritySettings,
  resources: k8s.ResourceRequirements,
  imagePullPolicy?: string,
): PodPart {
  if (!metrics.enabled) return {};
  const scheme = encryption.enabled ? 'rediss' : 'redis';
  const mounts = encryption.mount ? [encryption.mount] : [];
  const container = (
    { name, port, endpoint, memberPort }: Exporter,
    env: k8s.EnvVar[] = [],
    extraMounts: k8s.VolumeMount[] = [],
  ) => ({
    imagePullPolicy,
    resources,
    securityContext: containerSecurityContext(),
    name,
    image: metrics.image,
    args: [NO_OTHER_TARGETS],
    ports: [{ name: endpoint, containerPort: port }],
    env: [
      { name: 'REDIS_ADDR', value: `${scheme}://127.0.0.1:${memberPort}` },
      { name: 'REDIS_EXPORTER_WEB_LISTEN_ADDRESS', value: `:${port}` },
      ...LESS_MEMORY,
      ...login(credentials.exporter),
      ...(encryption.enabled ? TO_MEMBER : []),
      ...(metrics.encrypted ? TO_PROMETHEUS : []),
      ...env,
    ],
    volumeMounts: mounts.length + extraMounts.length > 0 ? [...mounts, ...extraMounts] : undefined,
    ...exporterProbes(endpoint, metrics.encrypted ? 'HTTPS' : undefined),
  });
  const ofRedis = {
    name: 'exporter',
    port: metrics.port,
    endpoint: REDIS_ENDPOINT,
    memberPort: release.redisPort,
  };
  const args = [NO_OTHER_TARGETS, ...metrics.args];
  const containers: k8s.Container[] = [
    { ...container(ofRedis, metrics.env, metrics.volumeMounts), args },
  ];
  if (metrics.sentinelPort !== undefined)
    containers.push(
      container({
        name: 'sentinel-exporter',
        port: metrics.sentinelPort,
        endpoint: SENTINEL_ENDPOINT,
        memberPort: release.sentinelPort,
      }),
    );
  return { containers };
}

function login(exporter: Login | undefined): k8s.EnvVar[] {
  if (exporter === undefined) return [];
  const { user, secret } = exporter;
  return [
    ...(user === 'default' ? [] : [{ name: 'REDIS_USER', value: user }]),
    envFromSecret('REDIS_PASSWORD', secret.name, secret.key),
    NO_CONFIG,
  ];
}
