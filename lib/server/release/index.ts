export { Release } from './release';
export type { ReleaseProps } from './release-props';
