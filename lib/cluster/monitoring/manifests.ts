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
import type { ClusterRelease } from '../release';
import { SHARD_ALERTS, SLOT_ALERTS } from './alerts';
import dashboard from './dashboard.json'; // by tools/monitoring/dashboard.ts

const ALERTS: AlertGroup[] = [
  { name: 'slots', alerts: SLOT_ALERTS },
  { name: 'shards', alerts: SHARD_ALERTS },
  { name: 'servers', alerts: SERVER_ALERTS },
  { name: 'reach', alerts: [EXPORTER_ALERT] },
];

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
  const values = {
    ...sharedAlertValues(release, metrics.scrapeSeconds, servers),
    replicas: release.membersPerShard - 1,
    // One node timeout to notice a failure, and four until a failed election is repeated.
    'failover-seconds': Math.ceil((5 * release.nodeTimeoutMilliseconds) / 1000),
    manager: release.managerName,
    development: release.development,
  };
  return monitoringManifests(release, metrics, service, { groups: ALERTS, values }, dashboard);
}
