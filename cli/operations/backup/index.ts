export { saveCopies } from './copies';
export { createBackup, takeBackup } from './create';
export { downloadCurrent, downloadStored, listBackups } from './download';
export { checkFileIsNew } from './dump';
export { restoreRelease } from './restore';
export { isBackupName } from './store';
