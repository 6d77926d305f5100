// Reads the status of a cluster. A probe is one `kubectl exec` that reads a member's whole state.
// A view is what one member knows of the cluster: its reply to CLUSTER NODES.

import { SCRIPTS_PATH, SLOT_COUNT } from '../../../lib/internal';
import { CommandError } from '../../errors';
import { ReadErrors } from '../../kube';
import {
  type Diagnosis,
  findUnhealthyReason,
  type InstalledGroup,
  type InstalledRelease,
  type MemberProbe,
  type MemberStatus,
  observe,
} from '../../release';
import { counted } from '../../units';
import { BUS_SECTIONS, readBusKey } from './bus';
import { isWorking, readManager } from './manager';
import { chooseView, countSlots, findSelf, ownershipKey, parseNodes, type View } from './nodes';
import type { ClusterMember, ClusterObserved, ShardStatus } from './observed';
import { findClusterProblems, findPlacementWarnings } from './problems';
import { shardNumber, shardStatus } from './shard';

export type ClusterStatus = ClusterObserved & Diagnosis;

/** The sections that this topology adds to the probe, each with the shell code that prints it. */
const SECTIONS = {
  // Prints `yes` while the member sends or receives slots, or does not answer.
  moving: `(. ${SCRIPTS_PATH}/engine.sh; is_still "$LOCALHOST" || echo yes)`,
  state: 'query CLUSTER INFO',
  nodes: 'query CLUSTER NODES',
  ...BUS_SECTIONS,
};

export async function readStatus(release: InstalledRelease): Promise<ClusterStatus> {
  const status = await readOnce(release);
  // The members are probed at slightly different times, so a failover in between makes them seem to
  // disagree. A second reading rules that out.
  const isInconsistent =
    status.members.some(({ disagrees }) => disagrees) && !areSlotsMoving(status);
  return isInconsistent ? readOnce(release) : status;
}

async function readOnce(release: InstalledRelease): Promise<ClusterStatus> {
  const errors = new ReadErrors();
  const [{ observed, probes }, manager] = await Promise.all([
    observe(release, errors, SECTIONS),
    readManager(release, errors),
  ]);
  const views = probes.map(readView);
  const commonView = chooseView(views.filter((view) => view.length > 0));
  // A replica's lag comes from its master's INFO, which lists the replicas by address.
  const replicaLinks = probes.flatMap((probe) => probe?.info.replicas ?? []);
  const members = observed.members.map((member, index) => {
    const link = replicaLinks.find(({ host }) => host === member.address);
    const status = toClusterMember({ ...member, lag: link?.lag }, probes[index], commonView);
    return { ...status, busKey: readBusKey(probes[index]) };
  });

  // A new member sees no slots at all. So a view without slots is trusted only if all members have
  // responded.
  const areSlotsKnown = hasSlots(commonView) || members.every(({ id }) => id !== undefined);
  const shards = release.groups.map(({ statefulSet }) => {
    const { name } = statefulSet.metadata;
    const inShard = members.filter(({ group }) => group === name);
    // Nothing drains a shard that the manager does not list.
    const shardCount = manager.state === 'removed-shard' ? undefined : manager.shardCount;
    const shard = shardStatus(name, inShard, commonView, shardCount);
    return areSlotsKnown ? shard : { ...shard, slots: undefined };
  });
  const ownedSlots = countSlots(shards.flatMap(({ ranges }) => ranges));
  return diagnose({
    ...observed,
    members,
    shards,
    slotsToMove: countSlotsToMove(shards),
    straySlots: areSlotsKnown ? SLOT_COUNT - ownedSlots : undefined,
    manager,
  });
}

const readView = (probe: MemberProbe | undefined) => parseNodes(probe?.section('nodes') ?? '');

const hasSlots = (view: View) => view.some(({ ranges }) => ranges.length > 0);

function toClusterMember(
  member: MemberStatus,
  probe: MemberProbe | undefined,
  commonView: View,
): ClusterMember {
  const view = readView(probe);
  const self = findSelf(view);
  const disconnectedAt = probe && findDisconnectionTime(probe);
  if (self === undefined) return { ...member, disconnectedAt };
  // Clients write only to a master that has slots.
  const isIdleMaster = member.role === 'master' && self.ranges.length === 0;
  // The probe's write has no key, so it does not get this error.
  const isDown = self.ranges.length > 0 && probe?.section('state').includes('cluster_state:fail');
  const error = isDown ? 'CLUSTERDOWN, as when it cannot reach most masters' : member.error;
  return {
    ...member,
    error: isIdleMaster ? undefined : error,
    id: self.id,
    heldBack: self.flags.includes('nofailover'),
    moving: probe?.section('moving') === 'yes',
    openSlots: member.role === 'master' ? self.openSlots : undefined,
    disconnectedAt,
    disagrees: hasSlots(view) && ownershipKey(view) !== ownershipKey(commonView),
  };
}

