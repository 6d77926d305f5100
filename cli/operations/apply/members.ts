// Queries and commands that an apply sends to the running members.

import { CommandError } from '../../errors';
import { ignoreFailure, isReady, podRevision } from '../../kube';
import { findRelease, Member, type Problem, pollHealth, type ReleaseStatus } from '../../release';
import { EXEC_PERMISSION, readStatus, selectTopology } from '../../topology';
import type { Group } from './observation';
import type { Context, Task } from './task';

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
  const status = await pollHealth(
    SETTLE_SECONDS,
    () => readCurrentStatus(context),
    (current) => findLostMember(current) !== undefined,
  );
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
  hasChanged: boolean,
): Promise<{ problems: readonly Problem[]; warnings: readonly string[] }> {
  const { kubectl, release } = context;
  // `kubectl auth can-i` prints "yes", or fails.
  const mayExec = await kubectl
    .run(['auth', 'can-i', ...EXEC_PERMISSION.split(' ')])
    .catch(ignoreFailure());
  if (!mayExec || release.replicas === 0) return { problems: [], warnings: [] };
  // A migration has no master, so waiting would never find it healthy.
  const seconds = hasChanged && !release.descriptor.migratesFrom ? SETTLE_SECONDS : 0;
  const status = await pollHealth(seconds, () => readCurrentStatus(context));
  const warnings = selectTopology(release.descriptor).findPlacementWarnings(status);
  return { problems: status.problems, warnings };
}

/**
 * Makes a member the master unless it already is, and waits until the release is healthy again.
 *
 * @param afterHandover runs once `to` is the master, to replace the pod of the old one
 */
export async function makeMaster(
  context: Context,
  to: string,
  afterHandover?: () => Promise<void>,
): Promise<void> {
  const { kubectl, release, force } = context;
  const topology = selectTopology(release.descriptor);
  // Check this before the health: after an interrupted scale-down, the master is already in place,
  // but the release looks unhealthy because of the removed members.
  if (findMaster(context, await readCurrentStatus(context)) === to) return afterHandover?.();
  const status = await waitUntilHealthy(context);
  // A caller that passes `afterHandover` is in the middle of replacing the members' volumes. That
  // must go on, even if the switchover pauses writes for longer than usual.
  const acceptsLongPause = force || afterHandover !== undefined;
  const plan = topology.planSwitchover(status, to, acceptsLongPause);
  const installed = await findRelease(kubectl, release.name);
  const { problem } = await topology.switchOver(installed, { ...plan, afterHandover });
  if (problem) throw new CommandError(`${problem}; run this command again`);
}

const connectTo = ({ kubectl }: Context, pod: string) => new Member(kubectl, pod, { seconds: 10 });

/** Whether one of the members in the file is a master. This works without a StatefulSet. */
export async function hasMaster(context: Context): Promise<boolean> {
  const infos = context.release.memberNames.map((pod) =>
    connectTo(context, pod).info().catch(ignoreFailure()),
  );
  return (await Promise.all(infos)).some((info) => info?.role === 'master');
}

const MIN_REPLICAS = 'min-replicas-to-write';

/**
 * Restores `min-replicas-to-write` in pods that are not replaced. A scale-down begins by lowering
 * it in the running servers, for example from 1 to 0. If the user then interrupts the scale-down
 * and applies the old file, no pod restarts, and the 0 would let an isolated master accept writes.
 */
export async function minReplicasTasks(group: Group): Promise<Task[]> {
  const { context, set, pods, replacesPods } = group;
  const { minReplicas, replicas } = context.release;
  if (set === undefined || replacesPods || minReplicas === 0) return [];
  const upToDatePods = pods
    .filter((pod) => isReady(pod) && podRevision(pod) === set.status?.updateRevision)
    .map(({ metadata }) => metadata.name);
  const isLowered = await Promise.all(
    upToDatePods.map((pod) => hasLoweredMinReplicas(context, pod)),
  );
  const loweredPods = upToDatePods.filter((_, index) => isLowered[index]);
  if (loweredPods.length === 0 || replicas === 0) return [];
  return [
    {
      text: `Set ${MIN_REPLICAS} back to ${minReplicas} in ${loweredPods.join(', ')}.`,
      title: `Restoring ${MIN_REPLICAS}`,
      needs: [EXEC_PERMISSION],
      run: async () => {
        await waitUntilHealthy(context);
        for (const pod of loweredPods)
          await connectTo(context, pod).configure(MIN_REPLICAS, minReplicas);
      },
    },
  ];
}

/** False also if the member does not answer. */
async function hasLoweredMinReplicas(context: Context, pod: string): Promise<boolean> {
  const reply = await connectTo(context, pod)
    .send('CONFIG', 'GET', MIN_REPLICAS)
    .catch(ignoreFailure());
  // The reply is the setting's name, followed by its value: `min-replicas-to-write\n1`.
  const value = reply?.match(/\d+$/)?.[0];
  return value !== undefined && Number(value) < context.release.minReplicas;
}
