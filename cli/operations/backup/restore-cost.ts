// What the user is told before agreeing to a restore.

import { sumBy } from 'es-toolkit/math';
import type { BackupFile, RestorePlan } from '../../topology';
import { counted, duration } from '../../units';
import type { TestLoad } from './test-load';

/** A rough rate for the download, the sync and the load, which all happen while writes fail. */
const BYTES_PER_SECOND = 20e6;
/** How long a restore takes without any data. */
const OVERHEAD_SECONDS = 5;

/**
 * @param backup undefined for `restore empty`, which brings back a lost shard without its keys
 * @param savedTo the file for the current data; undefined if there is none to save
 */
export function describeRestoreCost(
  plan: RestorePlan,
  backup: BackupFile | undefined,
  { keys, masterKeys }: TestLoad,
  savedTo: string | undefined,
): string {
  const currentKeys = sumBy(plan.masters, (master) => master.keys ?? 0);
  const lines = [
    `Now:        ${plan.server.volumeOf ? 'unknown' : counted(currentKeys, 'key')}`,
    `Backup:     ${describeBackup(backup, keys)}`,
    ...(masterKeys.length > 1 ? describeShards(plan, masterKeys) : []),
    '',
  ];
  if (savedTo) {
    const downtime = duration(estimateDowntimeSeconds(plan, backup, keys));
    lines.push(
      'Every write since the backup was taken is discarded.',
      `${plan.blockedOperations} stop for about ${downtime}, or longer on a slow connection to the cluster.`,
      `The current data is saved first, to ${savedTo}. Restoring that file undoes this restore.`,
    );
  } else if (backup) {
    // There is no current data to save, as with a shard that has lost all its members.
    lines.push('Every write since the backup was taken stays lost.');
  } else {
    lines.push('Every key that it had stays lost.');
  }
  return [...lines, ...plan.notes, ''].join('\n');
}

function describeShards({ masters }: RestorePlan, masterKeys: readonly number[]): string[] {
  return masters.map(
    ({ group, keys = 0 }, index) => `  ${group}: ${keys} now, ${masterKeys[index]} afterwards`,
  );
}

function describeBackup(backup: BackupFile | undefined, keys: number): string {
  if (backup === undefined) return 'none';
  const content = `${counted(keys, 'key')} in ${backup.name}`;
  if (!backup.time) return content;
  const ageSeconds = (Date.now() - backup.time) / 1000;
  return `${content}, taken ${duration(ageSeconds)} ago`;
}

function estimateDowntimeSeconds(
  { masters, keysPerSecond = Infinity }: RestorePlan,
  backup: BackupFile | undefined,
  keys: number,
): number {
  const bytesToSave = sumBy(masters, ({ memory }) => memory?.used ?? 0);
  const bytesToLoad = backup?.bytes ?? 0;
  return OVERHEAD_SECONDS + (bytesToLoad + bytesToSave) / BYTES_PER_SECOND + keys / keysPerSecond;
}
