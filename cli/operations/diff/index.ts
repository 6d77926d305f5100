export * from './compare';
export * from './text';
