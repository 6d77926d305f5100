// What `diff` and `apply` need to know to change the number of shards.

import { type Kubectl, unless } from '../../kube';
import { findRelease, type RenderedRelease } from '../../release';
import { counted } from '../../terminal';
import { listSets } from '../change';
import type { Change, LiveState, Pending } from '../topology';
import { isWorking } from './manager';
import { SLOT_COUNT } from './nodes';
import type { ShardStatus } from './observed';
import { type ClusterStatus, readStatus } from './status';

export const managerName = (release: string) => `${release}-manager`;

export const managerVariable = (release: RenderedRelease, variable: string) =>
  release
    .find('Deployment')
    ?.spec.template.spec.containers.flatMap(({ env = [] }) => env)
    .find(({ name }) => name === variable)?.value;

/** The number of all shards, including those that are draining. */
export const allShards = (release: RenderedRelease) => listSets(release).length;

/** The number of shards that share the slots: the setting `shards`. */
export const shardCount = (release: RenderedRelease) =>
  Number(managerVariable(release, 'SHARD_COUNT') ?? allShards(release));

export const removesShards = ({ before, after }: Change) => allShards(after) < allShards(before);

/** Whether a removed shard may have slots, or may still get some. */
export const removesSlots = (change: Change) =>
  removesShards(change) &&
  (shardCount(change.before) > allShards(change.after) || change.live.removesData === true);

/** Whether slots must move into fewer shards. */
export const drains = (change: Change) =>
  shardCount(change.after) < shardCount(change.before) || removesSlots(change);

const currentStatus = async (kubectl: Kubectl, release: string) =>
  readStatus(await findRelease(kubectl, release));

export async function readLiveState(kubectl: Kubectl, change: Change): Promise<LiveState> {
  const { before, after } = change;
  if (!removesShards(change) && !drains(change)) return {};
  const status = await currentStatus(kubectl, before.name).catch(unless('forbidden'));
  if (status === undefined) return { removesData: true };
  return {
    removesData: (await findUndrained(kubectl, status, allShards(after))) !== undefined,
    memoryAfterMove: estimateMemory(status.shards, shardCount(after)),
  };
}

/**
 * The memory in use in the fullest shard, once `count` shards have all slots. It assumes that the
 * slots that move are of one size.
 */
function estimateMemory(shards: readonly ShardStatus[], count: number): number | undefined {
  const leaving = shards.filter(({ shard, slots }) => shard >= count && slots !== 0);
  if (leaving.length === 0) return 0;
  const sum = (values: (number | undefined)[]) =>
    values.reduce((total: number, each) => total + Number(each), 0);
  const slotSize =
    sum(leaving.map(({ memory }) => memory?.used)) / sum(leaving.map(({ slots }) => slots));
  const sizes = shards
    .filter(({ shard }) => shard < count)
    .map(({ memory, slots }) => {
      const arriving = Math.max(0, SLOT_COUNT / count - Number(slots));
      return Number(memory?.used) + arriving * slotSize;
    });
  // Anything that could not be read makes it NaN.
  return Math.max(...sizes) || undefined;
}

/** Pending until the manager reports that the cluster has the declared layout. */
export const readPending = async (kubectl: Kubectl, release: string) =>
  findPending(kubectl, await currentStatus(kubectl, release));

/** Pending until the shards from this number on have no slots, and get none. */
export const readUndrained = async (kubectl: Kubectl, release: string, first: number) =>
  findUndrained(kubectl, await currentStatus(kubectl, release), first);

async function findPending(kubectl: Kubectl, status: ClusterStatus): Promise<Pending | undefined> {
  const { name, manager, slotsToMove } = status;
  if (manager.state === 'ready') return undefined;
  if (manager.state === 'unknown') {
    // Without the permission to exec, its readiness says the same, but not why.
    const { metadata, status: seen } =
      (await kubectl.get('deployments.apps', managerName(name))) ?? {};
    const isCurrent = seen?.observedGeneration === metadata?.generation && seen?.updatedReplicas;
    return isCurrent && seen?.readyReplicas ? undefined : { text: 'the manager is not ready' };
  }
  if (!isWorking(manager))
    return { text: `the manager cannot continue: ${manager.text}`, isBlocked: true };
  if (slotsToMove === 0) return { text: manager.text };
  const left = `${counted(slotsToMove, 'slot')} left to move`;
  return { text: manager.state === 'moving' ? left : `${left}; ${manager.text}` };
}

/**
 * This does not wait for a ready manager if it can see the slots: shards whose pods never started
 * keep the manager waiting, and removing them is the way out.
 */
async function findUndrained(kubectl: Kubectl, status: ClusterStatus, first: number) {
  const { shards, manager, straySlots } = status;
  const leaving = shards.filter(({ shard }) => shard >= first);
  const isEmpty =
    leaving.every(({ slots, moving }) => slots === 0 && !moving) &&
    // The slots of a shard that has lost its volumes belong to no shard.
    (straySlots === 0 || straySlots === SLOT_COUNT);
  if (isEmpty && manager.state !== 'starting') return undefined;
  const owner = leaving.find(({ slots }) => slots);
  const pending = await findPending(kubectl, status);
  return pending ?? (owner && { text: `shard ${owner.shard} still owns slots` });
}
