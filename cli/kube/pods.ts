import { printable } from '../text';
import { type ContainerStatus, findCondition, type Node, type Pod } from './objects';

/** The init containers first. */
export const containerStatuses = (pod: Pod | undefined): ContainerStatus[] => [
  ...(pod?.status.initContainerStatuses ?? []),
  ...(pod?.status.containerStatuses ?? []),
];

/** Whether a pod is ready, and not terminating. */
export const isReady = (pod: Pod | undefined) =>
  findCondition(pod, 'Ready')?.status === 'True' && !pod?.metadata.deletionTimestamp;

/** The revision of its StatefulSet that a pod runs. */
export const podRevision = (pod: Pod | undefined) =>
  pod?.metadata.labels?.['controller-revision-hash'];

export const isLost = (node: Node | undefined) =>
  findCondition(node, 'Ready')?.status === 'Unknown';

/** A pod's node, until its kubelet acknowledges the pod. The node may have just failed. */
export const silentNode = (pod: Pod | undefined) =>
  pod?.status.startTime ? undefined : pod?.spec?.nodeName;

/** Why a pod is unscheduled or a container can't start. */
export function waitingMessage(pod: Pod | undefined): string | undefined {
  const waiting = containerStatuses(pod)
    .map(({ state }) => state?.waiting)
    .find((each) => each?.message && each.reason !== 'CrashLoopBackOff');
  const message = findCondition(pod, 'PodScheduled')?.message ?? waiting?.message;
  return message && shorten(message);
}

const LONGEST_REASON = 160;

/**
 * The first sentence of a message from Kubernetes. Of a long chain of wrapped errors, the first
 * link says what failed, and the last ones say why.
 */
export function shorten(message: string): string {
  const [sentence] = printable(message).split(/\.(?: |$)/);
  if (sentence.length <= LONGEST_REASON) return sentence;
  const [first, ...links] = sentence.split(': ');
  while (links.length > 1 && [first, ...links].join(': ').length > LONGEST_REASON) links.shift();
  return [first, ...links].join(': ');
}

export interface PodState {
  /** `starting` is a pod that is missing, or waits for its containers without a known error. */
  readonly state: 'running' | 'starting' | 'node-lost' | 'down';
  /** The same for people: `Running`, or why the pod does not run. */
  readonly pod: string;
}

export function podState(pod: Pod | undefined, node?: Node): PodState {
  if (pod === undefined) return { state: 'starting', pod: 'does not exist' };
  if (isLost(node))
    return { state: 'node-lost', pod: `its node ${pod.spec.nodeName} is not responding` };
  const message = pod.metadata.deletionTimestamp ? 'Terminating' : waitingMessage(pod);
  if (message !== undefined) return { state: 'down', pod: message };
  const waiting = containerStatuses(pod).find(({ state }) => state?.waiting)?.state?.waiting;
  const reason = waiting?.reason ?? pod.status.phase ?? 'Pending';
  const isStarting = ['Pending', 'PodInitializing', 'ContainerCreating'].includes(reason);
  return {
    state: reason === 'Running' ? 'running' : isStarting ? 'starting' : 'down',
    pod: reason,
  };
}

/** Strips the timestamp and the name of the script or server from a log line. */
export const stripLogPrefix = (line: string) =>
  line.trim().replace(/^(\S+Z (\S+: )?|\d+:[A-Z] \d+ \w+ \d+ [\d:.]+ [-.*#] )/, '');
