// The manager is the pod that joins the members into a cluster and moves slots between the shards.
// This file reads its state.

import { COMPONENT_LABEL, MANAGER_REPORT_FILE } from '../../../lib/internal';
import {
  type Deployment,
  filterKind,
  findVariable,
  hasStaleStatus,
  isActive,
  podState,
  type ReadErrors,
} from '../../kube';
import { type InstalledRelease, readLogTail } from '../../release';
import { printable } from '../../untrusted-text';

/** The states in which the manager is working, and needs only time. */
const WORKING_STATES = ['starting', 'joining', 'waiting', 'moving', 'spreading'] as const;

/** The states in which it cannot go on until a person acts. */
const BLOCKED_STATES = [
  'foreign', // a member has the data of another cluster
  'lost-shard', // a shard has lost all its volumes
  'removed-shard', // a shard was removed while it still owned slots
  'conflict', // a shard has two masters with slots, or a slot has two owners
  'unowned', // some slots have no owner
  'no-room', // a shard has no memory for more slots
  'move-failing', // a move of slots keeps failing
] as const;

export type BlockedState = (typeof BLOCKED_STATES)[number];

export interface ManagerStatus {
  /**
   * `ready` if the cluster has the declared layout, `down` if the manager does not run, and
   * `unknown` if it could not be asked. It reports all other states itself.
   */
  readonly state: 'ready' | 'down' | 'unknown' | (typeof WORKING_STATES)[number] | BlockedState;
  /** The state in words, with the shards and pods that it concerns. */
  readonly text: string;
  readonly logTail?: readonly string[];
  /** The number of shards that share the slots. Undefined without the Deployment. */
  readonly shardCount?: number;
}

/**
 * Where the manager writes its state and a text, such as `waiting: no member answers`. The file is
 * empty when there is nothing left to do.
 */

const UNKNOWN: ManagerStatus = { state: 'unknown', text: 'not seen' };

export function isWorking(manager: ManagerStatus): boolean {
  return WORKING_STATES.some((state) => state === manager.state);
}

export function isBlocked(
  manager: ManagerStatus,
): manager is ManagerStatus & { state: BlockedState } {
  return BLOCKED_STATES.some((state) => state === manager.state);
}

/** Whether a Deployment has a pod of its latest revision. An older pod knows an older layout. */
export function runsCurrentRevision(deployment: Deployment): boolean {
  const updatedPods = deployment.status?.updatedReplicas ?? 0;
  return !hasStaleStatus(deployment) && updatedPods > 0;
}

export async function readManager(
  { kubectl, selector }: InstalledRelease,
  errors: ReadErrors,
): Promise<ManagerStatus> {
  const subject = 'the manager';
  const list = kubectl.list(['deployments.apps', 'pods'], selector);
  const releaseObjects = await errors.attempt(subject, list);
  if (releaseObjects === undefined) return UNKNOWN;
  const objects = releaseObjects.filter(
    ({ metadata }) => metadata.labels?.[COMPONENT_LABEL] === 'manager',
  );
  const deployment = filterKind(objects, 'Deployment').at(0);
  if (deployment === undefined) return { state: 'down', text: 'its Deployment is gone' };
  if (!deployment.spec.replicas) return { state: 'down', text: 'its Deployment is scaled to 0' };

  const { containers } = deployment.spec.template.spec;
  const shardCount = Number(findVariable(containers, 'SHARD_COUNT'));
  const pod = filterKind(objects, 'Pod').find(isActive);
  // The field `pod` is the state in words, such as `CrashLoopBackOff`.
  const { state, pod: reason } = podState(pod);
  if (pod === undefined || state === 'starting' || !runsCurrentRevision(deployment))
    return { state: 'starting', text: 'the manager is starting', shardCount };
  if (state !== 'running') {
    const logTail = await readLogTail(kubectl, pod, { isScriptWaiting: false });
    return { state: 'down', text: reason, logTail, shardCount };
  }

  const options = { container: 'manager', seconds: 15 };
  const read = kubectl.exec(pod.metadata.name, ['cat', MANAGER_REPORT_FILE], options);
  const report = await errors.attempt(subject, read);
  if (report === undefined) return { ...UNKNOWN, shardCount };
  return { ...parseReport(report.trim()), shardCount };
}

function parseReport(line: string): ManagerStatus {
  if (line === '') return { state: 'ready', text: 'ready' };
  for (const state of [...WORKING_STATES, ...BLOCKED_STATES]) {
    const prefix = `${state}:`;
    if (line.startsWith(prefix))
      return { state, text: printable(line.slice(prefix.length).trim()) };
  }
  return { state: 'unknown', text: printable(line) };
}
