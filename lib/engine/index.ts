export { defaultEngine, engineWarning, upgradeOf } from './advice';
export { Engine, EngineFamily, type EngineProps } from './engine';
export { maintainedVersion } from './maintained-version';
export { moduleFiles, RedisModule } from './modules';
