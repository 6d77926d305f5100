export { defaultEngine, engineWarning, suggestUpgrade } from './advice';
export { closestLines } from './capabilities';
export { Engine, EngineFamily, type EngineProps } from './engine';
export { checkKnown, type Server, warnUnverified } from './known-names';
export { moduleFiles, RedisModule } from './modules';
export { newestVersion } from './newest-version';
