export { look } from './look';
export { isWell } from './problems';
export type { MemberState, ReleaseState } from './state';
export { overviewOf, textOf } from './text';
