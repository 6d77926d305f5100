export * from './files';
export { checkKeptConfigMaps, findMissingConfigMap } from './hashed-config-maps';
export * from './scope';
