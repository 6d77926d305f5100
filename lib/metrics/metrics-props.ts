import type { k8s } from '../core';
import type { AlertsProps } from './alerts';
import type { DashboardProps } from './dashboard';
import type { ServiceMonitorProps } from './service-monitor';

/** The metrics settings that every release has. */
export interface CommonMetricsProps {
  /**
   * Whether to run the exporters and create the `<name>-metrics` Service.
   *
   * @default true
   */
  readonly enabled?: boolean;

  /**
   * The Redis exporter's port.
   *
   * @default 9121
   * @limit unprivilegedPort
   * @constraint not a port that the member listens on
   */
  readonly port?: number;

  /**
   * The exporter image: redis_exporter 1.83 or newer.
   *
   * Older versions expose key values to anyone who can reach the metrics port.
   *
   * @default - the exporter image in docs/reference/engines.md#default-images
   * @limit image,
   * { pattern: ':v?(1\.(8[3-9]|9\d|[1-9]\d\d)|[2-9]\d*\.\d)[^/]*$', literal: true,
   *   reason: 'the tag shows no version from 1.83, and an exporter before 1.83 exposes key values
   *     and its password to anyone who can reach the metrics port',
   *   allowed: 'redis_exporter 1.83 or newer, with the version as the tag and optionally a
   *     digest' }
   */
  readonly image?: string;

  /**
   * Whether the exporters and the proxy serve metrics over HTTPS, using the release's certificate.
   *
   * @default - true if the release uses TLS, otherwise false
   * @constraint requires TLS; must be true if the release uses both a proxy and client certificates
   */
  readonly tls?: boolean;

  /**
   * Additional environment variables for the Redis exporter, such as `REDIS_EXPORTER_CHECK_KEYS`.
   *
   * @default - none
   * @limit variables
   * @constraint unique names not set by the release; no debug logging, which shows the password
   * @see https://github.com/oliver006/redis_exporter#command-line-flags
   */
  readonly env?: k8s.EnvVar[];

  /**
   * Additional volume mounts for the Redis exporter, for example for a Lua script.
   *
   * @default - none
   * @constraint volumes from `pod.volumes`; unique paths not used by the release
   * @see https://kubernetes.io/docs/concepts/storage/volumes/
   */
  readonly volumeMounts?: k8s.VolumeMount[];

  /**
   * Glob patterns for the keys that the Redis exporter may read. With ACL users,
   * `REDIS_EXPORTER_CHECK_KEYS` and similar settings require this prop. Without ACL users, the
   * exporter may read all keys.
   *
   * @default - none: the exporter reads no keys
   * @limit aclPattern
   * @constraint only with Auth.acl()
   */
  readonly readableKeys?: string[];

  /**
   * Annotations for the `<name>-metrics` Service only.
   *
   * @default - none
   * @limit annotations
   * @constraint only with metrics enabled
   */
  readonly serviceAnnotations?: { [key: string]: string };

  /**
   * Creates the `<name>` ServiceMonitor for the Prometheus Operator.
   *
   * @default - none
   * @constraint only with metrics enabled
   */
  readonly serviceMonitor?: ServiceMonitorProps;

  /**
   * Creates alerting rules, as the `<name>` PrometheusRule or as a rule file in a ConfigMap.
   *
   * @default - none
   * @constraint only with metrics enabled, and a `namespace` for the release or its cdk8s chart
   */
  readonly alerts?: AlertsProps;

  /**
   * Creates the `<name>-dashboard` ConfigMap, which the Grafana dashboard sidecar loads.
   *
   * @default - none
   * @constraint only with metrics enabled
   */
  readonly dashboard?: DashboardProps;
}
