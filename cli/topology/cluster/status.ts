import { CommandError } from '../../errors';
import { ReadErrors } from '../../kube';
import {
  CONFIG_DIR,
  canRollBack,
  checkHealth,
  type Diagnosis,
  type InstalledRelease,
  observe,
} from '../../release';
import { counted } from '../../terminal';
import { isWorking, readManager } from './manager';
import {
  type ClusterNode,
  chooseView,
  countSlots,
  describeOwners,
  findSelf,
  parseNodes,
  SLOT_COUNT,
  type View,
} from './nodes';
import type { ClusterMember, ClusterObserved, ShardStatus } from './observed';
import { findClusterProblems, findPlacementWarnings } from './problems';

export type ClusterStatus = ClusterObserved & Diagnosis;

const SECTIONS = {
  moving: `(. ${CONFIG_DIR}/engine.sh; is_still "$LOCALHOST" || echo yes)`,
  nodes: 'query CLUSTER NODES',
};

export async function readStatus(release: InstalledRelease): Promise<ClusterStatus> {
  const status = await readOnce(release);
  // Members are asked at slightly different times, and a failover may have come in between.
  const isTorn = status.members.some(({ disagrees }) => disagrees) && !isMoving(status);
  return isTorn ? readOnce(release) : status;
}

async function readOnce(release: InstalledRelease): Promise<ClusterStatus> {
  const errors = new ReadErrors();
  const [{ observed, probes }, manager] = await Promise.all([
    observe(release, errors, SECTIONS),
    readManager(release, errors),
  ]);
  const views = probes.map((probe) => parseNodes(probe?.section('nodes') ?? ''));
  const view = chooseView(views.filter((each) => each.length > 0));
  const links = probes.flatMap((probe) => probe?.info.replicas ?? []);
  const members = observed.members.map((member, index): ClusterMember => {
    const self = findSelf(views[index]);
    const owners = describeOwners(views[index]);
    const downFor = Number(probes[index]?.info.get('master_link_down_since_seconds'));
    return {
      ...member,
      lag: links.find(({ host }) => host === member.address)?.lag,
      id: self?.id,
      heldBack: self?.flags.includes('nofailover'),
      moving: self && probes[index]?.section('moving') === 'yes',
      disconnectedAt:
        downFor >= 0
          ? `${new Date(Date.now() - downFor * 1000).toISOString().slice(0, 19)}Z`
          : undefined,
      disagrees: self && owners !== '' && owners !== describeOwners(view),
    };
  });
  // Members that are new say that there are no slots, whatever the silent ones own.
  const isKnown = describeOwners(view) !== '' || members.every(({ id }) => id);
  const shards = release.groups.map(({ statefulSet: { metadata } }) => {
    const own = members.filter(({ group }) => group === metadata.name);
    const shard = shardStatus(metadata.name, own, view, manager.shardCount);
    return isKnown ? shard : { ...shard, slots: undefined };
  });
  const status: ClusterObserved = {
    ...observed,
    canRollBack:
      manager.state === 'removed-shard'
        ? await canRollBack(release.kubectl, release.name)
        : observed.canRollBack,
    members,
    shards,
    slotsToMove: shards.reduce(
      (sum, { slots = 0, share = slots }) => sum + Math.max(0, slots - share),
      0,
    ),
    straySlots: isKnown
      ? SLOT_COUNT - countSlots(shards.flatMap(({ ranges }) => ranges))
      : undefined,
    manager,
  };
  return {
    ...status,
    warnings: [...status.warnings, ...findPlacementWarnings(status)],
    problems: findClusterProblems(status, isOnlyMoving(status)),
    underWay: isWorking(manager) ? manager.text : undefined,
    unhealthy: isOnlyMoving(status)
      ? 'slots are moving'
      : checkHealth(status, failoverObstacle(status)),
  };
}

