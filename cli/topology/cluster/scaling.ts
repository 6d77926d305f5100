// What `diff` and `apply` need to know to change the number of shards.

import { ignoreFailure, type Kubectl } from '../../kube';
import { findRelease, type RenderedRelease } from '../../release';
import { counted } from '../../terminal';
import { listSets } from '../change';
import type { Change, LiveState, Pending } from '../topology';
import { isWorking, runsCurrentRevision } from './manager';
import { SLOT_COUNT } from './nodes';
import type { ShardStatus } from './observed';
import { type ClusterStatus, readStatus } from './status';

export const managerName = (release: string) => `${release}-manager`;

/** The value of an environment variable in the manager's Deployment. */
export function managerVariable(release: RenderedRelease, variable: string): string | undefined {
  const containers = release.find('Deployment')?.spec.template.spec.containers ?? [];
  const variables = containers.flatMap(({ env = [] }) => env);
  return variables.find(({ name }) => name === variable)?.value;
}

/** The number of all shards, including those that are draining. */
export const totalShardCount = (release: RenderedRelease) => listSets(release).length;

/** The number of shards that share the slots: the setting `shards`. */
export const activeShardCount = (release: RenderedRelease) =>
  Number(managerVariable(release, 'SHARD_COUNT') ?? totalShardCount(release));

export const removesShards = ({ before, after }: Change) =>
  totalShardCount(after) < totalShardCount(before);

/** Whether a removed shard may have slots, or may still get some. */
export function removesSlots(change: Change): boolean {
  if (!removesShards(change)) return false;
  const removesActiveShard = activeShardCount(change.before) > totalShardCount(change.after);
  return removesActiveShard || change.live.removesData === true;
}

/** Whether slots must move into fewer shards. */
export const drainsShards = (change: Change) =>
  activeShardCount(change.after) < activeShardCount(change.before) || removesSlots(change);

async function readCurrentStatus(kubectl: Kubectl, release: string): Promise<ClusterStatus> {
  return readStatus(await findRelease(kubectl, release));
}

export async function readLiveState(kubectl: Kubectl, change: Change): Promise<LiveState> {
  const { before, after } = change;
  if (!removesShards(change) && !drainsShards(change)) return {};
  const status = await readCurrentStatus(kubectl, before.name).catch(ignoreFailure('forbidden'));
  // Without the permission to look, assume the worst.
  if (status === undefined) return { removesData: true };
  const undrained = await findUndrained(kubectl, status, totalShardCount(after));
  return {
    removesData: undrained !== undefined,
    memoryAfterMove: estimateMemory(status.shards, activeShardCount(after)),
  };
}

/**
 * The memory in use in the fullest shard, once `count` shards have all slots. It assumes that the
 * slots that move are of one size. Undefined if a shard's memory or slots could not be read.
 */
function estimateMemory(shards: readonly ShardStatus[], count: number): number | undefined {
  const leaving = shards.filter(({ shard, slots }) => shard >= count && slots !== 0);
  if (leaving.length === 0) return 0;
  let movingBytes = 0;
  let movingSlots = 0;
  for (const { memory, slots } of leaving) {
    if (memory === undefined || slots === undefined) return undefined;
    movingBytes += memory.used;
    movingSlots += slots;
  }
  const bytesPerSlot = movingBytes / movingSlots;

  const staying = shards.filter(({ shard }) => shard < count);
  const estimates: number[] = [];
  for (const { memory, slots } of staying) {
    if (memory === undefined || slots === undefined) return undefined;
    const arrivingSlots = Math.max(0, SLOT_COUNT / count - slots);
    estimates.push(memory.used + arrivingSlots * bytesPerSlot);
  }
  return Math.max(...estimates) || undefined;
}

/** Pending until the manager reports that the cluster has the declared layout. */
export async function readPending(kubectl: Kubectl, release: string): Promise<Pending | undefined> {
  return findPending(kubectl, await readCurrentStatus(kubectl, release));
}

/** Pending until the shards from number `first` on have no slots, and get none. */
export async function readUndrained(
  kubectl: Kubectl,
  release: string,
  first: number,
): Promise<Pending | undefined> {
  return findUndrained(kubectl, await readCurrentStatus(kubectl, release), first);
}

async function findPending(kubectl: Kubectl, status: ClusterStatus): Promise<Pending | undefined> {
  const { name, manager, slotsToMove } = status;
  if (manager.state === 'ready') return undefined;
  if (manager.state === 'unknown') {
    const isReady = await isManagerReady(kubectl, name);
    return isReady ? undefined : { text: 'the manager is not ready' };
  }
  if (!isWorking(manager))
    return { text: `the manager cannot continue: ${manager.text}`, isBlocked: true };
  if (slotsToMove === 0) return { text: manager.text };
  const left = `${counted(slotsToMove, 'slot')} left to move`;
  return { text: manager.state === 'moving' ? left : `${left}; ${manager.text}` };
}

/** The manager's pod is ready when its work is done. Reading that needs no permission to exec. */
async function isManagerReady(kubectl: Kubectl, release: string): Promise<boolean> {
  const deployment = await kubectl.get('deployments.apps', managerName(release));
  if (deployment === undefined || !runsCurrentRevision(deployment)) return false;
  return Boolean(deployment.status.readyReplicas);
}

/**
 * This does not wait for a ready manager if it can see the slots: shards whose pods never started
 * keep the manager waiting, and removing them is the way out.
 */
async function findUndrained(
  kubectl: Kubectl,
  status: ClusterStatus,
  first: number,
): Promise<Pending | undefined> {
  const { shards, manager, straySlots } = status;
  const leaving = shards.filter(({ shard }) => shard >= first);
  const areEmpty = leaving.every(({ slots, moving }) => slots === 0 && !moving);
  // A shard that has lost its volumes looks empty too, and its slots are then stray. If all slots
  // are stray, the cluster has not been formed yet.
  const mayHaveLostSlots = straySlots !== 0 && straySlots !== SLOT_COUNT;
  if (areEmpty && !mayHaveLostSlots && manager.state !== 'starting') return undefined;

  const pending = await findPending(kubectl, status);
  if (pending !== undefined) return pending;
  const owner = leaving.find(({ slots }) => slots);
  if (owner === undefined) return undefined;
  return { text: `shard ${owner.shard} still owns slots` };
}
