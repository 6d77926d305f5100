import { allContainers, type CronJob, findPodSpec } from '../kube';

/** Whether the release has the setting `backup.acceptFewerKeys`. */
export function acceptsFewerKeys(cronJob: CronJob): boolean {
  const variables = allContainers(findPodSpec(cronJob)).flatMap(({ env = [] }) => env);
  return variables.some(({ name, value }) => name === 'ACCEPT_FEWER_KEYS' && value === 'yes');
}

/**
 * `restore` puts this annotation on the backup CronJob. Its value is the file of the last backup
 * before the restore. `status` then does not report lost keys by comparing with that backup.
 */
export const RESTORED_ANNOTATION = 'cdk8s-redis-ha/restored-after';

/**
 * SERIES.TIME.COUNT-keys[.suspect].EXTENSION, as lib/backup/store.sh names a backup. For example
 * `shop.redis.3f9a1c2e.2026-12-24T02-00-10Z.4001-keys.rdb`.
 */
const FILE_NAME = /^(.+)\.(\d{4}-\d\d-\d\dT\d\d-\d\d-\d\dZ)\.(\d+)-keys(\.suspect)?\.(?:rdb|tar)$/;

export interface BackupName {
  /** The prefix that all backups of one release on one cluster share. */
  readonly series: string;
  /** The name that users see: `2026-12-24T02-00-10Z`. */
  readonly id: string;
  /** In ISO 8601. */
  readonly time: string;
  readonly keys: number;
  /** Whether it has less than half the keys of the last good backup. */
  readonly suspect: boolean;
}

/** What a backup's file name says. Undefined for a file that no release created. */
export function parseBackupName(file: string): BackupName | undefined {
  const match = FILE_NAME.exec(file);
  if (match === null) return undefined;
  const [, series, id, keys, suspect] = match;
  const [date, clock] = id.split('T');
  return {
    series,
    id,
    time: `${date}T${clock.replaceAll('-', ':')}`,
    keys: Number(keys),
    suspect: suspect !== undefined,
  };
}
