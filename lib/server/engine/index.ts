export { defaultEngine, engineWarning, suggestUpgrade } from './advice';
export { closestLines } from './capabilities';
export { Engine, EngineFamily, type EngineProps } from './engine';
export { type Server, unverifiedWarning, validateName } from './known-names';
export { isModuleFile, moduleFiles, RedisModule } from './modules';
export { newestVersion } from './newest-version';
export { hasQuirk, type Quirk, VERIFIES_NAMES } from './quirks';
export { formatEngine, latestVersion } from './suggestions';
export { isOlder, parseVersion } from './versions';
