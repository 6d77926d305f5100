import { EventEmitter, once } from 'node:events';
import { PassThrough } from 'node:stream';
import { textFile } from '../../../lib/internal';
import { guide } from '../../command';
import { CommandError } from '../../errors';
import { checkProbed, type InstalledRelease, parseFields, shellCommand } from '../../release';
import type { Steps } from '../../terminal';
import type { BackupFile, Replacement, RestorePlan, RestoreScope } from '../topology';
import { runningMaster, type SentinelStatus } from './status';

const HEARTBEAT_MS = 3000;

/**
 * Sentinel treats any client that syncs from its master as a replica, permanently. In a larger
 * release the snapshot comes from a replica.
 */
const FORGET_CLIENT = `forget_client() { sentinel RESET "$MASTER_NAME" > /dev/null; }
[ "$MEMBER_COUNT" != 1 ] || trap forget_client EXIT`;

// These scripts are not in the ConfigMap.
export const dumpCommand = () =>
  shellCommand(`${FORGET_CLIENT}\n${textFile('backup', 'dump.sh')}`, 'dump.sh');
export const loadCommand = (bytes: number) =>
  shellCommand(
    `${textFile('backup', 'server.sh')}\n${textFile('backup', 'load.sh')}`,
    'load.sh',
    String(bytes),
  );
export const replaceCommand = (source: string) =>
  shellCommand(textFile('sentinel/operations', 'replace.sh'), 'replace.sh', source);

/** Prefers an in-sync replica, which spares the master a fork. */
export function backupSources(status: SentinelStatus) {
  const master = runningMaster(status);
  const [source = master] = status.members
    .filter(
      ({ connected, lag }) => connected && (status.replicatesFrom || (master && lag !== undefined)),
    )
    .sort((one, other) => (one.lag ?? 0) - (other.lag ?? 0));
  if (source !== undefined) return [{ pod: source.name, command: dumpCommand() }];
  checkProbed(status);
  throw new CommandError('no member is the master or in sync with it; run status to see why');
}

export function findRestoreObstacle({ name, replicatesFrom, unhealthy }: SentinelStatus) {
  if (replicatesFrom)
    throw new CommandError(
      `${name} replicates from ${replicatesFrom.source}, which would overwrite a restore`,
    );
  return unhealthy;
}

/** A helper pod loads and serves the file, and the master briefly replicates from it. */
export function planRestore(
  release: InstalledRelease,
  status: SentinelStatus,
  _: RestoreScope,
  backup: BackupFile | undefined,
): RestorePlan {
  if (backup === undefined)
    throw new CommandError(`"empty" is for a lost shard, and ${release.name} has no shards`);
  if (backup.parts)
    throw new CommandError(
      `nothing was changed: ${backup.name} is the backup of a RedisCluster, and ${release.name} ` +
        'can load only a single RDB file. Restore it into a RedisCluster of any size, or merge ' +
        `its files: ${guide('operate-shards/go-back-to-sentinel')}`,
    );
  return {
    subject: `all data of ${release.name}`,
    masters: status.members.filter(({ role }) => role === 'master'),
    sources: backupSources(status),
    stops: 'Writes',
    notes: [],
    server: { connects: false },
    loadCommand: loadCommand(backup.bytes),
    replace: (replacement, steps) => replaceData(release, status, replacement, steps),
  };
}

/** Stops writes and saves the current data, and only then has the master sync from the source. */
async function replaceData(
  { kubectl }: InstalledRelease,
  { master }: SentinelStatus,
  { helper, save, savedTo }: Replacement,
  steps: Steps,
): Promise<void> {
  const input = new PassThrough();
  const heartbeat = setInterval(() => input.write('.'), HEARTBEAT_MS);
  const states = new EventEmitter();
  const [frozen, replaced] = [once(states, 'frozen'), once(states, 'replaced')];
  const ended = kubectl.exec(String(master), replaceCommand(helper.address), {
    input,
    seconds: Infinity,
    onLine: (line) => states.emit(parseFields(line).state ?? ''),
  });
  const lost = ended.then(() => Promise.reject(new CommandError('the connection was lost')));
  lost.catch(() => {}); // it may fail while nothing awaits it

  // What a failure means changes with each step.
  const saved = `The previous data is in ${savedTo}`;
  let explain = (reason: string) => `nothing was changed: ${reason}`;
  try {
    await steps.step(
      'Stopping writes and saving the current data',
      async (progress) => {
        await Promise.race([frozen, lost]);
        await save(progress);
      },
      'Interrupted. Nothing was changed, and writes have resumed.',
    );
    explain = (reason) => `the restore did not finish (${reason}); run it again. ${saved}`;
    input.write('r');
    clearInterval(heartbeat);
    await steps.step(
      'Replacing the data',
      () => Promise.race([replaced, lost]),
      `Interrupted, but ${master} finishes the restore by itself, and then accepts writes ` +
        `again.\n${saved}.`,
    );
    explain = (reason) => `the backup is restored, but ${reason}; see status. ${saved}`;
    await steps.step(
      'Waiting for all members to sync',
      () => ended,
      `Interrupted, but the backup is restored, and the replicas sync by themselves.\n${saved}.`,
    );
  } catch (error) {
    throw error instanceof CommandError ? new CommandError(explain(error.message)) : error;
  } finally {
    clearInterval(heartbeat);
    input.end();
  }
}
