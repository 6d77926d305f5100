export {
  isDurable,
  LIBRARY_FILES,
  persistenceScript,
  type RuntimeSettings,
  renderSharedEnv,
  sharedScripts,
} from './files';
export { formatSize, listenDirectives, renderRedisConf } from './redis-conf';
export { fillTemplate } from './template';