/** When a replica lost its master, such as `2026-12-24T02:00:10Z`. */
function findDisconnectionTime({ info }: MemberProbe): string | undefined {
  // The field is absent while the replica is connected, and -1 if it never was.
  const seconds = Number(info.get('master_link_down_since_seconds'));
  if (Number.isNaN(seconds) || seconds < 0) return undefined;
  const time = new Date(Date.now() - seconds * 1000);
  return time.toISOString().replace(/\.\d+Z$/, 'Z');
}

/** Adds up the slots that each shard owns beyond its even share. */
function countSlotsToMove(shards: readonly ShardStatus[]): number {
  let surplus = 0;
  for (const { slots, share } of shards) {
    if (slots !== undefined && share !== undefined && slots > share) surplus += slots - share;
  }
  return surplus;
}

function diagnose(status: ClusterObserved): ClusterStatus {
  const { manager } = status;
  return {
    ...status,
    warnings: [...status.warnings, ...findPlacementWarnings(status)],
    problems: findClusterProblems(status, isMovingWithAllMembersUp(status)),
    underWay: isWorking(manager) ? manager.text : undefined,
    unhealthy: isMovingWithAllMembersUp(status)
      ? 'slots are moving'
      : findUnhealthyReason(status, findFailoverObstacle(status)),
  };
}

/** Why some shard could not replace its master right now. Undefined if each could. */
function findFailoverObstacle({
  shards,
  members,
  straySlots = 0,
}: ClusterObserved): string | undefined {
  const masterless = shards.find(({ serving }) => !serving);
  if (masterless) return `shard ${masterless.shard} has no master`;
  if (straySlots !== 0) return `no shard owns ${counted(straySlots, 'slot')}`;
  const outOfSync = shards.flatMap(({ replicas }) => replicas).find(({ inSync }) => !inSync);
  if (outOfSync) return `${outOfSync.name} is not in sync`;
  const heldBack = members.find((member) => member.heldBack);
  if (heldBack) return `${heldBack.name} is held back`;
  if (members.some(({ disagrees }) => disagrees))
    return 'the members disagree on who owns the slots';
  return undefined;
}

/** Whether a move of slots is running, or the next one is about to. */
export function areSlotsMoving(status: ClusterObserved): boolean {
  const { shards, manager, slotsToMove } = status;
  if (manager.state === 'moving' || shards.some(({ moving }) => moving)) return true;
  return manager.state === 'waiting' && slotsToMove > 0 && allMembersRespond(status);
}

/** In this state, the move explains why some members are held back, so that is not a problem. */
export function isMovingWithAllMembersUp(status: ClusterObserved): boolean {
  return areSlotsMoving(status) && allMembersRespond(status);
}

function allMembersRespond({ members }: ClusterObserved): boolean {
  return members.every(({ role }) => role !== undefined);
}

/**
 * The shard that the user has named, by its group or by one of its pods. The group has precedence.
 *
 * @throws CommandError if neither names one
 */
export function findShard(status: ClusterObserved, group?: string, pod?: string): ShardStatus {
  const { name, shards, members } = status;
  const wanted = group ?? members.find((member) => member.name === pod)?.group;
  const found = shards.find((shard) => shard.group === wanted);
  if (found !== undefined) return found;
  if (pod !== undefined)
    throw new CommandError(`${pod} is not a member of ${name}; status lists them`);
  const last = shards.at(-1)?.shard;
  throw new CommandError(`choose a shard of ${name} with --shard, from 0 to ${last}; see status`);
}

export function findShardOfPod(status: ClusterObserved, pod: string): ShardStatus {
  return findShard(status, undefined, pod);
}

export function selectGroup({ name, groups }: InstalledRelease, shard: string): InstalledGroup {
  const numbers = groups.map(({ statefulSet }) => String(shardNumber(statefulSet.metadata.name)));
  if (numbers.includes(shard)) return groups[numbers.indexOf(shard)];
  throw new CommandError(`${name} has no shard ${shard}; its shards are ${numbers.join(', ')}`);
}
