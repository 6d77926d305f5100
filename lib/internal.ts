// What the CLI needs beyond the public API. The package does not export this module.
export { refuseUnsupported } from './cluster';
export {
  checkType,
  checkValue,
  closestMatch,
  DESCRIPTOR_ANNOTATION,
  DESCRIPTOR_VERSION,
  type Descriptor,
  describeUnknownField,
  ENDPOINT_LABEL,
  findRefusal,
  formatBytes,
  IMAGES,
  MEBIBYTE,
  mayShareNamespace,
  parseBytes,
  QUIET_CONTEXT,
  RELEASE_LABEL,
  type Refusal,
  refusalParts,
  refuse,
  textFile,
} from './core';
export { ORIGINATES_TLS_ANNOTATION, resolveFailover } from './sentinel';
export {
  type Buffers,
  type DataFiles,
  engineWarning,
  getsCompactPlan,
  globCovers,
  memoryNeeded,
  memoryPlan,
  newestVersion,
  POD_SPEC_FIELDS,
  planSizes,
  smallestMaxmemory,
  volumeNeeded,
} from './server';
