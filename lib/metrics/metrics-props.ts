import type { k8s } from '../kubernetes';
import type { AlertsProps } from './alerts';
import type { DashboardProps } from './dashboard';
import type { ServiceMonitorProps } from './service-monitor';

/**
 * The metrics for Prometheus: an exporter for redis in every pod, and one for Sentinel if it is needed. With passwords, there are no
 * metrics `redis_config_...`, because the configuration contains a password. `redis_memory_max_bytes` and
 * `redis_max_clients` exist in any case.
 */
export interface MetricsProps {
  /**
   * Whether the release has exporters in every pod, and a Service `<name>-metrics`.
   *
   * @default true
   */
  readonly enabled?: boolean;

  /**
   * The port of the exporter of redis.
   *
   * @default 9121
   * @constraint from 1024 to 65535, not 6379 or 26379
   */
  readonly port?: number;

  /**
   * Whether every pod has an exporter for Sentinel too. Its metrics say which master the sentinels name, and whether they
   * could replace it.
   *
   * @default - true with `alerts` or `dashboard`, which need it, and false otherwise
   */
  readonly sentinel?: boolean;

  /**
   * The port of the exporter of Sentinel.
   *
   * @default 9122
   * @constraint only with this exporter; from 1024 to 65535, not 6379, 26379 or `port`
   */
  readonly sentinelPort?: number;

  /**
   * The image of the exporters: redis_exporter 1.83 or newer. Older versions serve the values of
   * keys to anyone who reaches the metrics port.
   *
   * @default 'docker.io/oliver006/redis_exporter:v1.86.0'
   * @constraint a tag that begins with the version, and optionally a digest: `...:v1.86.0@sha256:...`
   */
  readonly image?: string;

  /**
   * Whether the exporters and the proxy encrypt the metrics, with the certificate of the release.
   *
   * @default - true in a release with TLS, false in a release without
   * @constraint true only in a release with TLS
   */
  readonly tls?: boolean;

  /**
   * Additional environment variables of the exporter of redis, for example `REDIS_EXPORTER_CHECK_KEYS`.
   *
   * @default - none
   * @constraint every name once, none that the release sets
   */
  readonly env?: k8s.EnvVar[];

  /**
   * Additional options of the exporter of redis, for example `--include-system-metrics`.
   *
   * @default - none
   * @constraint none that the release sets
   * @see https://github.com/oliver006/redis_exporter#command-line-flags
   */
  readonly args?: string[];

  /**
   * Additional volume mounts of the exporter of redis, for example for a Lua script that it runs.
   *
   * @default - none
   * @constraint volumes of `pod.volumes`, every path once, none of the release's mount paths
   * @see https://kubernetes.io/docs/concepts/storage/volumes/
   */
  readonly volumeMounts?: k8s.VolumeMount[];

  /**
   * The keys that the exporter of redis may read, as glob patterns. `REDIS_EXPORTER_CHECK_KEYS` and similar variables
   * need them.
   *
   * @default - none: the exporter reads no keys
   * @constraint no white space or quotes, no prefix like `%R~`; only with Auth.acl(): without users,
   * the exporter may read all keys
   */
  readonly readableKeys?: string[];

  /**
   * A ServiceMonitor `<name>`, by which the Prometheus Operator scrapes the metrics.
   *
   * @default - none
   * @constraint only with metrics enabled
   */
  readonly serviceMonitor?: ServiceMonitorProps;

  /**
   * The alerts of the release, as a PrometheusRule `<name>` for the Prometheus Operator or as a file.
   *
   * @default - none
   * @constraint only with metrics enabled, and in a chart with a namespace
   */
  readonly alerts?: AlertsProps;

  /**
   * A ConfigMap `<name>-dashboard` with a dashboard, which the usual sidecar of Grafana loads.
   *
   * @default - none
   * @constraint only with metrics enabled
   */
  readonly dashboard?: DashboardProps;
}
