export { SentinelAccess } from './access';
export { Connection } from './connection';
export * from './iconnection';
