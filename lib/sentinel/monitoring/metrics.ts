import { ifEnabled, refuse } from '../../core';
import {
  type Exporter,
  type MetricsSettings,
  RelabelAction,
  type RelabelingProps,
  resolveCommonMetrics,
} from '../../metrics';
import type { EncryptionSettings, RedisContainerResources } from '../../server';
import type { SentinelRelease } from '../release';
import type { MetricsProps } from './metrics-props';

/** The name of the Sentinel exporter's port, which Prometheus uses as the `endpoint` label. */
export const SENTINEL_ENDPOINT = 'http-sentinel';

// The Sentinel exporter also reports general server metrics, such as `redis_connected_clients`, as
// if Sentinel were an empty Redis. This rule drops all metrics but the listed ones, so that
// dashboards do not count another server.
const KEEP_SENTINEL_METRICS: RelabelingProps = {
  sourceLabels: ['__name__'],
  regex:
    'redis_(up|sentinel_.+|acl_access_denied_auth_total|evicted_clients_total|start_time_seconds)',
  action: RelabelAction.KEEP,
};

/**
 * Resolves the `metrics` prop.
 *
 * @throws if a setting is invalid, or needs the Sentinel exporter although it is disabled
 */
export function resolveMetrics(
  release: SentinelRelease,
  encryption: EncryptionSettings,
  props: MetricsProps = {},
  resources?: RedisContainerResources,
): MetricsSettings {
  const hasAlertsOrDashboard =
    ifEnabled(props.alerts) !== undefined || ifEnabled(props.dashboard) !== undefined;
  const needsSentinelExporter = release.hasSentinel && hasAlertsOrDashboard;
  const hasSentinelExporter = props.sentinel ?? needsSentinelExporter;
  if (needsSentinelExporter && !hasSentinelExporter)
    refuse({
      prop: 'metrics.sentinel',
      reason: 'alerts and the dashboard need Sentinel metrics',
      got: false,
      allowed: 'true with alerts or dashboard',
      fix: 'leave it out',
    });
  if (props.sentinelPort !== undefined && !hasSentinelExporter)
    refuse({
      prop: 'metrics.sentinelPort',
      reason: 'there is no Sentinel exporter',
      got: props.sentinelPort,
      allowed: 'a port with metrics.sentinel: true, alerts or dashboard',
      fix: 'set metrics.sentinel: true, or leave the port out',
    });
  const sentinelExporter: Exporter = {
    name: 'sentinel-exporter',
    endpoint: SENTINEL_ENDPOINT,
    port: props.sentinelPort ?? 9122,
    portProp: 'metrics.sentinelPort',
    serverPort: release.sentinelPort,
    metricRelabelings: [KEEP_SENTINEL_METRICS],
  };
  const extraExporters = hasSentinelExporter ? [sentinelExporter] : [];
  return resolveCommonMetrics(release, encryption, props, extraExporters, resources);
}
