import type { ApiObjectProps } from 'cdk8s';
import type { ServiceSettings } from '../network';
import type { EncryptionSettings, Release } from '../server';
import { type AlertGroups, alertsObject } from './alerts';
import { type DashboardModel, dashboardConfigMap } from './dashboard';
import type { MetricsSettings } from './metrics';
import { metricsService } from './metrics-service';
import { serviceMonitor } from './service-monitor';

/** The manifests for Prometheus and Grafana. Those that the release does not have are undefined. */
export interface MonitoringManifests {
  readonly service?: ApiObjectProps;
  readonly serviceMonitor?: ApiObjectProps;
  readonly alerts?: ApiObjectProps;
  readonly dashboard?: ApiObjectProps;
}

/** What a topology shows of itself in Prometheus and Grafana. */
export interface MonitoringContent {
  readonly alerts: AlertGroups;
  readonly dashboard: DashboardModel;
}

/**
 * Builds the objects for `metrics.serviceMonitor`, `metrics.alerts` and `metrics.dashboard`.
 *
 * @param service the metrics Service's settings; without them, there is no scraping or alerting
 * @throws if one of their props is invalid
 */
export function monitoringManifests(
  release: Release,
  metrics: MetricsSettings,
  encryption: EncryptionSettings,
  service: ServiceSettings | undefined,
  content: MonitoringContent,
): MonitoringManifests {
  const { serviceMonitor: monitor, alerts, exporters, encrypted } = metrics;
  const scraping = {
    serviceMonitor: monitor && serviceMonitor(release, monitor, metrics, encryption),
    alerts: alerts && alertsObject(release, alerts, content.alerts),
  };
  const dashboard =
    metrics.dashboard && dashboardConfigMap(release, metrics.dashboard, content.dashboard);
  if (!metrics.enabled || service === undefined) return { dashboard };
  const metadata = release.metadata(release.metricsServiceName);
  const target = { selector: release.selectorLabels, endpoints: exporters, encrypted };
  return { service: metricsService(release, metadata, target, service), ...scraping, dashboard };
}
