// Replaces the data of a running release. A helper pod loads the backup, and the data is copied
// from there to the members, in a way that depends on the topology. No pod restarts, and no field
// of a manifest changes, so a GitOps tool has nothing to revert.

import { accessSync, constants } from 'node:fs';
import { dirname } from 'node:path';
import { cliCommand } from '../../command-lines';
import { CommandError } from '../../errors';
import {
  checkProbed,
  type InstalledRelease,
  pollHealth,
  type ReleaseStatus,
  waitUntilAvailable,
} from '../../release';
import type { Session } from '../../session';
import type { Progress, Terminal } from '../../terminal';
import { type RestorePlan, type RestoreScope, selectShard, selectTopology } from '../../topology';
import { checkFileIsNew, saveData, timestamp } from './dump';
import { Helpers } from './helper';
import {
  aofBaseError,
  openLocalBackup,
  openStoredBackup,
  type ReadableBackup,
} from './readable-backup';
import { describeRestoreCost } from './restore-cost';
import { withBackupsSuspended } from './schedule';
import { testLoad } from './test-load';

/** How long to wait for the members to be in sync. */
const SETTLE_SECONDS = 60;
/** Given instead of a backup's name, it brings back a lost shard without its keys. */
const EMPTY = 'empty';
/** By chance alone, no shard gets none of the keys while another gets this many. */
const MANY_KEYS = 100;
const ALLOW_EMPTY_SHARDS = '--allow-empty-shards';

export interface RestoreOptions {
  /** The new file in which the current data is saved before it is replaced. */
  readonly saveTo?: string;
  /** The value of --shard, such as `1,2`. */
  readonly shards?: string;
  /** The release whose store has the backup, if it is another one. */
  readonly from?: InstalledRelease;
  readonly allowEmptyShards?: boolean;
}

export interface RestoreResult {
  readonly backup?: string;
  readonly keys: number;
  /** The file with the data that was replaced. Undefined if there was none. */
  readonly saved?: string;
  readonly dryRun: boolean;
}

/** A restore whose arguments have been checked. */
interface RestoreRequest extends Pick<RestoreOptions, 'shards' | 'allowEmptyShards'> {
  readonly release: InstalledRelease;
  readonly scope: RestoreScope;
  readonly saveTo: string;
  readonly initialStatus: ReleaseStatus;
  readonly session: Session;
}

/** A plan, and the status from which it was made. */
interface CurrentPlan {
  readonly status: ReleaseStatus;
  readonly plan: RestorePlan;
}

/** @param backupName a stored backup, a local file, or `empty` */
export async function restoreRelease(
  release: InstalledRelease,
  backupName: string,
  options: RestoreOptions,
  session: Session,
): Promise<RestoreResult> {
  const { shards, from, allowEmptyShards } = options;
  const { backupExtension } = selectTopology(release.descriptor);
  const saveTo =
    options.saveTo ?? `${release.name}-before-restore-${timestamp()}.${backupExtension}`;
  checkFileIsNew(saveTo);
  accessSync(dirname(saveTo), constants.W_OK);
  const scope = parseScope(release, shards);
  const localBackup = backupName === EMPTY ? undefined : await openLocalBackup(backupName);
  const isStored = backupName !== EMPTY && localBackup === undefined;
  if (from && !isStored)
    throw new CommandError(`${backupName} is not a stored backup of ${from.name}; omit --from`);

  const initialStatus = await waitUntilRestorable(release, scope, session.terminal);
  const request = { release, scope, shards, allowEmptyShards, saveTo, initialStatus, session };
  return Helpers.during(release, (helpers) => {
    if (!isStored) return restore(request, localBackup, helpers);
    // The store may belong to another release, so the helper that reads it is managed separately.
    return Helpers.during(from ?? release, async (storeHelpers) => {
      const storedBackup = await openStoredBackup(backupName, storeHelpers, session);
      return restore(request, storedBackup, helpers);
    });
  });
}

/** The names of the StatefulSets of the shards that --shard lists. Undefined without --shard. */
function parseScope(release: InstalledRelease, shards: string | undefined): RestoreScope {
  if (shards === undefined) return undefined;
  const numbers = shards.split(',');
  return numbers
    .map((shard) => selectShard(release, shard)?.statefulSet.metadata.name)
    .filter((name) => name !== undefined);
}

