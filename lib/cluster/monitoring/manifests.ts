import {
  exporterAlert,
  type MetricsSettings,
  type MonitoringManifests,
  monitoringManifests,
  type ServerAlertSettings,
  serverAlerts,
} from '../../metrics';
import type { ServiceSettings } from '../../network';
import type { ClusterRelease } from '../release';
import { shardAlerts, slotAlerts } from './alerts';
import dashboard from './dashboard.json'; // by tools/monitoring/dashboard.ts

/**
 * Resolves `metrics.serviceMonitor`, `metrics.alerts` and `metrics.dashboard`.
 *
 * @throws if one of their props is invalid
 */
export function resolveMonitoring(
  release: ClusterRelease,
  metrics: MetricsSettings,
  service: ServiceSettings,
  servers: ServerAlertSettings,
): MonitoringManifests {
  const alerts = {
    slots: slotAlerts(release, metrics.scrapeSeconds),
    shards: shardAlerts(release),
    servers: serverAlerts(release, metrics.scrapeSeconds, servers),
    reach: [exporterAlert(release)],
  };
  return monitoringManifests(release, metrics, service, alerts, dashboard);
}
