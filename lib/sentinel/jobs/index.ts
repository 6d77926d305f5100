export { findUnverifiedSourceWarnings, resolveCopy } from './copy';
export * from './job-props';
export { resolveRestore } from './restore';
export { resolveVerification } from './verification';
