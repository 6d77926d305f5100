// Reads the state of pods, and shortens what Kubernetes and the logs say about them.

import { printable } from '../untrusted-text';
import {
  type ContainerStatus,
  findCondition,
  type Job,
  type KubeObject,
  type Node,
  type Pod,
} from './objects';
import { findPodSpec } from './pod-spec';

/** The statuses of all containers of a pod, the init containers first. */
export const containerStatuses = (pod: Pod | undefined): ContainerStatus[] => [
  ...(pod?.status.initContainerStatuses ?? []),
  ...(pod?.status.containerStatuses ?? []),
];

/** Whether a pod is ready, and not terminating. */
export const isReady = (pod: Pod | undefined) =>
  findCondition(pod, 'Ready')?.status === 'True' && !pod?.metadata.deletionTimestamp;

/** Whether a pod or a Job has ended for good. An evicted pod stays until someone deletes it. */
export function isFinished(object: Pod | Job): boolean {
  if (object.kind === 'Pod')
    return object.status.phase === 'Succeeded' || object.status.phase === 'Failed';
  return Boolean(findCondition(object, 'Complete') ?? findCondition(object, 'Failed'));
}

/** Whether a pod or a Job is neither finished nor terminating. */
export const isActive = (object: Pod | Job) =>
  !isFinished(object) && !object.metadata.deletionTimestamp;

export const hasStartedServer = (pod: Pod) =>
  containerStatuses(pod).some(({ name, started }) => name === 'redis' && started);

/** The revision of its StatefulSet that a pod runs. */
export const podRevision = (pod: Pod | undefined) =>
  pod?.metadata.labels?.['controller-revision-hash'];

/** Whether a node's kubelet has stopped reporting to the API server. */
export const isNodeLost = (node: Node | undefined) =>
  findCondition(node, 'Ready')?.status === 'Unknown';

/** The node of a pod that is scheduled, but not started. That node may have just failed. */
export const findUnstartedPodNode = (pod: Pod | undefined) =>
  pod?.status.startTime ? undefined : pod?.spec?.nodeName;

/**
 * Why a pod is kept off a node that could run it next to another member:
 * - `no-free-node`: its own rule, and no other node is available
 * - `volume`: its own rule, and its volume can't move to another node
 * - `other-pods`: the anti-affinity of the pods on that node
 */
export type PlacementConflict = 'no-free-node' | 'volume' | 'other-pods';

/** The scheduler gives its reasons only as a message. */
export function findPlacementConflict(pod: Pod | undefined): PlacementConflict | undefined {
  const message = findCondition(pod, 'PodScheduled')?.message ?? '';
  if (message.includes('existing pods anti-affinity')) return 'other-pods';
  if (!/topology spread constraints|pod anti-affinity rules/.test(message)) return undefined;
  // The wording depends on the version of Kubernetes.
  const isHeldByVolume = /PersistentVolume's node affinity|volume node affinity/.test(message);
  return isHeldByVolume ? 'volume' : 'no-free-node';
}

/** Why a pod is unscheduled or a container can't start. */
export function waitingMessage(pod: Pod | undefined): string | undefined {
  const waiting = containerStatuses(pod)
    .map(({ state }) => state?.waiting)
    .find((state) => state?.message && state.reason !== 'CrashLoopBackOff');
  const message = findCondition(pod, 'PodScheduled')?.message ?? waiting?.message;
  return message && shortenMessage(message);
}

const MAX_MESSAGE_LENGTH = 160;

/** A period before a space or at the end, but not one in `registry.example.com`. */
const SENTENCE_END = /\.(?: |$)/;

/**
 * The first sentence of a message from Kubernetes. A long one is usually a chain of wrapped errors,
 * `a: b: c: d`. That becomes `a: c: d`, or `a: d` if it is still too long, because the start says
 * what failed, and the end says why.
 */
export function shortenMessage(message: string): string {
  const [sentence] = printable(message).split(SENTENCE_END);
  const parts = sentence.split(': ');
  while (parts.length > 2 && parts.join(': ').length > MAX_MESSAGE_LENGTH) parts.splice(1, 1);
  return parts.join(': ');
}

export interface PodState {
  /** `starting` is a pod that is missing, or waits for its containers without a known error. */
  readonly state: 'running' | 'starting' | 'node-lost' | 'down';
  /** The state in words: `Running`, or why the pod does not run. */
  readonly pod: string;
}

export function podState(pod: Pod | undefined, node?: Node): PodState {
  if (pod === undefined) return { state: 'starting', pod: 'does not exist' };
  if (isNodeLost(node))
    return { state: 'node-lost', pod: `its node ${pod.spec.nodeName} is not responding` };
  const message = pod.metadata.deletionTimestamp ? 'Terminating' : waitingMessage(pod);
  if (message !== undefined) return { state: 'down', pod: message };
  const waiting = containerStatuses(pod).find(({ state }) => state?.waiting)?.state?.waiting;
  // Between two attempts, a crashing container is either waiting or terminated.
  const exited = pod.status.containerStatuses?.find(({ state }) => state?.terminated);
  const reason =
    waiting?.reason ?? exited?.state?.terminated?.reason ?? pod.status.phase ?? 'Pending';
  if (reason === 'Running') return { state: 'running', pod: reason };
  const isStarting = ['Pending', 'PodInitializing', 'ContainerCreating'].includes(reason);
  return { state: isStarting ? 'starting' : 'down', pod: reason };
}

/** The start of a script's log line: `2026-12-24T02:00:09Z upload.sh: `. The name is optional. */
const SCRIPT_LOG_PREFIX = /^\S+Z (\S+: )?/;

/** The start of a server's log line: `1:M 24 Dec 2026 02:00:09.123 # `. */
const SERVER_LOG_PREFIX = /^\d+:[A-Z] \d+ \w+ \d+ [\d:.]+ [-.*#] /;

/** Strips the timestamp and the name of the script or server from a log line. */
export function stripLogPrefix(line: string): string {
  const text = line.trim();
  const prefix = SCRIPT_LOG_PREFIX.test(text) ? SCRIPT_LOG_PREFIX : SERVER_LOG_PREFIX;
  return text.replace(prefix, '');
}

/** A Deployment owns its pods through a ReplicaSet. */
export const belongsToDeployment = ({ metadata }: Pod) =>
  metadata.ownerReferences?.[0]?.kind === 'ReplicaSet';

export function mountedClaims(object: KubeObject): string[] {
  const volumes = findPodSpec(object)?.volumes ?? [];
  return volumes
    .map((volume) => volume.persistentVolumeClaim?.claimName)
    .filter((name) => name !== undefined);
}
