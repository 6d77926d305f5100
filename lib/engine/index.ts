export { Engine, EngineFamily, type EngineProps } from './engine';
export type { KnownVulnerability } from './facts';
export { maintainedVersion } from './maintained-version';
export { moduleFiles, RedisModule } from './modules';
export { PROPOSED } from './official-image';
