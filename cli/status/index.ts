export { look } from './look';
export { isWell } from './problems';
export type { ReleaseState } from './state';
export { overviewOf, textOf } from './text';
