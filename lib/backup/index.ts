export { resolveBackup } from './backup';
export { type JobManifests, type JobSettings, jobManifests, RETRY_UNLESS_FATAL } from './job';
export * from './job-props';
export { RedisJob } from './redis-job';
export { type RestoreSettings, resolveRestoreJob } from './restore';
export { BackupStore, type INamedClaim, type S3Props } from './store';
export type { Dataset } from './store-job';
