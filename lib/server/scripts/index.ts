export { fillConf } from './conf';
export {
  type FixedFile,
  helperNames,
  isDurable,
  LIBRARY_FILES,
  type RuntimeSettings,
  readFiles,
  renderSharedEnv,
  SHARED_SCRIPTS,
} from './files';
export { formatSize, listenDirectives, renderRedisConf } from './redis-conf';