/** @param backup undefined for `restore empty` */
async function restore(
  request: RestoreRequest,
  backup: ReadableBackup | undefined,
  helpers: Helpers,
): Promise<RestoreResult> {
  const { release, scope, saveTo, initialStatus, session } = request;
  const { terminal } = session;
  if (backup?.isAofBase) throw aofBaseError(backup.name);
  const topology = selectTopology(release.descriptor);
  const testedPlan = topology.planRestore(release, initialStatus, scope, backup);
  const title = backup ? 'Test-loading the backup' : 'Starting a helper pod';
  const loaded = await terminal.step(title, (progress) =>
    testLoad(backup, testedPlan, helpers, progress),
  );
  const { helper, keys, masterKeys } = loaded;

  // The release can change during the test load and while the user is asked to confirm, so the plan
  // is made again after each of them.
  const afterLoad = await planAgain(request, backup, testedPlan);
  const hasDataToSave = testedPlan.sources.length > 0;
  const savedTo = hasDataToSave ? saveTo : undefined;
  const result = { backup: backup?.name, keys, saved: savedTo, dryRun: session.dryRun };
  terminal.info(describeRestoreCost(afterLoad.plan, backup, loaded, savedTo));
  if (backup && !request.allowEmptyShards && hasEmptyShard(masterKeys, afterLoad)) {
    const { group } = testedPlan.masters[masterKeys.indexOf(0)];
    const scopeHint = scope ? '' : ' To restore only some shards, add --shard.';
    throw new CommandError(
      `nothing was changed: ${backup.name} leaves ${group} empty beside full shards, as if it ` +
        `lacked a file.${scopeHint} If your keys really share few hash tags, add ${ALLOW_EMPTY_SHARDS}`,
    );
  }
  const action = `Replace ${testedPlan.subject}`;
  const confirmation = { namespace: release.namespace, nameToType: release.name };
  if (!(await session.confirm(action, confirmation))) return result;
  const { status, plan } = session.yes ? afterLoad : await planAgain(request, backup, testedPlan);

  const save = async (progress: Progress) => {
    if (savedTo) await saveData(release, plan.sources, savedTo, progress);
    // Next, a master may copy the data by becoming the helper's replica for a moment. If an
    // interrupted command deleted the helper then, the master would stay a replica until a timeout.
    helper.detach();
  };
  await withBackupsSuspended(release, status, () =>
    plan.replace({ helper, save, savedTo }, terminal),
  );
  printNextSteps(request, status, plan, savedTo);
  await terminal.step('Waiting for the pods', async () => {
    // A member that has loaded data for long is unready until its next probe.
    await pollHealth(SETTLE_SECONDS, () => topology.readStatus(release));
    await waitUntilAvailable(release.kubectl, release.name);
  });
  return result;
}

/**
 * Whether one of the plan's masters would be empty beside a full shard, be that restored or not.
 *
 * @param masterKeys the keys that each of those masters gets
 */
function hasEmptyShard(masterKeys: readonly number[], { status, plan }: CurrentPlan): boolean {
  const restoredGroups = plan.masters.map(({ group }) => group);
  const untouched = status.members.filter(({ group }) => !restoredGroups.includes(group));
  const allKeys = [...masterKeys, ...untouched.map(({ keys = 0 }) => keys)];
  return masterKeys.includes(0) && allKeys.some((keys) => keys >= MANY_KEYS);
}

/**
 * Plans the restore from the release's current status.
 *
 * @throws CommandError if the keys are no longer distributed as they were for the test load
 */
async function planAgain(
  { release, scope, session }: RestoreRequest,
  backup: ReadableBackup | undefined,
  testedPlan: RestorePlan,
): Promise<CurrentPlan> {
  const status = await waitUntilRestorable(release, scope, session.terminal);
  const plan = selectTopology(release.descriptor).planRestore(release, status, scope, backup);
  if (plan.layout !== testedPlan.layout || plan.sources.length !== testedPlan.sources.length)
    throw new CommandError(
      'nothing was changed: keys have moved, or a server has started or stopped; try again',
    );
  return { status, plan };
}

function printNextSteps(
  request: RestoreRequest,
  status: ReleaseStatus,
  plan: RestorePlan,
  savedTo: string | undefined,
): void {
  const { release, shards, session } = request;
  if (savedTo) {
    const flags = shards ? [`--shard=${shards}`] : [];
    const savedKeys = plan.masters.map(({ keys = 0 }) => keys);
    if (hasEmptyShard(savedKeys, { status, plan })) flags.push(ALLOW_EMPTY_SHARDS);
    const undo = cliCommand(release.namespace, 'restore', savedTo, release.name, ...flags);
    session.terminal.info(`To undo this restore: \`${undo}\``);
  }
  if (status.backups) {
    const backUp = cliCommand(release.namespace, 'backup', 'create', release.name);
    session.terminal.info(`Once you have checked the data, back it up: \`${backUp}\``);
  }
}

const missingMemberError = (reason: string) =>
  new CommandError(`a restore needs every member, and ${reason}`);

/**
 * Waits until the release is healthy, which can take a moment after an interrupted restore.
 *
 * @throws CommandError if a member is missing, because it could later become the master and bring
 *   back the old data
 */
async function waitUntilRestorable(
  release: InstalledRelease,
  scope: RestoreScope,
  terminal: Terminal,
): Promise<ReleaseStatus> {
  const read = () => readRestoreStatus(release, scope);
  let status = await read();
  if (status.unhealthy) {
    terminal.info('Waiting for all members to be in sync...');
    status = await pollHealth(SETTLE_SECONDS, read);
  }
  if (status.unhealthy) throw missingMemberError(`${status.unhealthy}; run status to see why`);
  return status;
}

/**
 * The status, in which `unhealthy` says why a restore must wait.
 *
 * @throws CommandError if waiting would not help
 */
async function readRestoreStatus(
  release: InstalledRelease,
  scope: RestoreScope,
): Promise<ReleaseStatus> {
  const topology = selectTopology(release.descriptor);
  const status = await topology.readStatus(release);
  if (topology.findOfflineMember?.(status)) return { ...status, unhealthy: undefined };
  const hasTimedOut = status.readErrors.some(({ failure }) => failure === 'timeout');
  // Members that time out may only be busy, so that is a reason to wait rather than to fail.
  if (!hasTimedOut) checkProbed(status);
  const unhealthy = topology.findRestoreObstacle(status, scope);
  const down = status.members.find(({ state }) => state !== 'running');
  if (down) throw missingMemberError(`${down.name} is unavailable (${down.pod})`);
  // During an update, the helper gets the new pod template while a master may still have the old
  // one. The test load could then pass although that master fails to load, and is left empty.
  if (status.update)
    throw new CommandError('an update is under way; finish it or roll it back before a restore');
  return { ...status, unhealthy };
}
