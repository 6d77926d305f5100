import type { ApiObjectProps } from 'cdk8s';
import type { ServiceSettings } from '../network';
import type { Release } from '../server';
import { type AlertRules, alertsObject } from './alerts';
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

/**
 * Builds the metrics Service, and the objects for `metrics.serviceMonitor`, `metrics.alerts` and
 * `metrics.dashboard`.
 *
 * @param serviceSettings for the metrics Service; if undefined, only the dashboard is returned
 * @param rules the topology's alerts
 * @param model the topology's dashboard
 * @throws if one of those three props is invalid
 */
export function monitoringManifests(
  release: Release,
  metrics: MetricsSettings,
  serviceSettings: ServiceSettings | undefined,
  rules: AlertRules,
  model: DashboardModel,
): MonitoringManifests {
  // Building an object also validates its props, so all three are built even if they are left out
  // below. A mistake then shows at once, and not only when a migration ends.
  const monitor =
    metrics.serviceMonitor && serviceMonitor(release, metrics.serviceMonitor, metrics);
  const alerts = metrics.alerts && alertsObject(release, metrics.alerts, rules);
  const dashboard = metrics.dashboard && dashboardConfigMap(release, metrics.dashboard, model);
  if (!metrics.enabled || serviceSettings === undefined) return { dashboard };
  return {
    service: metricsService(
      release,
      release.metadata(release.metricsServiceName),
      release.selectorLabels,
      metrics.exporters,
      metrics.usesHttps,
      { ...serviceSettings, annotations: metrics.serviceAnnotations },
    ),
    serviceMonitor: monitor,
    alerts,
    dashboard,
  };
}
