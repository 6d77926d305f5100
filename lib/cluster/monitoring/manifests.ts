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
    servers: serverAlerts(release, metrics.scrapeSeconds, servers),
    reach: [exporterAlert(release)],
  };
  return monitoringManifests(release, metrics, service, alerts, { templating: { list: [] } });
}
