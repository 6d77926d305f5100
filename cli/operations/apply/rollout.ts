import { setTimeout as sleep } from 'node:timers/promises';
import { CommandError } from '../../errors';
import { containerStatuses, findCondition, isReady, podState } from '../../kube';
import { type Json, type Kubectl, unless } from '../../kube/kubectl';
import type { ReleaseStatus } from '../../release';
import { findRelease, selectorOf } from '../../release/discovery';
import type { Terminal } from '../../terminal';
import { readStatus } from '../../topology';
import { podNames } from '../diff';

/** The default timeout for a wait without progress, in seconds. */
export const PATIENCE = 900;

/** How long to tolerate each pod symptom, in seconds. Autoscalers and registries need some time. */
const GRACE = { crash: 0, start: 15, schedule: 60, halted: 90 };
const CANNOT_START = /^(ErrImage|ImagePullBackOff|InvalidImageName|CreateContainer)/;
/** How often to run the `status` checks on a stalled rollout, in seconds. */
const EXAMINE = 20;

export const revisionOf = (pod: Json): string => pod.metadata.labels['controller-revision-hash'];

export { isReady };

export const isMember = (name: string) => (object: Json) =>
  object.kind === 'Pod' && object.metadata.name.replace(/-\d+$/, '') === name && revisionOf(object);

/** A rollout that will not finish by itself. */
export class StuckError extends CommandError {}

/**
 * Waits until all pods of a release are up to date and ready, and shows their progress.
 *
 * @throws StuckError with the cause
 */
export function awaitRollout(
  terminal: Terminal,
  kubectl: Kubectl,
  name: string,
  { seconds = PATIENCE } = {},
): Promise<void> {
  return terminal.step('Waiting for the pods', (progress) =>
    watchRollout(kubectl, name, seconds, progress),
  );
}

export async function watchRollout(
  kubectl: Kubectl,
  name: string,
  seconds: number,
  progress: (text: string) => void,
): Promise<void> {
  const firstSeen = new Map<string, number>();
  const age = (event: string) => {
    if (!firstSeen.has(event)) firstSeen.set(event, Date.now());
    return (Date.now() - (firstSeen.get(event) as number)) / 1000;
  };
  const evicted = new Set<string>();
  let examined = Date.now();
  for (; ; await sleep(2000)) {
    const objects = await kubectl.list(
      ['statefulsets.apps', 'deployments.apps', 'pods'],
      selectorOf(name),
    );
    const { set, members, waiting, text } = rolloutOf(name, objects);
    if (text === undefined) return;
    progress(text);

    for (const pod of waiting) {
      const { name: podName, uid, deletionTimestamp } = pod.metadata;
      if (deletionTimestamp || !isObserved(set)) continue;
      if (members.includes(pod) && revisionOf(pod) !== set.status.updateRevision) {
        // Kubernetes can wait forever for a pod from an abandoned revision. It serves no traffic,
        // so delete it.
        if (hasStarted(pod) || age(uid) < GRACE.start || evicted.has(podName)) continue;
        evicted.add(podName);
        await kubectl.delete([`pod/${podName}`], '--wait=false');
        continue;
      }
      const symptom = symptomOf(pod);
      if (symptom && age(`${uid} ${symptom}`) >= GRACE[symptom])
        throw stuckAt(pod, await stateOf(kubectl, name));
    }

    const idle = age(members.map((pod) => `${pod.metadata.uid} ${isReady(pod)}`).join());
    if (idle < seconds && (idle < EXAMINE || Date.now() - examined < EXAMINE * 1000)) continue;
    const state = await stateOf(kubectl, name);
    examined = Date.now();
    const lost = lostMember(state);
    if (lost) throw new StuckError(`the rollout is stuck at ${lost.name}: ${lost.pod}`);
    if (state.waitsForBackup && state.restore?.state === 'failed')
      throw new StuckError(`the restore failed: ${state.restore.reason}`);
    const refusal = members.length < set.spec.replicas && (await refusalOf(kubectl, set));
    if (refusal) throw new StuckError(`the rollout is stuck: ${refusal}`);
    if (waiting.length > 0 && state.missingSecrets.length > 0) throw stuckAt(waiting[0], state);
    for (const pod of waiting) {
      const event = `${pod.metadata.uid} halted`;
      // A server that is loading data can miss a single query.
      if (!refusesToStart(state, pod.metadata.name)) firstSeen.delete(event);
      else if (age(event) >= GRACE.halted) throw stuckAt(pod, state);
    }
    if (idle < seconds) continue;
    if (waiting.length > 0) throw stuckAt(waiting[0], state);
    throw new StuckError(`the rollout has made no progress for ${seconds} seconds: ${text}`);
  }
}

export const stateOf = async (kubectl: Kubectl, name: string) =>
  readStatus(await findRelease(kubectl, name));

