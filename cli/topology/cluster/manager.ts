import { COMPONENT_LABEL, filterKind, podState, type ReadErrors } from '../../kube';
import { type InstalledRelease, readLogTail } from '../../release';
import { printable } from '../../text';

/** The states in which the manager is working, and needs only time. */
const WORKING = ['starting', 'joining', 'waiting', 'moving', 'spreading'] as const;

/** The states in which it cannot go on until a person acts. */
const BLOCKED = [
  'foreign',
  'lost-shard',
  'removed-shard',
  'conflict',
  'unowned',
  'no-room',
  'move-failing',
] as const;

export type BlockedState = (typeof BLOCKED)[number];

export interface ManagerStatus {
  /**
   * `ready` if the cluster has the declared layout, `down` if the manager does not run, and
   * `unknown` if it could not be asked. It reports all other states itself.
   */
  readonly state: 'ready' | 'down' | 'unknown' | (typeof WORKING)[number] | BlockedState;
  /** The same for people, with the shards and pods that it concerns. */
  readonly text: string;
  readonly logTail?: readonly string[];
  /** The number of shards that share the slots. Undefined without the Deployment. */
  readonly shardCount?: number;
}

export const isWorking = ({ state }: ManagerStatus) => WORKING.some((each) => each === state);

export const isBlocked = (
  manager: ManagerStatus,
): manager is ManagerStatus & { state: BlockedState } =>
  BLOCKED.some((each) => each === manager.state);

export async function readManager(
  { kubectl, selector }: InstalledRelease,
  errors: ReadErrors,
): Promise<ManagerStatus> {
  const subject = 'the manager';
  const unknown = { state: 'unknown', text: 'not seen' } as const;
  const all = await errors.attempt(subject, kubectl.list(['deployments.apps', 'pods'], selector));
  if (all === undefined) return unknown;
  const objects = all.filter(({ metadata }) => metadata.labels?.[COMPONENT_LABEL] === 'manager');
  const [deployment] = filterKind(objects, 'Deployment');
  if (!deployment?.spec.replicas)
    return { state: 'down', text: `its Deployment ${deployment ? 'is scaled to 0' : 'is gone'}` };

  const { metadata, spec, status } = deployment;
  const variables = spec.template.spec.containers.flatMap(({ env = [] }) => env);
  const shardCount = Number(variables.find(({ name }) => name === 'SHARD_COUNT')?.value);
  const pod = filterKind(objects, 'Pod').find((each) => !each.metadata.deletionTimestamp);
  const { state, pod: reason } = podState(pod);
  // The pod of an earlier revision reports on an earlier layout.
  const isCurrent = status.observedGeneration === metadata.generation && status.updatedReplicas;
  if (pod === undefined || state === 'starting' || !isCurrent)
    return { state: 'starting', text: 'the manager is starting', shardCount };
  if (state !== 'running') {
    const logTail = await readLogTail(kubectl, pod, false);
    return { state: 'down', text: reason, logTail, shardCount };
  }

  const options = { container: 'manager', seconds: 15 };
  const read = kubectl.exec(pod.metadata.name, ['cat', '/run/redis/problem'], options);
  const line = (await errors.attempt(subject, read))?.trim();
  if (line === undefined) return { ...unknown, shardCount };
  if (line === '') return { state: 'ready', text: 'ready', shardCount };
  const reported = [...WORKING, ...BLOCKED].find((each) => line.startsWith(`${each}:`));
  const text = printable(reported ? line.slice(reported.length + 1).trim() : line);
  return { state: reported ?? 'unknown', text, shardCount };
}
