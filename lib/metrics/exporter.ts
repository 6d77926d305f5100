import { envFromSecret, type k8s, type PodPart } from '../core';
import {
  containerSecurityContext,
  exporterProbes,
  type Login,
  type SecretReference,
  type SecuritySettings,
} from '../server';
import type { RelabelingProps } from './relabeling';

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

/** An exporter container in each member pod. */
export interface Exporter {
  /** The container name. */
  readonly name: string;
  /** The name of its port, which Prometheus uses as the `endpoint` label. */
  readonly endpoint: string;
  readonly port: number;
  /** The prop that sets `port`. */
  readonly portProp: string;
  /** The port of the server that it reads from. */
  readonly serverPort: number;
  readonly env?: k8s.EnvVar[];
  readonly args?: string[];
  readonly volumeMounts?: k8s.VolumeMount[];
  /** The ServiceMonitor's rules for its samples, which run before the user's. */
  readonly metricRelabelings?: RelabelingProps[];
}

/** A release's exporters, and how they are scraped. */
export interface ExporterSettings {
  /** The exporters in each pod; empty if metrics are disabled. */
  readonly exporters: Exporter[];
  readonly image: string;
  /** Whether exporters and proxies serve metrics over HTTPS. */
  readonly encrypted: boolean;
  /** The CA of the release's certificate. */
  readonly authority?: SecretReference;
}

/** Builds the exporter containers. */
export function resolveExporters(
  metrics: ExporterSettings,
  { credentials, encryption }: SecuritySettings,
  resources: k8s.ResourceRequirements,
  imagePullPolicy?: string,
): PodPart {
  const scheme = encryption.enabled ? 'rediss' : 'redis';
  const mounts = encryption.mount ? [encryption.mount] : [];
  const container = ({
    name,
    port,
    endpoint,
    serverPort,
    env = [],
    args = [],
    volumeMounts = [],
  }: Exporter) => ({
    imagePullPolicy,
    resources,
    securityContext: containerSecurityContext(),
    name,
    image: metrics.image,
    args: [NO_OTHER_TARGETS, ...args],
    ports: [{ name: endpoint, containerPort: port }],
    env: [
      { name: 'REDIS_ADDR', value: `${scheme}://127.0.0.1:${serverPort}` },
      { name: 'REDIS_EXPORTER_WEB_LISTEN_ADDRESS', value: `:${port}` },
      ...LESS_MEMORY,
      ...login(credentials.logins.exporter),
      ...(encryption.enabled ? TO_MEMBER : []),
      ...(metrics.encrypted ? TO_PROMETHEUS : []),
      ...env,
    ],
    volumeMounts:
      mounts.length + volumeMounts.length > 0 ? [...mounts, ...volumeMounts] : undefined,
    ...exporterProbes(endpoint, metrics.encrypted ? 'HTTPS' : undefined),
  });
  return { containers: metrics.exporters.map(container) };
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
