import { areMostMembersUnprobed, countKeys, describeRisk, formatUsage } from '../../release';
import { counted, size } from '../../units';
import type { Summary } from '../summary-types';
import { isBlocked, type ManagerStatus } from './manager';
import type { ClusterMember, ShardStatus } from './observed';
import { type ClusterStatus, isMovingWithAllMembersUp } from './status';

export function summarize(status: ClusterStatus): Summary {
  const { shards, manager } = status;
  const servingCount = shards.filter((shard) => shard.serving).length;
  const masters = `${servingCount} of ${counted(shards.length, 'shard')}`;
  return {
    master: areMostMembersUnprobed(status) ? 'not seen' : masters,
    roles: [
      ['shards', describeShards(status)],
      ['slots', describeMove(status)],
      ['failover', describeFailover(status)],
      ['manager', describeManager(manager)],
    ],
    features: [],
    table: [
      ['SHARD', 'SLOTS', 'KEYS', 'MEMORY', 'MASTER', 'NODE', 'REPLICAS', 'LAG'],
      ...shards.map((shard) => formatRow(status, shard)),
    ],
  };
}

/** For example `4, 1 of them draining, with 120 keys`. */
function describeShards({ shards, members }: ClusterStatus): string {
  const parts = [String(shards.length)];
  const draining = shards.filter((shard) => shard.draining).length;
  if (draining > 0) parts.push(`${draining} of them draining`);
  const keys = countKeys(members);
  if (keys !== undefined) parts.push(`with ${counted(keys, 'key')}`);
  return parts.join(', ');
}

/** For example `4096 left to move, now from shard 0 to shard 3`. */
function describeMove({ shards, slotsToMove }: ClusterStatus): string | undefined {
  if (slotsToMove === 0) return undefined;
  // A shard sends slots while it has more than its share, and receives them while it has fewer. One
  // that has reached its share is only deleting the keys that it has sent.
  const moving = shards.filter((shard) => shard.moving);
  const sources = moving.filter(({ slots = 0, share = 0 }) => slots > share);
  const targets = moving.filter(({ slots = 0, share = 0 }) => slots < share);
  const route: string[] = [];
  if (sources.length > 0) route.push(`from shard ${listNumbers(sources)}`);
  if (targets.length > 0) route.push(`to shard ${listNumbers(targets)}`);

  const progress = `${slotsToMove} left to move`;
  return route.length === 0 ? progress : `${progress}, now ${route.join(' ')}`;
}

const listNumbers = (shards: readonly ShardStatus[]) => shards.map(({ shard }) => shard).join(', ');

function describeFailover(status: ClusterStatus): string | undefined {
  const hasReplicas = status.members.length > status.shards.length;
  if (areMostMembersUnprobed(status) || !hasReplicas) return undefined;
  if (isMovingWithAllMembersUp(status)) return 'off in a shard while it receives slots';
  if (status.unhealthy !== undefined) return describeRisk(status);
  return 'ready in every shard';
}

function describeManager(manager: ManagerStatus): string {
  if (isBlocked(manager) || manager.state === 'down') return `${manager.state}; see the problems`;
  if (manager.state === 'moving') return 'moving slots';
  return manager.state === 'waiting' ? `waiting: ${manager.text}` : manager.text;
}

function formatRow(status: ClusterStatus, shard: ShardStatus): string[] {
  const replicas = shard.replicas.map(({ name }) => formatPod(status, shard, name));
  const lags = shard.replicas.map(({ lag }) => lag).filter((lag) => lag !== undefined);
  return [
    shard.draining ? `${shard.shard} (draining)` : String(shard.shard),
    formatSlotCount(status, shard),
    String(shard.keys ?? ''),
    formatUsage(shard.memory) ?? '',
    formatMaster(status, shard),
    shard.node ?? '',
    replicas.join(', '),
    lags.length > 0 ? size(Math.max(...lags)) : '',
  ];
}

/** For example `5461`, or `5461 -> 4096` during a move. */
function formatSlotCount({ slotsToMove }: ClusterStatus, { slots, share }: ShardStatus): string {
  const current = String(slots ?? '?');
  return slotsToMove > 0 && slots !== share ? `${current} -> ${share}` : current;
}

function formatMaster(status: ClusterStatus, shard: ShardStatus): string {
  if (shard.master !== undefined) return formatPod(status, shard, shard.master);
  return shard.slots === undefined ? '?' : 'none';
}

/** For example `cache-shard0-1 (held back)`. */
function formatPod({ members }: ClusterStatus, shard: ShardStatus, pod: string): string {
  const member = members.find(({ name }) => name === pod);
  const condition = member && describeCondition(member, shard);
  return condition ? `${pod} (${condition})` : pod;
}

/** Undefined for a member that is fine. */
function describeCondition(member: ClusterMember, shard: ShardStatus): string | undefined {
  const shouldBeReplica = member.name !== shard.master;
  if (member.state !== 'running') return 'down';
  if (!member.probed) return 'not seen';
  if (member.role === undefined) return 'not responding';
  if (shouldBeReplica && member.role === 'master') return 'not joined';
  if (member.connected === false) return 'not connected';
  if (shouldBeReplica && member.heldBack) return 'held back';
  return undefined;
}
