export { CHARTS } from './charts';
export { releaseFile } from './file';
export { type ImportedRelease, type ImportOptions, importValues, type ValuesFile } from './import';
export { reportOf } from './report';
export { printable } from './terminal';
export { typescriptApp, typescriptOfReleases } from './typescript';
