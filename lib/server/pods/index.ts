export {
  CONFIG_MOUNT,
  identityEnv,
  type MemberSettings,
  SCRIPTS_PATH,
  serviceAddress,
} from './containers';
export * from './disruption';
export * from './extras';
export { givenSizes } from './given-sizes';
export { checkContainerMounts, checkMounts, RESERVED_VOLUMES } from './mounts';
export * from './placement';
export * from './pod';
export { PullPolicy, type RedisPodProps } from './pod-props';
export { exporterProbes } from './probes';
export * from './resources';
export * from './security-context';
export * from './stateful-set';
export * from './storage';
