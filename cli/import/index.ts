export { CHARTS } from './charts';
export { listLiteralSecrets } from './credentials';
export { type ImportedRelease, type ImportOptions, importRelease } from './import';
export { formatReport, needsDecision } from './report';
export { type HelmRelease, readFiles } from './source';
export type { Tree } from './tree';
export { formatTypescript } from './typescript';
