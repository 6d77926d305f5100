export * from './alerts';
export type { DashboardProps } from './dashboard';
export { type Exporter, resolveExporters } from './exporter';
export { type MonitoringManifests, monitoringManifests } from './manifests';
export { type MetricsSettings, resolveCommonMetrics } from './metrics';
export type { CommonMetricsProps } from './metrics-props';
export { metricsService } from './metrics-service';
export { type MonitoringObjectProps, REDIS_ENDPOINT } from './monitoring-object';
export { RelabelAction, type RelabelingProps, type ServiceMonitorProps } from './service-monitor';
