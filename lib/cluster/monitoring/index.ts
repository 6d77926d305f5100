export { resolveMonitoring } from './manifests';
