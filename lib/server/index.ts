export type { CommonRedisProps } from './common-props';
export * from './configuration';
export * from './engine';
export * from './pods';
export * from './release';
export * from './scripts';
export * from './security';
export * from './server';
