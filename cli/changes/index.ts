// Plans a change to a release: what it does, whether it is possible, and which steps it needs.

export * from './availability';
export * from './crds';
export * from './dry-run';
export { immutableChanges } from './immutable';
export * from './peers';
export * from './plan';
export { canGenerate, listGeneratedKeys, needsNewVolumes } from './predicates';
export * from './preview';
export * from './running';
export * from './steps';
export * from './table';
export * from './takeover';
export * from './verdict';
export * from './workloads';
