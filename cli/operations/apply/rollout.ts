import { setTimeout as sleep } from 'node:timers/promises';
import { CommandError } from '../../errors';
import {
  containerStatuses,
  filterKind,
  findCondition,
  isReady,
  type KubeObject,
  type Pod,
  podNames,
  podRevision,
  podState,
  waitingMessage,
} from '../../kube';
import {
  type ReleaseStatus,
  type RenderedRelease,
  readWarning,
  releaseSelector,
} from '../../release';
import type { Progress } from '../../terminal';
import type { Pending } from '../../topology';
import { isObserved } from '../diff';
import { currentStatus, findLostMember } from './members';
import type { Context } from './task';

/** How long to tolerate each pod symptom. Autoscalers and registries need some time. */
const GRACE_SECONDS = { crash: 0, start: 15, schedule: 60, halted: 90, blocked: 30 };
const CANNOT_START = /^(ErrImage|ImagePullBackOff|InvalidImageName|CreateContainer)/;
/** How often to read the status of a stalled rollout. */
const DIAGNOSE_SECONDS = 20;

/** A rollout that will not finish by itself. */
export class StuckError extends CommandError {}

/**
 * Waits until all pods of a release are up to date and ready.
 *
 * @param only the one pod to wait for
 * @throws StuckError with the cause
 */
export async function watchRollout(
  context: Context,
  progress: Progress,
  only?: string,
): Promise<void> {
  const { kubectl, release, seconds } = context;
  const firstSeen = new Map<string, number>();
  const age = (event: string) => {
    const since = firstSeen.get(event) ?? Date.now();
    firstSeen.set(event, since);
    return (Date.now() - since) / 1000;
  };
  const evicted = new Set<string>();
  /** Why a pod, by its UID, has not started, if only an event says so. */
  const warnings = new Map<string, string | undefined>();
  for (; ; await sleep(2000)) {
    const objects = await kubectl.list(
      ['statefulsets.apps', 'deployments.apps', 'pods'],
      releaseSelector(release.name),
    );
    const { groups, members, waiting, text } = inspectRollout(release, objects);
    const isAwaited = (pod: Pod) => pod.metadata.name === only && isReady(pod);
    if (text === undefined || members.some(isAwaited)) return;
    const reason = waiting
      .map((pod) => waitingMessage(pod) ?? warnings.get(pod.metadata.uid))
      .find(Boolean);
    progress(reason ? `${text}: ${reason}` : text);

    for (const pod of waiting) {
      const { name, uid, deletionTimestamp } = pod.metadata;
      if (deletionTimestamp || !groups.every(({ set }) => isObserved(set))) continue;
      const group = groups.find(({ pods }) => pods.includes(pod));
      if (group && podRevision(pod) !== group.set.status?.updateRevision) {
        // Kubernetes can wait forever for a pod from an abandoned revision. It serves no traffic,
        // so delete it.
        if (hasStarted(pod) || age(uid) < GRACE_SECONDS.start || evicted.has(name)) continue;
        evicted.add(name);
        await kubectl.delete([`pod/${name}`], '--wait=false');
        continue;
      }
      const symptom = findSymptom(pod);
      if (symptom && age(`${uid} ${symptom}`) >= GRACE_SECONDS[symptom])
        throw stuckAt(pod, await currentStatus(context));
    }

    const idle = age(members.map((pod) => `${pod.metadata.uid} ${isReady(pod)}`).join());
    if (idle < seconds && Math.min(idle, age('diagnosed')) < DIAGNOSE_SECONDS) continue;
    const status = await currentStatus(context);
    firstSeen.set('diagnosed', Date.now());
    const lost = findLostMember(status);
    if (lost) throw new StuckError(`the rollout is stuck at ${lost.name}: ${lost.pod}`);
    if (status.waitsForBackup && status.restore?.state === 'failed')
      throw new StuckError(`the restore failed: ${status.restore.reason}`);
    // Such as a quota or an admission policy.
    const short = groups.find(({ set, pods }) => pods.length < set.spec.replicas);
    const refusal = short && (await readWarning(kubectl, short.set.metadata.uid));
    if (refusal) throw new StuckError(`the rollout is stuck: ${refusal}`);
    for (const pod of waiting) {
      const member = status.members.find(({ name }) => name === pod.metadata.name);
      warnings.set(
        pod.metadata.uid,
        member?.state === 'starting' ? member.logTail?.[0] : undefined,
      );
      if (idle >= seconds || status.missingSecrets.length > 0) throw stuckAt(pod, status);
      const event = `${pod.metadata.uid} halted`;
      // A server that is loading data can miss a single query.
      if (!refusesToStart(status, pod.metadata.name)) firstSeen.delete(event);
      else if (age(event) >= GRACE_SECONDS.halted) throw stuckAt(pod, status);
    }
    if (idle >= seconds)
      throw new StuckError(`the rollout has made no progress for ${seconds} seconds: ${text}`);
  }
}

/**
 * Waits for work that the release does by itself.
 *
 * @throws StuckError if a person must act, or there is no progress
 */
