export * from './checks';
export * from './descriptor';
export * from './files';
export * from './images';
export * from './ip';
export * from './kubernetes';
export * from './refusal';
export * from './replica-group';
