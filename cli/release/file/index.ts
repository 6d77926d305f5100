export { documentsOf } from './documents';
export { inYaml } from './notation';
export { stepsOf } from './positions';
export { type FileRelease, type Problem, readReleases, YamlFileError } from './releases';
export { hasParameterNames, positional, propValue } from './values';
