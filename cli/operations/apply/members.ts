import { Writable } from 'node:stream';
import { CommandError } from '../../command';
import { switchover } from '../../commands/switchover';
import { type Json, unless } from '../../kube/kubectl';
import { Session } from '../../session';
import { Terminal } from '../../terminal';
import { waitFor } from '../../wait';
import { podNames } from '../diff';
import type { ReleaseState } from '../status';
import { isReady, lostMember, revisionOf, stateOf } from './rollout';
import { type Context, EXEC, type Task } from './task';

/** How long the Sentinels may take to discover a ready member, in seconds. */
const SETTLE = 60;

/** Why the release could not tolerate losing a member right now; undefined if it could. */
function weaknessOf({ master, members, sentinels }: ReleaseState): string | undefined {
  if (members.find(({ name }) => name === master)?.role !== 'master') return 'there is no master';
  const weak = members.find(
    ({ name, ready, connected, promotable }) =>
      !ready || (name !== master && !(connected && promotable)),
  );
  if (weak) return `${weak.name} is not in sync`;
  const isAgreed = members.length === 1 || sentinels.canFailOver === members.length;
  return isAgreed ? undefined : 'not all Sentinels are ready for a failover';
}

/**
 * Waits until every member is in sync, and returns the release's state.
 *
 * @throws CommandError if that does not happen soon
 */
export async function awaitWhole({ kubectl, release }: Context): Promise<ReleaseState> {
  let reason: string | undefined;
  const whole = await waitFor(SETTLE, async () => {
    const state = await stateOf(kubectl, release.name);
    const lost = lostMember(state);
    if (lost) throw new CommandError(`${lost.name} is down: ${lost.pod}`);
    reason = weaknessOf(state);
    return reason === undefined && state;
  });
  if (whole === undefined)
    throw new CommandError(`cannot continue, because ${reason}; run status to see why`);
  return whole;
}

/** Promotes a replica of a healthy release, and waits until the release is healthy again. */
export async function makeMaster(context: Context, to: string): Promise<void> {
  const { kubectl, release } = context;
  // Run silently: the user has already confirmed the plan and sees its progress.
  const nowhere = new Writable({ write: (_chunk, _encoding, done) => done() });
  const silent = new Terminal({ stdout: nowhere, stderr: nowhere });
  await switchover.run(
    [release.name],
    { to, force: context.force },
    new Session(silent, { ...kubectl.flags, yes: true }),
  );
  const { master } = await awaitWhole(context);
  if (master !== to)
    throw new CommandError(`${master} became the master instead of ${to}; run this command again`);
}

const ask = ({ kubectl }: Context, pod: string, ...command: string[]) =>
  kubectl.exec(pod, ['sh', '/etc/redis/cli.sh', ...command], { seconds: 10 });

/** Whether a member that stays is a master. Unlike `stateOf`, this needs no StatefulSet. */
export async function hasMaster(context: Context): Promise<boolean> {
  const pods = podNames(context.release.name, 0, context.release.members);
  const infos = await Promise.all(pods.map((pod) => ask(context, pod, 'INFO').catch(unless())));
  return infos.some((info) => info?.includes('role:master'));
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
    staying.map((pod) => ask(context, pod, 'CONFIG', 'GET', setting).catch(unless())),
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
        for (const pod of lowered) {
          const reply = await ask(context, pod, 'CONFIG', 'SET', setting, `${release.minReplicas}`);
          if (reply.trim() !== 'OK') throw new CommandError(`${pod} rejects ${setting}: ${reply}`);
        }
      }),
  };
  return lowered.length > 0 && release.statefulSet.spec?.replicas > 0 ? [task] : [];
}
