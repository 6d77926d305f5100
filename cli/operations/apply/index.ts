export * from './manifests';
export { canCheckHealth, waitUntilHealthy } from './members';
export * from './plan';
export { StuckError } from './rollout';
export type { Context } from './task';
