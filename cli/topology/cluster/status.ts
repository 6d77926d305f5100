import { ReadErrors } from '../../kube';
import {
  CONFIG_DIR,
  checkHealth,
  type Diagnosis,
  groupNumber,
  type InstalledRelease,
  type MemberStatus,
  type Observed,
  observe,
  type Usage,
} from '../../release';
import { counted } from '../../terminal';
import { isWorking, type ManagerStatus, readManager } from './manager';
import {
  type ClusterNode,
  chooseView,
  countSlots,
  describeOwners,
  findSelf,
  parseNodes,
  SLOT_COUNT,
  type SlotRange,
  type View,
} from './nodes';
import { findClusterProblems, findPlacementWarnings } from './problems';

export interface ClusterMember extends MemberStatus {
  /** Its node ID, which is new after the loss of its volume. */
  readonly id?: string;
  /** Whether the scripts keep it from being elected. */
  readonly heldBack?: boolean;
  /** Whether it is sending or receiving slots. */
  readonly moving?: boolean;
  /** Whether it has other owners for some slots than most members. */
  readonly disagrees?: boolean;
}

export interface ShardStatus {
  readonly shard: number;
  /** The name of its StatefulSet. */
  readonly group: string;
  /** Whether it is to give up all its slots. */
  readonly draining: boolean;
  /** How many slots it owns. Undefined if no member that would know has responded. */
  readonly slots?: number;
  readonly ranges: readonly SlotRange[];
  /** How many slots it is to own. Undefined if the manager's Deployment was not seen. */
  readonly share?: number;
  /** Whether a move from or to it is running at this moment. */
  readonly moving: boolean;
  /** The pod that the cluster takes for its master, which may be down. */
  readonly master?: string;
  /** Whether that pod responds as a master. */
  readonly serving: boolean;
  /** These three are the master's. */
  readonly node?: string;
  readonly keys?: number;
  readonly memory?: Usage;
  /** All other members. One that is `inSync` is connected, and can be elected. */
  readonly replicas: readonly { name: string; lag?: number; inSync: boolean }[];
}

export interface ClusterObserved extends Observed<ClusterMember> {
  /** By their numbers. */
  readonly shards: readonly ShardStatus[];
  /** How many slots have yet to move until each shard has its share. */
  readonly slotsToMove: number;
  /** How many slots belong to no shard. Undefined if no member that would know has responded. */
  readonly straySlots?: number;
  readonly manager: ManagerStatus;
}

export type ClusterStatus = ClusterObserved & Diagnosis;

const SECTIONS = {
  moving: `(. ${CONFIG_DIR}/engine.sh; ! is_moving "$LOCALHOST" || echo yes)`,
  nodes: 'query CLUSTER NODES',
};

export async function readStatus(release: InstalledRelease): Promise<ClusterStatus> {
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
    return {
      ...member,
      lag: links.find(({ host }) => host === member.address)?.lag,
      id: self?.id,
      heldBack: self?.flags.includes('nofailover'),
      moving: self && probes[index]?.section('moving') === 'yes',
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
    problems: findClusterProblems(status),
    underWay: isWorking(manager) ? manager.text : undefined,
    unhealthy: isMoving(status)
      ? 'slots are moving'
      : checkHealth(status, failoverObstacle(status)),
  };
}

/** Whether a move is running, or the next one is about to. */
export const isMoving = ({ shards, manager }: ClusterObserved) =>
  manager.state === 'moving' || shards.some(({ moving }) => moving);

function shardStatus(
  group: string,
  members: readonly ClusterMember[],
  view: View,
  shardCount?: number,
): ShardStatus {
  const shard = groupNumber(group);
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
    serving: master?.role === 'master',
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