export async function watchPending(
  { seconds }: Context,
  read: () => Promise<Pending | undefined>,
  progress: Progress,
): Promise<void> {
  // Work that keeps failing alternates between texts, which is no progress.
  const seen = new Set<string>();
  let [progressed, unblocked] = [Date.now(), Date.now()];
  for (let pending = await read(); pending; pending = await sleep(2000).then(read)) {
    const { text, isBlocked } = pending;
    const now = Date.now();
    progress(text);
    if (!seen.has(text)) progressed = now;
    if (!isBlocked) unblocked = now;
    seen.add(text);
    if (now - unblocked >= GRACE_SECONDS.blocked * 1000) throw new StuckError(text);
    if (now - progressed >= seconds * 1000)
      throw new StuckError(`there has been no progress for ${seconds} seconds: ${text}`);
  }
}

/** Whether a member has not started its server, although it has no pod or backup to wait for. */
const refusesToStart = ({ members, waitsForBackup }: ReleaseStatus, member: string) =>
  !waitsForBackup &&
  members.every(({ state }) => state === 'running') &&
  members.some(({ name, probed, role }) => name === member && probed && role === undefined);

export const hasStarted = (pod: Pod) =>
  containerStatuses(pod).some(({ name, started }) => name === 'redis' && started);

function inspectGroup(release: RenderedRelease, objects: readonly KubeObject[]) {
  const { group } = release;
  const set = filterKind(objects, 'StatefulSet').find(({ metadata }) => metadata.name === group);
  if (set === undefined) throw new CommandError(`the StatefulSet ${group} was deleted`);
  const { currentRevision, updateRevision } = set.status ?? {};
  const pods = release.filterPods(objects);
  const names = podNames(group, 0, set.spec.replicas).reverse();
  const done = pods.filter(
    (pod) =>
      names.includes(pod.metadata.name) &&
      isReady(pod) &&
      isObserved(set) &&
      podRevision(pod) === updateRevision,
  ).length;
  const isDone =
    isObserved(set) &&
    currentRevision === updateRevision &&
    done === names.length &&
    pods.length === done;
  return { set, pods, names, done, isDone };
}

/** `text` says what the rollout waits for, and is undefined once it has finished. */
export function inspectRollout(release: RenderedRelease, objects: readonly KubeObject[]) {
  const groups = release.groups.map((group) => inspectGroup(group, objects));
  const members = groups.flatMap(({ pods }) => pods);
  const names = groups.flatMap((group) => group.names);
  const findPod = (member: string) => members.find(({ metadata }) => metadata.name === member);
  const count = `${groups.reduce((sum, { done }) => sum + done, 0)} of ${names.length} done`;
  if (!groups.every(({ isDone }) => isDone)) {
    const unready = names.filter((member) => !isReady(findPod(member)));
    const activities = unready.map(findPod).map(describeActivity);
    // Pods in the same state are grouped, so that the line fits the terminal.
    const busy = [...new Set(activities)].map((activity) => {
      const alike = unready.filter((_, index) => activities[index] === activity);
      return `${alike.length === 1 ? alike[0] : alike.length} ${activity}`;
    });
    const waiting = members.filter((pod) => !isReady(pod));
    return { groups, members, waiting, text: [count, ...busy].join(', ') };
  }

  // A Deployment's pods only have to start: they may not be ready until there is a master.
  const hasRolled = filterKind(objects, 'Deployment').every(
    (each) => isObserved(each) && each.status.replicas === each.status.updatedReplicas,
  );
  const waiting = filterKind(objects, 'Pod').filter(
    (pod) => pod.metadata.ownerReferences?.[0]?.kind === 'ReplicaSet' && !isReady(pod),
  );
  const isStarting = waiting.some(({ status }) => status.phase === 'Pending');
  const text = hasRolled && !isStarting ? undefined : `${count}, waiting for the Deployment`;
  return { groups, members, waiting, text };
}

function describeActivity(pod: Pod | undefined): string {
  if (pod?.metadata.deletionTimestamp) return 'stopping';
  if (!pod?.spec.nodeName) return 'pending';
  return pod.status.phase === 'Running' ? 'syncing' : 'starting';
}

function findSymptom(pod: Pod): keyof typeof GRACE_SECONDS | undefined {
  const containers = containerStatuses(pod);
  if (containers.some((each) => !each.ready && each.restartCount >= 2 && !each.state?.running))
    return 'crash';
  if (containers.some(({ state }) => CANNOT_START.test(state?.waiting?.reason ?? '')))
    return 'start';
  return findCondition(pod, 'PodScheduled')?.status === 'False' ? 'schedule' : undefined;
}

/** Reports the cause as `status` does. */
function stuckAt(pod: Pod, { members, problems }: ReleaseStatus): StuckError {
  const { name } = pod.metadata;
  const { logTail = [] } = members.find((each) => each.name === name) ?? {};
  const { state, pod: reason } = podState(pod);
  const symptom = state === 'running' ? 'it is not becoming ready' : reason;
  const cause =
    problems.find(({ risk }) => risk === 'secret' || risk === 'password')?.what ?? symptom;
  return new StuckError([`the rollout is stuck at ${name}: ${cause}`, ...logTail].join('\n  '));
}
