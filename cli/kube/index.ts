export * from './helm';
export * from './kubectl';
export * from './kubectl-error';
export * from './manifest';
export * from './objects';
export { isAllowed } from './permissions';
export * from './pods';
export * from './secrets';
export * from './write';
