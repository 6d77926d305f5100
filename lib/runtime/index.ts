export { UNCHANGED_BY_FLUX, type VersionedConfigMap, versionedConfigMap } from './config-map';
export { LIBRARY_FILES, memberFiles, type RuntimeSettings } from './files';
