export { REDIS_PORT, Release } from './release';
export type { ReleaseProps } from './release-props';