/** Whether a move is running, or the next one is about to. */
export const isMoving = ({ shards, members, manager, slotsToMove }: ClusterObserved) =>
  shards.some(({ moving }) => moving) ||
  manager.state === 'moving' ||
  (manager.state === 'waiting' && slotsToMove > 0 && members.every(({ role }) => role));

/** Whether a move explains why members are held back, and no failure is more urgent. */
export const isOnlyMoving = (status: ClusterObserved) =>
  isMoving(status) && status.members.every(({ role }) => role);

/**
 * The shard of a group, or else of a pod.
 *
 * @throws CommandError if neither names one
 */
export function findShard(
  { name, shards, members }: ClusterObserved,
  group?: string,
  pod?: string,
) {
  const wanted = group ?? members.find((member) => member.name === pod)?.group;
  const shard = shards.find((each) => each.group === wanted);
  if (shard !== undefined) return shard;
  throw new CommandError(
    pod === undefined
      ? `choose a shard of ${name} with --shard, from 0 to ${shards.at(-1)?.shard}; see status`
      : `${pod} is not a member of ${name}; status lists them`,
  );
}

/** The name of a shard's StatefulSet ends with its number. */
const shardNumber = (group: string) => Number(/\d+$/.exec(group)?.[0]);

export function selectGroup({ name, groups }: InstalledRelease, shard: string) {
  const numbers = groups.map(({ statefulSet }) => String(shardNumber(statefulSet.metadata.name)));
  if (numbers.includes(shard)) return groups[numbers.indexOf(shard)];
  throw new CommandError(`${name} has no shard ${shard}; its shards are ${numbers.join(', ')}`);
}

function shardStatus(
  group: string,
  members: readonly ClusterMember[],
  view: View,
  shardCount?: number,
): ShardStatus {
  const shard = shardNumber(group);
  // A member that has lost its volume has the address of its former self, but not its ID.
  const findMember = (node: ClusterNode) =>
    members.find(({ id, address }) => (id ? id === node.id : address === node.address));
  const nodes = view.filter(findMember);
  const isFollowed = ({ id }: ClusterNode) => nodes.some(({ follows }) => follows === id);
  const owners = view.filter(
    (node) => node.ranges.length > 0 && (nodes.includes(node) || isFollowed(node)),
  );
  const [leader] =
    owners.length > 0 ? owners : nodes.filter((node) => members.length === 1 || isFollowed(node));
  const master = leader && findMember(leader);
  const isHidden = master && !master.probed && ['running', 'node-lost'].includes(master.state);
  const ranges = owners.flatMap((node) => node.ranges);
  const firstSlot = (each: number, count: number) =>
    Math.floor((Math.min(each, count) * SLOT_COUNT) / count);
  return {
    shard,
    group,
    draining: shardCount !== undefined && shard >= shardCount,
    slots: countSlots(ranges),
    ranges,
    share: shardCount && firstSlot(shard + 1, shardCount) - firstSlot(shard, shardCount),
    moving: members.some(({ moving }) => moving),
    master: master?.name,
    serving: isHidden
      ? !leader.flags.some((flag) => flag.startsWith('fail'))
      : master?.role === 'master',
    node: master?.node,
    keys: master?.keys,
    memory: master?.memory,
    replicas: members
      .filter((member) => member !== master)
      .map(({ name, lag, connected, heldBack }) => ({
        name,
        lag,
        inSync: connected === true && heldBack === false,
      })),
  };
}

function failoverObstacle({ shards, members, straySlots }: ClusterObserved): string | undefined {
  const headless = shards.find(({ serving }) => !serving);
  const behind = shards.flatMap(({ replicas }) => replicas).find(({ inSync }) => !inSync);
  return [
    headless && `shard ${headless.shard} has no master`,
    straySlots && `no shard owns ${counted(straySlots, 'slot')}`,
    behind && `${behind.name} is not in sync`,
    members.some(({ disagrees }) => disagrees) && 'the members disagree on who owns the slots',
  ].find((each): each is string => Boolean(each));
}
