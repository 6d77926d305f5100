// Replaces the data of a running release. A helper pod loads the backup, and the topology brings
// the data from there to the members. No pod restarts, and no field of a manifest changes, so a
// GitOps tool has nothing to revert.

import { accessSync, constants } from 'node:fs';
import { dirname } from 'node:path';
import { cliCommand } from '../../command';
import { CommandError } from '../../errors';
import { checkProbed, type InstalledRelease, pollHealth, type ReleaseStatus } from '../../release';
import type { Session } from '../../session';
import type { Progress, Terminal } from '../../terminal';
import { type RestorePlan, type RestoreScope, selectShard, selectTopology } from '../../topology';
import { checkNew, saveData, timestamp } from './dump';
import { Helpers } from './helper';
import {
  aofBaseError,
  openLocalBackup,
  openStoredBackup,
  type ReadableBackup,
} from './readable-backup';
import { describeRestoreCost } from './restore-cost';
import { whileSuspended } from './schedule';
import { testLoad } from './test-load';

/** How long to wait for the members to be in sync. */
const SETTLE_SECONDS = 60;
/** The argument that, in place of a backup, gives up data that is lost. */
const EMPTY = 'empty';

export interface RestoreOptions {
  /** The new file for the data that it replaces. */
  readonly saveTo?: string;
  /** The option --shard: numbers, with commas. */
  readonly shards?: string;
  /** The release whose store has the backup, if it is another one. */
  readonly from?: InstalledRelease;
}

export interface RestoreResult {
  readonly backup?: string;
  readonly keys: number;
  /** The file with the data that was replaced. Undefined if there was none. */
  readonly saved?: string;
  readonly dryRun: boolean;
}

/** A restore whose arguments have been checked. */
interface Request extends Pick<RestoreOptions, 'shards'> {
  readonly release: InstalledRelease;
  readonly scope: RestoreScope;
  readonly saveTo: string;
  readonly initialStatus: ReleaseStatus;
  readonly session: Session;
}

/** @param wanted a stored backup, a local file, or `empty` */
export async function restoreRelease(
  release: InstalledRelease,
  wanted: string,
  options: RestoreOptions,
  session: Session,
): Promise<RestoreResult> {
  const { shards, from } = options;
  const { backupExtension } = selectTopology(release.descriptor);
  const saveTo =
    options.saveTo ?? `${release.name}-before-restore-${timestamp()}.${backupExtension}`;
  checkNew(saveTo);
  accessSync(dirname(saveTo), constants.W_OK);
  const scope = shards
    ?.split(',')
    .map((shard) => selectShard(release, shard)?.statefulSet.metadata.name)
    .filter((group) => group !== undefined);
  const localBackup = wanted === EMPTY ? undefined : await openLocalBackup(wanted);
  const isStored = wanted !== EMPTY && localBackup === undefined;
  if (from && !isStored)
    throw new CommandError(`${wanted} is not a stored backup of ${from.name}; omit --from`);

  const initialStatus = await waitUntilRestorable(release, scope, session.terminal);
  const request = { release, scope, shards, saveTo, initialStatus, session };
  return Helpers.during(release, (helpers) => {
    if (!isStored) return restore(request, localBackup, helpers);
    return Helpers.during(from ?? release, async (storeHelpers) => {
      const storedBackup = await openStoredBackup(wanted, storeHelpers, session);
      return restore(request, storedBackup, helpers);
    });
  });
}

/** @param backup undefined to give up data that is lost */
async function restore(
  request: Request,
  backup: ReadableBackup | undefined,
  helpers: Helpers,
): Promise<RestoreResult> {
  const { release, scope, saveTo, initialStatus, session } = request;
  const { terminal } = session;
  if (backup?.isAofBase) throw aofBaseError(backup.name);
  const topology = selectTopology(release.descriptor);
  const testedPlan = topology.planRestore(release, initialStatus, scope, backup);
  const title = backup ? 'Test-loading the backup' : 'Starting a helper pod';
  const { helper, keys } = await terminal.step(title, (progress) =>
    testLoad(backup, testedPlan, helpers, progress),
  );

  // Both the test load and the question can take a while, so the plan is made again after each.
  const afterLoad = await planAgain(request, backup, testedPlan);
  const saved = testedPlan.sources.length > 0 ? saveTo : undefined;
  const result = { backup: backup?.name, keys, saved, dryRun: session.dryRun };
  terminal.info(describeRestoreCost(afterLoad.plan, backup, keys, saved));
  const action = `Replace ${testedPlan.subject}`;
  if (!(await session.confirm(action, { ...release, typed: release.name }))) return result;
  const { status, plan } = session.yes ? afterLoad : await planAgain(request, backup, testedPlan);

  const save = async (progress: Progress) => {
    if (saved) await saveData(release, plan.sources, saved, progress);
    // From here on, the helper must outlive an interrupted command. Without it, a master that has
    // begun to sync from it would stay a replica until a timeout.
    helper.detach();
  };
  await whileSuspended(release, status, () =>
    plan.replace({ helper, save, savedTo: saved }, terminal),
  );
  printNextSteps(request, status, saved);
  return result;
}

/** @throws CommandError if the test load no longer fits the release */
async function planAgain(
  { release, scope, session }: Request,
  backup: ReadableBackup | undefined,
  testedPlan: RestorePlan,
): Promise<{ status: ReleaseStatus; plan: RestorePlan }> {
  const status = await waitUntilRestorable(release, scope, session.terminal);
  const plan = selectTopology(release.descriptor).planRestore(release, status, scope, backup);
  if (plan.layout !== testedPlan.layout || plan.sources.length !== testedPlan.sources.length)
    throw new CommandError('nothing was changed: keys have moved meanwhile; try again');
  return { status, plan };
}

function printNextSteps(request: Request, status: ReleaseStatus, saved: string | undefined): void {
  const { release, shards, session } = request;
  if (saved) {
    const flags = shards ? [`--shard=${shards}`] : [];
    const undo = cliCommand(release.namespace, 'restore', saved, release.name, ...flags);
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
 * Waits until the release is healthy, as after an interrupted restore.
 *
 * @throws CommandError if a member is missing: it might be promoted, with the old data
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
  const hasTimedOut = status.readErrors.some(({ failure }) => failure === 'timeout');
  if (!hasTimedOut) checkProbed(status);
  const unhealthy = topology.findRestoreObstacle(status, scope);
  const down = status.members.find(({ state }) => state !== 'running');
  if (down) throw missingMemberError(`${down.name} is unavailable (${down.pod})`);
  // The helper has the new pod template, so its test load proves nothing for an older master. A
  // master that fails to load the data is left empty.
  if (status.update)
    throw new CommandError('an update is under way; finish it or roll it back before a restore');
  return { ...status, unhealthy };
}
