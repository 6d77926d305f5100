export { resolveCopy } from './copy';
export * from './job-props';
export { checkRestoredDataSurvives, resolveRestore } from './restore';
export { resolveVerification } from './verification';
