export { parseDocuments } from './documents';
export { inYaml } from './notation';
export { hasParameterNames, toPositional } from './parameters';
export { splitPath } from './paths';
export { isMap, type PlainMap } from './plain';
export { catchRefusal } from './refusals';
export { type FileRelease, type Problem, readReleases, YamlFileError } from './releases';
