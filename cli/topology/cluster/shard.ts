// Derives the status of one shard from its members and from CLUSTER NODES. Here, a node is an entry
// of CLUSTER NODES, not a Kubernetes node.

import { SLOT_COUNT } from '../../../lib/internal';
import { type ClusterNode, countSlots, type View } from './nodes';
import type { ClusterMember, ShardStatus } from './observed';

/** The number at the end of a shard's StatefulSet name: 2 for `cache-shard2`. */
export const shardNumber = (group: string) => Number(/\d+$/.exec(group)?.[0]);

/**
 * @param members the members of this shard
 * @param shardCount how many shards should share the slots, if that is known
 */
export function shardStatus(
  group: string,
  members: readonly ClusterMember[],
  view: View,
  shardCount: number | undefined,
): ShardStatus {
  const shard = shardNumber(group);
  const memberNodes = view.filter((node) => findMember(members, node) !== undefined);
  // A master that has lost its volume matches no member, because its pod now has a new ID. Its node
  // still belongs to this shard if one of the members replicates from it.
  const owners = view
    .filter((node) => memberNodes.includes(node) || hasReplicaAmong(node, memberNodes))
    .filter((node) => node.ranges.length > 0);
  const ranges = owners.flatMap((node) => node.ranges);
  const masterNode = owners.at(0) ?? findMasterWithoutSlots(memberNodes, members.length);
  const master = masterNode && findMember(members, masterNode);
  const replicas = members.filter((member) => member !== master);
  return {
    shard,
    group,
    draining: shardCount !== undefined && shard >= shardCount,
    slots: countSlots(ranges),
    ranges,
    share: shardCount && countEvenShare(shard, shardCount),
    moving: members.some(({ moving }) => moving),
    master: master?.name,
    serving: isServing(master, masterNode),
    node: master?.node,
    keys: master?.keys,
    memory: master?.memory,
    replicas: replicas.map(({ name, lag, connected, heldBack }) => ({
      name,
      lag,
      inSync: connected === true && heldBack === false,
    })),
  };
}

/**
 * The member that is this node. The address is compared only if the member's ID is unknown, because
 * a member that has lost its volume comes back as a new node at the address of the old one.
 */
function findMember(
  members: readonly ClusterMember[],
  node: ClusterNode,
): ClusterMember | undefined {
  return members.find(({ id, address }) => (id ? id === node.id : address === node.address));
}

function hasReplicaAmong(master: ClusterNode, memberNodes: View): boolean {
  return memberNodes.some(({ follows }) => follows === master.id);
}

/** In a shard without slots, the master is the only member, or the one that has a replica. */
function findMasterWithoutSlots(memberNodes: View, memberCount: number): ClusterNode | undefined {
  if (memberCount === 1) return memberNodes.at(0);
  return memberNodes.find((node) => hasReplicaAmong(node, memberNodes));
}

function isServing(master: ClusterMember | undefined, node: ClusterNode | undefined): boolean {
  if (master === undefined || node === undefined) return false;
  const mayBeRunning = master.state === 'running' || master.state === 'node-lost';
  // If kubectl can't reach it, trust the other members. They flag a silent node `fail?` or `fail`.
  if (!master.probed && mayBeRunning) return !node.flags.some((flag) => flag.startsWith('fail'));
  return master.role === 'master';
}

/** How many slots a shard owns once they are spread evenly. A draining shard gets none. */
function countEvenShare(shard: number, shardCount: number): number {
  if (shard >= shardCount) return 0;
  const start = Math.floor((shard * SLOT_COUNT) / shardCount);
  const end = Math.floor(((shard + 1) * SLOT_COUNT) / shardCount);
  return end - start;
}
