export * from './files';
export { checkKeptConfigMaps } from './hashed-config-maps';
export * from './scope';
