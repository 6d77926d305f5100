import type { ApiObjectProps } from 'cdk8s';
import type { ServiceSettings } from '../network';
import type { Release } from '../server';
import { type AlertObjectSettings, alertsObject } from './alerts';
import { dashboardConfigMap } from './dashboard';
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
 * Resolves `metrics.serviceMonitor`, `metrics.alerts` and `metrics.dashboard`.
 *
 * @param service the metrics Service's settings; without them, there is no scraping or alerting
 * @throws if one of their props is invalid
 */
export function resolveMonitoring(
  release: Release,
  metrics: MetricsSettings,
  service: ServiceSettings | undefined,
  facts: Omit<AlertObjectSettings, 'scrapeSeconds'>,
): MonitoringManifests {
  const { serviceMonitor: monitor, alerts, scrapeSeconds } = metrics;
  const address = release.hostName(release.name);
  const scraping = {
    serviceMonitor:
      monitor && serviceMonitor(release, monitor, address, metrics, facts.security.encryption),
    alerts: alerts && alertsObject(release, alerts, { ...facts, scrapeSeconds }),
  };
  const dashboard = metrics.dashboard && dashboardConfigMap(release, metrics.dashboard);
  if (!metrics.enabled || service === undefined) return { dashboard };
  return { service: metricsService(release, metrics, service), ...scraping, dashboard };
}
