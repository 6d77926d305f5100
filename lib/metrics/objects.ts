import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';
import type { ServiceSettings } from '../network';
import type { Release } from '../release';
import { type AlertObjectSettings, alertsObject } from './alerts';
import { dashboardConfigMap } from './dashboard';
import type { MetricsSettings } from './metrics';
import { metricsService } from './metrics-service';
import { serviceMonitor } from './service-monitor';

/** The inputs of the objects, besides the release and the metrics. */
export interface MetricsObjectSettings extends Omit<AlertObjectSettings, 'scrapeSeconds'> {
  /** The name in the certificates of the members. */
  readonly address: string;
  readonly service: ServiceSettings;
}

/** The objects for Prometheus and Grafana. Those that are switched off are undefined. */
export interface MetricsObjects {
  readonly metricsService?: ApiObject;
  readonly serviceMonitor?: ApiObject;
  readonly alerts?: ApiObject;
  readonly dashboard?: ApiObject;
}

/** Defines the objects of the metrics directly below the construct of the release, because their ids are API. */
export function metricsObjects(
  scope: Construct,
  release: Release,
  metrics: MetricsSettings,
  inputs: MetricsObjectSettings,
): MetricsObjects {
  const { address, service, ...others } = inputs;
  const { enabled, serviceMonitor: monitor, alerts, dashboard, scrapeSeconds } = metrics;
  const { encryption } = inputs.security;
  return {
    metricsService: enabled
      ? new ApiObject(scope, 'MetricsService', metricsService(release, metrics, service))
      : undefined,
    serviceMonitor:
      monitor &&
      new ApiObject(
        scope,
        'ServiceMonitor',
        serviceMonitor(release, monitor, address, metrics, encryption),
      ),
    alerts:
      alerts &&
      new ApiObject(scope, 'Alerts', alertsObject(release, alerts, { ...others, scrapeSeconds })),
    dashboard:
      dashboard && new ApiObject(scope, 'Dashboard', dashboardConfigMap(release, dashboard)),
  };
}
