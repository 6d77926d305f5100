// What the CLI needs beyond the public API. The package does not export this module.
export { checkType, meant } from './checks';
export { engineWarning, maintainedVersion, newestVersion } from './engine';
export { textFile } from './files';
export { namespaceName } from './kubernetes';
export { runbookOf } from './metrics';
export { selects } from './network';
export { RESERVED_VOLUMES } from './pods';
export { type Refusal, refusalOf, refusalParts, refuse } from './refusal';
export { RELEASE_LABEL } from './release';
export { globCovers } from './security';
