export { CHARTS } from './charts';
export { listLiteralSecrets } from './credentials';
export type { Entry } from './entry';
export { type ImportedRelease, type ImportOptions, importRelease } from './import';
export { formatKey, formatReport, needsDecision } from './report';
export { identifyChart, splitChartName } from './selection';
export { type HelmRelease, readFiles } from './source';
export { type Tree, valueAt } from './tree';
export { formatTypescript } from './typescript';
