export { parseDocuments } from './documents';
export { inYaml } from './notation';
export { splitPath } from './positions';
export { type FileRelease, type Problem, readReleases, YamlFileError } from './releases';
export { hasParameterNames, positional } from './values';
