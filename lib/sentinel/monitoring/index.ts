export { resolveMonitoring } from './manifests';
export { resolveMetrics } from './metrics';
export type { MetricsProps } from './metrics-props';
