export * from './configuration';
export * from './engine';
export * from './pods';
export * from './release';
export * from './scripts';
export * from './security';
