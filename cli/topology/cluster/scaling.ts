// What `diff` and `apply` need to know to change the number of shards. The manager is the pod that
// moves the slots. Before a shard is removed, it is drained: all its slots move to other shards.

import { managerName, SLOT_COUNT } from '../../../lib/internal';
import { findVariable, ignoreFailure, type Kubectl } from '../../kube';
import { findRelease, type RenderedRelease } from '../../release';
import { counted } from '../../units';
import { listSets } from '../change';
import type { Action, Pending } from '../step-types';
import type { Change, LiveState } from '../topology';
import { isWorking, runsCurrentRevision } from './manager';
import { ownsSlots, type ShardStatus } from './observed';
import { type ClusterStatus, readStatus } from './status';

/** The value of an environment variable in the manager's Deployment. */
export function managerVariable(release: RenderedRelease, variable: string): string | undefined {
  const containers = release.find('Deployment')?.spec.template.spec.containers ?? [];
  return findVariable(containers, variable);
}

/** The number of all shards: 4 with `shards: 3` and `drainingShards: 1`. */
export const totalShardCount = (release: RenderedRelease) => listSets(release).length;

/** The number of shards that share the slots: the setting `shards`. */
export const activeShardCount = (release: RenderedRelease) =>
  Number(managerVariable(release, 'SHARD_COUNT') ?? totalShardCount(release));

export const removesShards = ({ before, after }: Change) =>
  totalShardCount(after) < totalShardCount(before);

/** Whether the change removes a shard that may own slots, or may still receive some. */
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
  const pendingDrain = await findPendingDrain(kubectl, status, totalShardCount(after));
  return {
    removesData: pendingDrain !== undefined,
    memoryAfterMove: estimateMemory(status.shards, activeShardCount(after)),
  };
}

/**
 * The memory in use in the fullest shard, once all slots have moved to `targetShardCount` shards.
 * It assumes that all moving slots have the same size. Undefined if a shard's memory or slots could
 * not be read.
 *
 * For example, from 4 shards of 300 MB each to 3 shards, each gets another 100 MB, and has 400 MB.
 */
function estimateMemory(
  shards: readonly ShardStatus[],
  targetShardCount: number,
): number | undefined {
  const leavingShards = shards.filter(
    ({ shard, slots }) => shard >= targetShardCount && slots !== 0,
  );
  // No data moves, so no shard needs any room.
  if (leavingShards.length === 0) return 0;
  let movingBytes = 0;
  let movingSlots = 0;
  for (const { memory, slots } of leavingShards) {
    if (memory === undefined || slots === undefined) return undefined;
    movingBytes += memory.used;
    movingSlots += slots;
  }
  const bytesPerSlot = movingBytes / movingSlots;

  const stayingShards = shards.filter(({ shard }) => shard < targetShardCount);
  const estimates: number[] = [];
  for (const { memory, slots } of stayingShards) {
    if (memory === undefined || slots === undefined) return undefined;
    const arrivingSlots = Math.max(0, SLOT_COUNT / targetShardCount - slots);
    estimates.push(memory.used + arrivingSlots * bytesPerSlot);
  }
  const fullest = Math.max(...estimates);
  return fullest === 0 ? undefined : fullest;
}

/** Waits until the cluster has the declared layout. */
export function awaitData({ name }: RenderedRelease): Extract<Action, { kind: 'wait' }> {
  return {
    kind: 'wait',
    deployment: managerName(name),
    readPending: async (kubectl) => findPending(kubectl, await readCurrentStatus(kubectl, name)),
  };
}

/** What remains of the drain of shard `firstLeaving` and later ones. Undefined once it is done. */
export async function readUndrained(
  kubectl: Kubectl,
  release: string,
  firstLeaving: number,
): Promise<Pending | undefined> {
  return findPendingDrain(kubectl, await readCurrentStatus(kubectl, release), firstLeaving);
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
  const progress = `${counted(slotsToMove, 'slot')} left to move`;
  return { text: manager.state === 'moving' ? progress : `${progress}; ${manager.text}` };
}

/** The manager's pod is ready when its work is done. Reading that needs no permission to exec. */
async function isManagerReady(kubectl: Kubectl, release: string): Promise<boolean> {
  const deployment = await kubectl.get('deployments.apps', managerName(release));
  if (deployment === undefined || !runsCurrentRevision(deployment)) return false;
  return Boolean(deployment.status.readyReplicas);
}

/**
 * The drain is done once the leaving shards are empty, even if the manager is not ready. A shard
 * whose pods never started keeps the manager waiting, and the user must be able to remove it.
 */
async function findPendingDrain(
  kubectl: Kubectl,
  status: ClusterStatus,
  firstLeaving: number,
): Promise<Pending | undefined> {
  const { shards, manager, straySlots } = status;
  const leavingShards = shards.filter(({ shard }) => shard >= firstLeaving);
  const areEmpty = leavingShards.every(({ slots, moving }) => slots === 0 && !moving);
  // A shard that has lost its volumes looks empty too, but its slots are then stray: they have no
  // owner. If all slots are stray, nothing is lost, because the cluster has not been formed yet.
  const mayHaveLostSlots = straySlots !== 0 && straySlots !== SLOT_COUNT;
  if (areEmpty && !mayHaveLostSlots && manager.state !== 'starting') return undefined;

  const pending = await findPending(kubectl, status);
  if (pending !== undefined) return pending;
  const owner = leavingShards.find(ownsSlots);
  if (owner === undefined) return undefined;
  return { text: `shard ${owner.shard} still owns slots` };
}
