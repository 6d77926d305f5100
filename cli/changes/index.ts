// Plans a change to a release: what it does, whether it is possible, and which steps it needs.

export * from './availability';
export * from './capacity';
export { type Client, findReconnected, findUnfinished } from './client-steps';
export * from './commands';
export * from './crds';
export * from './dry-run';
export { checkKeptClaims, describeKeptClaims, listKeptClaims } from './existing-claims';
export * from './group';
export * from './peers';
export * from './plan';
export { isBusKey, listGeneratedKeys } from './predicates';
export * from './preview';
export * from './running';
export * from './schedule';
export * from './steps';
export type { Subject } from './subject';
export * from './surroundings';
export * from './table';
export * from './takeover';
export * from './verdict';
export { HOLD_ANNOTATION, MOVE_ANNOTATION } from './volume-moves';
export * from './workloads';
