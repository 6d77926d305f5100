import {
  type AlertGroup,
  EXPORTER_ALERT,
  type MetricsSettings,
  type MonitoringManifests,
  monitoringManifests,
  SERVER_ALERTS,
  type ServerAlertSettings,
  sharedAlertValues,
} from '../../metrics';
import type { ServiceSettings } from '../../network';
import type { SentinelRelease } from '../release';
import dashboard from './dashboard.json'; // by tools/monitoring/dashboard.ts
import { FAILOVER_ALERTS, PROXY_ALERT } from './failover-alerts';
import { REPLICATION_ALERTS } from './replication-alerts';

/** Every alert that a release can have. The chart reads them too. */
export const ALERTS: AlertGroup[] = [
  { name: 'failover', alerts: FAILOVER_ALERTS },
  { name: 'replication', alerts: REPLICATION_ALERTS },
  { name: 'servers', alerts: SERVER_ALERTS },
  { name: 'reach', alerts: [PROXY_ALERT, EXPORTER_ALERT] },
];

/**
 * Resolves `metrics.serviceMonitor`, `metrics.alerts` and `metrics.dashboard`.
 *
 * @param service the metrics Service's settings; without them, there is no scraping or alerting
 * @throws if one of their props is invalid
 */
export function resolveMonitoring(
  release: SentinelRelease,
  metrics: MetricsSettings,
  service: ServiceSettings | undefined,
  servers: ServerAlertSettings,
): MonitoringManifests {
  const { downAfterMilliseconds, timeoutMilliseconds } = release.failover;
  const values = {
    ...sharedAlertValues(release, metrics.scrapeSeconds, servers),
    replicas: release.members - 1,
    // Including one election retry.
    'failover-seconds': Math.ceil((downAfterMilliseconds + 2 * timeoutMilliseconds) / 1000),
    'down-after-seconds': Math.ceil(downAfterMilliseconds / 1000),
    'min-replicas': release.failover.minReplicasToWrite,
    'max-lag-seconds': release.failover.minReplicasMaxLagSeconds,
    standby: release.replicatesFrom === 'standby',
    proxy: release.hasProxy,
    'proxy-metrics-service': release.proxyMetricsServiceName,
    'master-service': release.masterServiceName,
  };
  return monitoringManifests(release, metrics, service, { groups: ALERTS, values }, dashboard);
}
