export { resolveBackup } from './backup';
export { Backup, RedisJob, Restore } from './constructs';
export { resolveCopy } from './copy';
export { JOB_COMPONENTS, type JobManifests } from './job';
export type {
  BackupProps,
  CopyProps,
  RedisJobProps,
  RestoreProps,
  ScratchVolumeProps,
  StoreClientProps,
  VerificationProps,
} from './job-props';
export { type RestoreSettings, resolveRestore } from './restore';
export { BackupStore, type INamedClaim, type S3Props } from './store';
export { resolveVerification } from './verification';
