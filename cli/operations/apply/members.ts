// Queries and commands that an apply sends to the running members.

import { CommandError } from '../../errors';
import { ignoreFailure, isAllowed } from '../../kube';
import { findRelease, Member, type Problem, pollHealth, type ReleaseStatus } from '../../release';
import { EXEC_PERMISSION, readStatus, selectTopology } from '../../topology';
import type { Context } from './context';

/** How long a ready member may take to be eligible for a failover, in seconds. */
const SETTLE_SECONDS = 60;

export const readCurrentStatus = async ({ kubectl, release }: Context) =>
  readStatus(await findRelease(kubectl, release.name));

export const findLostMember = ({ members }: ReleaseStatus) =>
  members.find(({ state }) => state === 'node-lost');

export const findMaster = ({ release }: Context, status: ReleaseStatus) =>
  selectTopology(release.descriptor).electedMaster(status, release.group);

/**
 * Waits until the release is healthy, and returns its status.
 *
 * @throws CommandError if that does not happen soon
 */
export async function waitUntilHealthy(context: Context): Promise<ReleaseStatus> {
  // Waiting does not help a member whose node is lost.
  const shouldGiveUp = (status: ReleaseStatus) => findLostMember(status) !== undefined;
  const status = await pollHealth(SETTLE_SECONDS, () => readCurrentStatus(context), shouldGiveUp);
  if (status.unhealthy === undefined) return status;
  throw new CommandError(`cannot continue, because ${status.unhealthy}; run status to see why`);
}

/**
 * The problems and the placement warnings that `status` shows once the release has settled. Both
 * are empty if the user may not run commands in pods.
 *
 * @param hasChanged whether the apply has changed anything. If so, this waits for the release to
 * become healthy, because a new pod can be ready before it is eligible for a failover
 */
export async function readFinalFindings(
  context: Context,
  { hasChanged }: { hasChanged: boolean },
): Promise<{ problems: readonly Problem[]; warnings: readonly string[] }> {
  const { kubectl, release } = context;
  const mayExec = await isAllowed(kubectl, EXEC_PERMISSION).catch(ignoreFailure());
  if (!mayExec || release.replicas === 0) return { problems: [], warnings: [] };
  // A migration has no master, so waiting would never find it healthy.
  const seconds = hasChanged && !release.descriptor.migratesFrom ? SETTLE_SECONDS : 0;
  const status = await pollHealth(seconds, () => readCurrentStatus(context));
  const warnings = selectTopology(release.descriptor).findPlacementWarnings(status);
  return { problems: status.problems, warnings };
}

interface Handover {
  /** The pod that is to be the master. */
  readonly to: string;
  /** Whether to go on even if writes would pause for longer than usual. */
  readonly acceptsLongPause: boolean;
  /** Runs once `to` is the master, also if it already was. */
  readonly afterHandover?: () => Promise<void>;
}

/** Makes a member the master unless it already is, and waits until the release is healthy again. */
export async function makeMaster(
  context: Context,
  { to, acceptsLongPause, afterHandover }: Handover,
): Promise<void> {
  const { kubectl, release } = context;
  const topology = selectTopology(release.descriptor);
  // Check this before the health: after an interrupted scale-down, the master is already in place,
  // but the release looks unhealthy because of the removed members.
  const master = findMaster(context, await readCurrentStatus(context));
  if (master === to) {
    await afterHandover?.();
    return;
  }
  const status = await waitUntilHealthy(context);
  const plan = topology.planSwitchover(status, { to, force: acceptsLongPause });
  const installed = await findRelease(kubectl, release.name);
  const { problem } = await topology.switchOver(installed, { ...plan, afterHandover });
  if (problem) throw new CommandError(`${problem}; run this command again`);
}

const connectTo = ({ kubectl }: Context, pod: string) => new Member(kubectl, pod, { seconds: 10 });

/** Whether one of the release's members is a master. This works without a StatefulSet. */
export async function hasMaster(context: Context): Promise<boolean> {
  const infos = context.release.memberNames.map((pod) =>
    connectTo(context, pod).info().catch(ignoreFailure()),
  );
  return (await Promise.all(infos)).some((info) => info?.role === 'master');
}