export const masterName = ({ members }: ReleaseStatus) =>
  members.find(({ role }) => role === 'master')?.name;

export const lostMember = ({ members }: ReleaseStatus) =>
  members.find(({ state }) => state === 'node-lost');

/** Whether a member has not started its server, although it has no pod or backup to wait for. */
const refusesToStart = ({ members, waitsForBackup }: ReleaseStatus, member: string) =>
  !waitsForBackup &&
  members.every(({ state }) => state === 'running') &&
  members.some(({ name, probed, role }) => name === member && probed && role === undefined);

export const isObserved = ({ metadata, status }: Json) =>
  status?.observedGeneration >= metadata.generation;

export const hasStarted = ({ status }: Json) =>
  status.containerStatuses?.some(({ name, started }: Json) => name === 'redis' && started);

/** `text` says what the rollout waits for, and is undefined once it has finished. */
export function rolloutOf(name: string, objects: readonly Json[]) {
  const set = objects.find(({ kind }) => kind === 'StatefulSet');
  if (set === undefined) throw new CommandError(`the StatefulSet ${name} was deleted`);
  const members = objects.filter(isMember(name));
  const names = podNames(name, 0, set.spec.replicas).reverse();
  const podOf = (member: string) => members.find(({ metadata }) => metadata.name === member);
  const isCurrent = (pod: Json) => isObserved(set) && revisionOf(pod) === set.status.updateRevision;
  const done = names.map(podOf).filter((pod) => pod && isReady(pod) && isCurrent(pod));
  const unready = names.filter((member) => !(podOf(member) && isReady(podOf(member))));
  const activities = unready.map((member) => activityOf(podOf(member)));
  // Pods in the same state are grouped, so that the line fits the terminal.
  const busy = [...new Set(activities)].map((activity) => {
    const alike = unready.filter((_, index) => activities[index] === activity);
    return `${alike.length === 1 ? alike[0] : alike.length} ${activity}`;
  });
  const count = `${done.length} of ${names.length} done`;
  const isDone =
    isObserved(set) &&
    set.status.currentRevision === set.status.updateRevision &&
    done.length === names.length &&
    members.length === done.length;
  if (!isDone) {
    const waiting = members.filter((pod) => !isReady(pod));
    return { set, members, waiting, text: [count, ...busy].join(', ') };
  }

  // Proxies are not ready without a master, which a migration or standby does not have.
  const proxy = objects.find(({ kind }) => kind === 'Deployment');
  const { replicas = 0, updatedReplicas = 0 } = proxy?.status ?? {};
  const hasRolled = !proxy || (isObserved(proxy) && replicas === updatedReplicas);
  const waiting = objects.filter(
    (each) => each.metadata.ownerReferences?.[0]?.kind === 'ReplicaSet' && !isReady(each),
  );
  const isStarting = waiting.some(({ status }) => status.phase === 'Pending');
  const text = hasRolled && !isStarting ? undefined : `${count}, waiting for the proxies`;
  return { set, members, waiting, text };
}

function activityOf(pod: Json): string {
  if (pod?.metadata.deletionTimestamp) return 'stopping';
  if (!pod?.spec.nodeName) return 'pending';
  return pod.status.phase === 'Running' ? 'syncing' : 'starting';
}

const crashing = (pod: Json) =>
  containerStatuses(pod).some(({ ready, restartCount, state }) => {
    return !ready && restartCount >= 2 && !state?.running;
  });

function symptomOf(pod: Json): keyof typeof GRACE | undefined {
  if (crashing(pod)) return 'crash';
  if (containerStatuses(pod).some(({ state }) => CANNOT_START.test(state?.waiting?.reason ?? '')))
    return 'start';
  return findCondition(pod, 'PodScheduled')?.status === 'False' ? 'schedule' : undefined;
}

/** Reports the cause as `status` does. */
function stuckAt(pod: Json, { members, missingSecrets, problems }: ReleaseStatus): StuckError {
  const { name } = pod.metadata;
  const { logTail = [] } = members.find((each) => each.name === name) ?? {};
  const state = podState(pod).state === 'running' ? 'it is not becoming ready' : podState(pod).pod;
  const cause = missingSecrets.length > 0 ? problems[0].what : state;
  const lines = logTail.map((line) => `  ${line}`);
  return new StuckError([`the rollout is stuck at ${name}: ${cause}`, ...lines].join('\n'));
}

/** Why the controller cannot create a pod, such as a quota or an admission policy. */
async function refusalOf(kubectl: Kubectl, { metadata }: Json): Promise<string | undefined> {
  const selector = `--field-selector=involvedObject.uid=${metadata.uid},reason=FailedCreate`;
  const events = await kubectl.list('events', selector).catch(unless());
  return events?.at(-1)?.message;
}
