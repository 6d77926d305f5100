import { envFromSecret, type k8s, type PodPart, TLS_CERT_FILE, TLS_KEY_FILE } from '../core';
import {
  type Authority,
  containerSecurityContext,
  exporterProbes,
  type Login,
  type SecuritySettings,
} from '../server';
import type { RelabelingProps } from './relabeling';

// The value `-` stops the exporter from calling CONFIG GET, which would reveal the replication
// password. The settings that the metrics need are also in INFO.
const DISABLE_CONFIG_GET: k8s.EnvVar = { name: 'REDIS_EXPORTER_CONFIG_COMMAND', value: '-' };

// The exporter's own user may not read Valkey's command log, so each scrape would count an error.
const SKIP_COMMAND_LOG: k8s.EnvVar = {
  name: 'REDIS_EXPORTER_EXCLUDE_COMMANDLOG_METRICS',
  value: 'true',
};

// The exporter connects over the pod's loopback interface, so it skips certificate verification.
const TLS_CLIENT_ENV: k8s.EnvVar[] = [
  { name: 'REDIS_EXPORTER_SKIP_TLS_VERIFICATION', value: 'true' },
  { name: 'REDIS_EXPORTER_TLS_CLIENT_CERT_FILE', value: TLS_CERT_FILE },
  { name: 'REDIS_EXPORTER_TLS_CLIENT_KEY_FILE', value: TLS_KEY_FILE },
];

// Serves the metrics over HTTPS. The exporter reads these files for each connection, so a renewed
// certificate needs no restart.
const TLS_SERVER_ENV: k8s.EnvVar[] = [
  { name: 'REDIS_EXPORTER_TLS_SERVER_CERT_FILE', value: TLS_CERT_FILE },
  { name: 'REDIS_EXPORTER_TLS_SERVER_KEY_FILE', value: TLS_KEY_FILE },
];

// The `/scrape` endpoint lets any client read keys, or have the password sent to any host. This is
// a flag, not an environment variable, because an exporter that is too old to know the option exits
// on an unknown flag, but would ignore a variable and leave the endpoint open.
const DISABLE_SCRAPE_ENDPOINT = '--disable-scrape-endpoint';

// The exporter does little work, so one thread and more frequent garbage collection are enough. A
// pod's two exporters use 20 MiB with these settings and 23 MiB without.
const LOW_MEMORY_ENV: k8s.EnvVar[] = [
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
  /** The path of the prop that sets `port`, for error messages. */
  readonly portProp: string;
  /** The port of the server that it reads from. */
  readonly serverPort: number;
  readonly env?: k8s.EnvVar[];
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
  readonly usesHttps: boolean;
  /** The CA of the release's certificate. */
  readonly authority?: Authority;
}

/** Builds the exporter containers. */
export function exportersPodPart(
  metrics: ExporterSettings,
  security: SecuritySettings,
  resources: k8s.ResourceRequirements,
  imagePullPolicy?: string,
): PodPart {
  const containers = metrics.exporters.map((exporter) => ({
    imagePullPolicy,
    resources,
    securityContext: containerSecurityContext(),
    name: exporter.name,
    image: metrics.image,
    args: [DISABLE_SCRAPE_ENDPOINT],
    ports: [{ name: exporter.endpoint, containerPort: exporter.port }],
    env: exporterEnv(exporter, metrics, security),
    volumeMounts: exporterMounts(exporter, security),
    ...exporterProbes(exporter.endpoint, metrics.usesHttps ? 'HTTPS' : undefined),
  }));
  return { containers };
}

function exporterEnv(
  exporter: Exporter,
  metrics: ExporterSettings,
  { credentials, encryption }: SecuritySettings,
): k8s.EnvVar[] {
  const scheme = encryption.enabled ? 'rediss' : 'redis';
  const env = [
    { name: 'REDIS_ADDR', value: `${scheme}://127.0.0.1:${exporter.serverPort}` },
    { name: 'REDIS_EXPORTER_WEB_LISTEN_ADDRESS', value: `:${exporter.port}` },
    ...LOW_MEMORY_ENV,
    ...loginEnv(credentials.logins.exporter),
  ];
  if (encryption.enabled) env.push(...TLS_CLIENT_ENV);
  if (metrics.usesHttps) env.push(...TLS_SERVER_ENV);
  return [...env, ...(exporter.env ?? [])];
}

function exporterMounts(
  { volumeMounts = [] }: Exporter,
  { encryption }: SecuritySettings,
): k8s.VolumeMount[] | undefined {
  if (encryption.mount) return [encryption.mount, ...volumeMounts];
  return volumeMounts.length > 0 ? volumeMounts : undefined;
}

function loginEnv(login: Login | undefined): k8s.EnvVar[] {
  if (login === undefined) return [];
  const password = envFromSecret('REDIS_PASSWORD', login.secret.name, login.secret.key);
  // Without a username, the exporter logs in as `default`.
  if (login.user === 'default') return [password, DISABLE_CONFIG_GET];
  return [
    { name: 'REDIS_USER', value: login.user },
    SKIP_COMMAND_LOG,
    password,
    DISABLE_CONFIG_GET,
  ];
}
