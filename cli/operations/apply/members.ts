import { CommandError } from '../../errors';
import { isReady, type Pod, podRevision, type StatefulSet, unless } from '../../kube';
import { findRelease, Member, type Problem, pollHealth, type ReleaseStatus } from '../../release';
import { EXEC, readStatus, selectTopology } from '../../topology';
import type { Context, Task } from './task';

/** How long a ready member may take to be eligible for a failover, in seconds. */
const SETTLE_SECONDS = 60;

export const currentStatus = async ({ kubectl, release }: Context) =>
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
    () => currentStatus(context),
    (each) => findLostMember(each) !== undefined,
  );
  if (status.unhealthy === undefined) return status;
  throw new CommandError(`cannot continue, because ${status.unhealthy}; run status to see why`);
}

/**
 * The problems that `status` shows once the release has settled. Empty if the user may not look.
 *
 * @param hasChanged whether to wait: a ready pod may not be eligible for a failover yet
 */
export async function readFinalProblems(
  context: Context,
  hasChanged: boolean,
): Promise<readonly Problem[]> {
  const { kubectl, release } = context;
  const mayExec = await kubectl.run(['auth', 'can-i', ...EXEC.split(' ')]).catch(unless());
  if (!mayExec || release.replicas === 0) return [];
  // A release with a source has no master, and so is never healthy.
  const seconds = hasChanged && !release.descriptor.source ? SETTLE_SECONDS : 0;
  return (await pollHealth(seconds, () => currentStatus(context))).problems;
}

/**
 * Makes a member the master unless it already is, and waits until the release is healthy again.
 *
 * @param afterHandover replaces the old master's pod, as part of an update that is under way
 */
export async function makeMaster(
  context: Context,
  to: string,
  afterHandover?: () => Promise<void>,
) {
  const { kubectl, release, force } = context;
  const topology = selectTopology(release.descriptor);
  // After an interrupted scale-down, the master is in place, but members seem to be missing.
  if (findMaster(context, await currentStatus(context)) === to) return afterHandover?.();
  const status = await waitUntilHealthy(context);
  const plan = topology.planSwitchover(status, to, force || afterHandover !== undefined);
  const installed = await findRelease(kubectl, release.name);
  const { problem } = await topology.switchOver(installed, { ...plan, afterHandover });
  if (problem) throw new CommandError(`${problem}; run this command again`);
}

const member = ({ kubectl }: Context, pod: string) => new Member(kubectl, pod, { seconds: 10 });

/** Whether a member that stays is a master. Unlike the status, this needs no StatefulSet. */
export async function hasMaster(context: Context): Promise<boolean> {
  const infos = context.release.memberNames.map((pod) =>
    member(context, pod).info().catch(unless()),
  );
  return (await Promise.all(infos)).some((info) => info?.role === 'master');
}

/**
 * Restores `min-replicas-to-write` in pods that are not replaced. A scale-down lowers it first, so
 * after an abandoned one, a master that is cut off would keep accepting writes.
 */
export async function minReplicasTasks(context: Context, pods: readonly Pod[], set: StatefulSet) {
  const { minReplicas, replicas } = context.release;
  if (minReplicas === 0) return [];
  const setting = 'min-replicas-to-write';
  const staying = pods
    .filter((pod) => isReady(pod) && podRevision(pod) === set.status?.updateRevision)
    .map(({ metadata }) => metadata.name);
  const replies = await Promise.all(
    staying.map((pod) => member(context, pod).send('CONFIG', 'GET', setting).catch(unless())),
  );
  const lowered = staying.filter(
    (_, index) => Number(/\d+$/.exec(replies[index] ?? '')?.[0]) < minReplicas,
  );
  const task: Task = {
    text: `Set ${setting} back to ${minReplicas} in ${lowered.join(', ')}.`,
    title: `Restoring ${setting}`,
    needs: [EXEC],
    run: async () => {
      await waitUntilHealthy(context);
      for (const pod of lowered) await member(context, pod).configure(setting, minReplicas);
    },
  };
  return lowered.length > 0 && replicas > 0 ? [task] : [];
}
