import { CommandError } from '../../errors';
import { type Json, podNames, unless } from '../../kube';
import { findRelease, Member, pollHealth, type ReleaseStatus } from '../../release';
import { selectTopology } from '../../topology';
import { isReady, lostMember, revisionOf, stateOf } from './rollout';
import { type Context, EXEC, type Task } from './task';

/** How long the Sentinels may take to discover a ready member, in seconds. */
const SETTLE = 60;

/**
 * Waits until every member is in sync, and returns the release's state.
 *
 * @throws CommandError if that does not happen soon
 */
export async function awaitWhole({ kubectl, release }: Context): Promise<ReleaseStatus> {
  const read = () => stateOf(kubectl, release.name);
  const status = await pollHealth(SETTLE, read, (each) => lostMember(each) !== undefined);
  const lost = lostMember(status);
  if (lost) throw new CommandError(`${lost.name} is down: ${lost.pod}`);
  if (status.unhealthy)
    throw new CommandError(`cannot continue, because ${status.unhealthy}; run status to see why`);
  return status;
}

/** Promotes a replica of a healthy release, and waits until the release is healthy again. */
export async function makeMaster(context: Context, to: string): Promise<void> {
  const installed = await findRelease(context.kubectl, context.release.name);
  const topology = selectTopology(installed.descriptor);
  const plan = topology.planSwitchover(await topology.readStatus(installed), to, context.force);
  const { problem } = await topology.switchOver(installed, plan);
  if (problem) throw new CommandError(`${problem}; run this command again`);
}

const member = ({ kubectl }: Context, pod: string) => new Member(kubectl, pod, { seconds: 10 });

/** Whether a member that stays is a master. Unlike `stateOf`, this needs no StatefulSet. */
export async function hasMaster(context: Context): Promise<boolean> {
  const pods = podNames(context.release.name, 0, context.release.members);
  const infos = await Promise.all(pods.map((pod) => member(context, pod).info().catch(unless())));
  return infos.some((info) => info?.role === 'master');
}

/**
 * Restores `min-replicas-to-write` in pods that are not replaced. A scale-down lowers it first, so
 * after an abandoned one, a master that is cut off would keep accepting writes.
 */
export async function minReplicasTasks(context: Context, pods: readonly Json[], set: Json) {
  const { release, terminal } = context;
  const setting = 'min-replicas-to-write';
  const staying = pods
    .filter((pod) => isReady(pod) && revisionOf(pod) === set.status?.updateRevision)
    .map(({ metadata }): string => metadata.name);
  const values = await Promise.all(
    staying.map((pod) => member(context, pod).send('CONFIG', 'GET', setting).catch(unless())),
  );
  const lowered = staying.filter(
    (_, index) => Number(/(\d+)\s*$/.exec(values[index] ?? '')?.[1]) < release.minReplicas,
  );
  const task: Task = {
    text: `Set ${setting} back to ${release.minReplicas} in ${lowered.join(', ')}.`,
    needs: [EXEC],
    run: () =>
      terminal.step(`Restoring ${setting}`, async () => {
        await awaitWhole(context);
        for (const pod of lowered)
          await member(context, pod).configure(setting, release.minReplicas);
      }),
  };
  return lowered.length > 0 && release.statefulSet.spec?.replicas > 0 ? [task] : [];
}
