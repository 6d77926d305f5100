// What the CLI needs beyond the public API. The package does not export this module.
export {
  checkType,
  closestMatch,
  DESCRIPTOR_ANNOTATION,
  DESCRIPTOR_VERSION,
  type Descriptor,
  findRefusal,
  namespaceName,
  type Refusal,
  refusalParts,
  refuse,
  textFile,
} from './core';
export { runbookUrl } from './metrics';
export { ORIGINATES_TLS_ANNOTATION } from './sentinel/proxy';
export {
  engineWarning,
  globCovers,
  maintainedVersion,
  newestVersion,
  RELEASE_LABEL,
  RESERVED_VOLUMES,
  TOPOLOGY_LABEL,
} from './server';
