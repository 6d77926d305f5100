import {
  type Alert,
  exporterAlert,
  type MetricsSettings,
  type MonitoringManifests,
  monitoringManifests,
  type ServerAlertSettings,
  serverAlerts,
} from '../../metrics';
import type { ServiceSettings } from '../../network';
import type { SentinelRelease } from '../release';
import dashboard from './dashboard.json'; // by tools/monitoring/dashboard.ts
import { failoverAlerts, proxyAlert } from './failover-alerts';
import { replicationAlerts } from './replication-alerts';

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
  const { scrapeSeconds } = metrics;
  const hasMaster = release.replicatesFrom !== 'standby';
  const applies = ({ name }: Alert) => hasMaster || name !== 'RedisNoMaster';
  const alerts = {
    failover: failoverAlerts(release, scrapeSeconds).filter(applies),
    replication: replicationAlerts(release, scrapeSeconds),
    servers: serverAlerts(release, scrapeSeconds, servers),
    reach: [
      ...(release.hasProxy && hasMaster ? [proxyAlert(release, scrapeSeconds)] : []),
      exporterAlert(release),
    ],
  };
  return monitoringManifests(release, metrics, service, alerts, dashboard);
}
