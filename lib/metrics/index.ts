export { AlertFormat, type AlertSettings, type AlertsProps, runbookOf } from './alerts';
export type { DashboardProps } from './dashboard';
export { resolveExporters } from './exporter';
export { type MonitoringManifests, resolveMonitoring } from './manifests';
export { type MetricsSettings, resolveMetrics } from './metrics';
export type { MetricsProps } from './metrics-props';
export { metricsSpec, REDIS_ENDPOINT } from './metrics-service';
export type { MonitoringObjectProps } from './monitoring-object';
export type { RelabelingProps, ServiceMonitorProps } from './service-monitor';
