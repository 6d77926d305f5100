export { backupJob } from './backup';
export { copyJob } from './copy';
export type {
  BackupProps,
  CopyProps,
  RestoreProps,
  StoreClientProps,
  VerificationProps,
} from './job-props';
export { restoreJob } from './restore';
export { BackupStore, type INamedClaim, type S3Props } from './store';
export { type VerificationSettings, verificationJob } from './verification';
