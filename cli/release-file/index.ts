export { MANIFEST_FILE, parseDocuments, RELEASE_FILE, VALUES_FILE } from './documents';
export { describeLengthLimit } from './limits';
export { inYaml } from './notation';
export { hasParameterNames, toPositional } from './parameters';
export { splitPath } from './paths';
export { expandLists, isMap, type PlainMap } from './plain';
export { catchRefusal } from './refusals';
export { type FileRelease, type Problem, readReleases, YamlFileError } from './releases';
