// What the CLI needs beyond the public API. The package does not export this module.
export { refuseUnsupported } from './cluster';
export {
  checkType,
  closestMatch,
  DESCRIPTOR_ANNOTATION,
  DESCRIPTOR_VERSION,
  type Descriptor,
  findRefusal,
  IMAGES,
  QUIET_CONTEXT,
  RELEASE_LABEL,
  type Refusal,
  refusalParts,
  refuse,
  textFile,
} from './core';
export { ORIGINATES_TLS_ANNOTATION } from './sentinel';
export {
  engineWarning,
  globCovers,
  newestVersion,
  POD_SPEC_FIELDS,
} from './server';
