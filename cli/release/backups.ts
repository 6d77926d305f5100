/**
 * On the CronJob: the file of the last backup before a restore, which no longer describes the data.
 */
export const RESTORED_ANNOTATION = 'cdk8s-redis-ha/restored-after';

/** See lib/backup/store.sh. */
const NAME = /^(.+)\.((\d{4}-\d\d-\d\dT\d\d)-(\d\d)-(\d\dZ))\.(\d+)-keys(\.suspect)?\.(rdb|tar)$/;

/** What a backup's file name says. Undefined for a file that no release created. */
export function parseBackupName(file: string) {
  const [, series, id, hour, minute, second, keys, suspect] = NAME.exec(file) ?? [];
  if (id === undefined) return undefined;
  return {
    series,
    id,
    time: `${hour}:${minute}:${second}`,
    keys: Number(keys),
    suspect: !!suspect,
  };
}
