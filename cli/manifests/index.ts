export * from './files';
export { checkKeptConfigMaps } from './hashed-config-maps';
export * from './scope';
export { findMissingConfigMap } from './hashed-config-maps';
