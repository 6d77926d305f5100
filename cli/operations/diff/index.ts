export * from './compare';
export * from './script';
export * from './text';
