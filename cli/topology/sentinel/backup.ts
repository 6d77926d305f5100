// Backup and restore for a `Redis`, with Sentinel or as one server.

import { EventEmitter, once } from 'node:events';
import { SCRIPTS } from '../../../tables/cli-scripts';
import { guide } from '../../command-lines';
import { CommandError } from '../../errors';
import {
  checkProbed,
  type InstalledRelease,
  parseFields,
  shellCommand,
  waitForMembers,
} from '../../release';
import type { Steps } from '../../terminal';
import type {
  BackupFile,
  BackupSource,
  Replacement,
  RestorePlan,
  RestoreScope,
} from '../backup-types';
import { rejectWhenEnded, startHeartbeat } from '../heartbeat';
import type { SentinelMember } from './observed';
import { readStatus, runningMaster, type SentinelStatus } from './status';

/**
 * The command that runs scripts which are not mounted in the pods, so it includes their text. The
 * same goes for group.sh, which a single server does not carry.
 */
function sendScripts(scripts: string[], name: string, ...args: string[]): string[] {
  const code = [SCRIPTS['group.sh'], ...scripts].join('\n');
  return shellCommand(code, name, ...args);
}

export function dumpCommand(): string[] {
  return sendScripts([SCRIPTS['dump.sh']], 'dump.sh');
}

export function loadCommand(bytes: number): string[] {
  const scripts = [SCRIPTS['server.sh'], SCRIPTS['load.sh']];
  return sendScripts(scripts, 'load.sh', String(bytes));
}

/** @param source the address of the helper pod, which the master syncs from */
export function replaceCommand(source: string): string[] {
  return sendScripts([SCRIPTS['restore-mark.sh'], SCRIPTS['replace.sh']], 'replace.sh', source);
}

/** Prefers the replica with the least lag, which spares the master a fork. */
export function backupSources(status: SentinelStatus): BackupSource[] {
  const replicas = listSyncedReplicas(status).sort((a, b) => (a.lag ?? 0) - (b.lag ?? 0));
  const source = replicas.at(0) ?? runningMaster(status);
  if (source !== undefined) return [{ pod: source.name, command: dumpCommand() }];
  checkProbed(status);
  throw new CommandError('no member is the master or in sync with it; run status to see why');
}

/** The replicas that are connected to the release's master, or to its external source. */
function listSyncedReplicas(status: SentinelStatus): SentinelMember[] {
  const connected = status.members.filter((member) => member.connected);
  if (status.replicatesFrom) return connected;
  if (runningMaster(status) === undefined) return [];
  // The master reports a lag only for its own replicas.
  return connected.filter(({ lag }) => lag !== undefined);
}

export function findOfflineMember({ isOneServer, members, volumeSize }: SentinelStatus) {
  if (!isOneServer || members.length > 1 || volumeSize === undefined) return undefined;
  return members.find(({ startup }) => startup !== undefined);
}

export function findRestoreObstacle({
  name,
  replicatesFrom,
  unhealthy,
}: SentinelStatus): string | undefined {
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
  _scope: RestoreScope,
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
  const common = {
    subject: `all data of ${release.name}`,
    masters: status.members.filter(({ role }) => role === 'master'),
    blockedOperations: 'Writes',
    loadCommand: loadCommand(backup.bytes),
  };
  const offline = findOfflineMember(status);
  if (offline) {
    const [claim] = release.groups[0].statefulSet.spec.volumeClaimTemplates ?? [];
    if (claim.spec?.accessModes?.includes('ReadWriteOncePod'))
      throw new CommandError(
        'no second pod can mount a ReadWriteOncePod volume. Repair or replace it first: ' +
          guide('troubleshooting/storage-failures'),
      );
    return {
      ...common,
      sources: [],
      notes: [`${offline.name} can't start. Its files are kept in /data/before-restore-TIME.`],
      server: { connectsToMembers: false, volumeOf: offline },
      replace: (replacement, steps) => replaceFiles(release, replacement, steps),
    };
  }
  return {
    ...common,
    sources: backupSources(status),
    notes: [],
    server: { connectsToMembers: false },
    replace: (replacement, steps) => replaceData(release, status, replacement, steps),
  };
}

/** The helper puts the backup on the volume of the only server, and a new pod loads it. */
async function replaceFiles(
  release: InstalledRelease,
  { helper }: Replacement,
  steps: Steps,
): Promise<void> {
  const { kubectl, pods } = release;
  await steps.step('Replacing the files', async () => {
    const states = new EventEmitter();
    const scriptEnded = kubectl.exec(helper.pod, shellCommand(SCRIPTS['replace-files.sh']), {
      container: 'helper',
      seconds: Infinity,
      onLine: (line) => states.emit(parseFields(line).state ?? ''),
    });
    await Promise.race([once(states, 'copied'), scriptEnded]);
    // This frees the volume's lock, and ends the back-off of a crash loop.
    await kubectl.delete([`pod/${pods[0]}`]);
    await scriptEnded;
  });
  const { unhealthy } = await waitForMembers(() => readStatus(release), steps);
  if (unhealthy) throw new CommandError(`the backup is restored, but ${unhealthy}; see status`);
}

/** Stops writes and saves the current data, and only then has the master sync from the helper. */
async function replaceData(
  { kubectl }: InstalledRelease,
  { master }: SentinelStatus,
  { helper, save, savedTo }: Replacement,
  steps: Steps,
): Promise<void> {
  const heartbeat = startHeartbeat();
  const { input } = heartbeat;
  // The script prints state=frozen when writes have stopped, and state=replaced after the sync.
  const states = new EventEmitter();
  const frozen = once(states, 'frozen');
  const replaced = once(states, 'replaced');
  const scriptEnded = kubectl.exec(String(master), replaceCommand(helper.address), {
    input,
    seconds: Infinity,
    onLine: (line) => states.emit(parseFields(line).state ?? ''),
  });
  const connectionLost = rejectWhenEnded(scriptEnded, 'the connection was lost');

  // What a failure means changes with each step.
  const saved = `The previous data is in ${savedTo}`;
  let describeFailure = (reason: string) => `nothing was changed: ${reason}`;
  try {
    await steps.step(
      'Stopping writes and saving the current data',
      async (progress) => {
        await Promise.race([frozen, connectionLost]);
        await save(progress);
      },
      'Interrupted. Nothing was changed, and writes have resumed.',
    );
    describeFailure = (reason) => `the restore did not finish (${reason}); run it again. ${saved}`;
    input.write('r'); // tells the script to replace the data
    heartbeat.stop();
    await steps.step(
      'Replacing the data',
      () => Promise.race([replaced, connectionLost]),
      `Interrupted, but ${master} finishes the restore by itself, and then accepts writes ` +
        `again.\n${saved}.`,
    );
    describeFailure = (reason) => `the backup is restored, but ${reason}; see status. ${saved}`;
    await steps.step(
      'Waiting for all members to sync',
      () => scriptEnded,
      `Interrupted, but the backup is restored, and the replicas sync by themselves.\n${saved}.`,
    );
  } catch (error) {
    throw error instanceof CommandError ? new CommandError(describeFailure(error.message)) : error;
  } finally {
    heartbeat.stop();
    input.end();
  }
}
