export { createBackup, findBlockedJobs, takeBackup } from './create';
export { downloadCurrent, downloadStored, listBackups } from './download';
export { checkNew } from './dump';
export { restoreRelease } from './restore';
export { isBackupName } from './store';
