// The problems that only a cluster can have. `findProblems` merges them with those that any release
// can have. The manager is the pod that joins the members and moves slots between the shards.

import { managerName, REDIS_PORT } from '../../../lib/internal';
import { cliCommand, kubectlLine, nameOr } from '../../command-lines';
import {
  adviseApply,
  adviseRollback,
  areMostMembersUnprobed,
  findProblems,
  findSeveralMasters,
  isUnseen,
  type Problem,
  REDEPLOY,
  redisCliLine,
} from '../../release';
import { counted } from '../../units';
import { findBusProblems } from './bus';
import { type BlockedState, isBlocked } from './manager';
import {
  type ClusterMember,
  type ClusterObserved,
  describeOpenSlots,
  ownsSlots,
  type ShardStatus,
} from './observed';

const NO_MASTER_PAGE = 'operate-shards/a-shard-has-no-master';
const MANAGER_PAGE = 'operate-shards/the-manager-is-not-ready';

/** @param areSlotsMoving whether slots are moving, and all members respond */
export function findClusterProblems(status: ClusterObserved, areSlotsMoving: boolean): Problem[] {
  const memberProblems = findProblems(status, {
    rootCauses: [],
    replication: () => findReplicationProblems(status, areSlotsMoving),
    features: [...findOpenSlots(status), ...findManagerDown(status)],
  });
  return [
    ...findBusProblems(status),
    ...findDeletedShards(status),
    ...findManagerBlocked(status),
    ...memberProblems,
  ];
}

function findDeletedShards({ shards, manager }: ClusterObserved): Problem[] {
  const declared = Array.from({ length: manager.shardCount ?? 0 }, (_, number) => number);
  return declared
    .filter((number) => !shards.some(({ shard }) => shard === number))
    .map((number) => ({
      what: `shard ${number} has no StatefulSet. ${REDEPLOY}`,
      page: NO_MASTER_PAGE,
    }));
}

function findReplicationProblems(status: ClusterObserved, areSlotsMoving: boolean): Problem[] {
  if (areMostMembersUnprobed(status)) return [];
  const { shards, update } = status;
  const outages = [
    ...shards.flatMap((shard) => findMissingMaster(status, shard)),
    ...findStraySlots(status),
  ];
  // During a move or an update, it is normal that the members briefly disagree on the owners of
  // slots, and that replicas can't be elected.
  if (areSlotsMoving || update !== undefined) return outages;
  return [
    ...outages,
    ...findDisagreement(status),
    ...shards.flatMap((shard) => findReplicaProblems(status, shard)),
  ];
}

function findMissingMaster(
  { name, namespace, members }: ClusterObserved,
  shard: ShardStatus,
): Problem[] {
  if (shard.serving || !ownsSlots(shard)) return [];
  const what = `shard ${shard.shard} has no master, so commands for its ${shard.slots} slots fail`;

  const replicas = members.filter(({ group, role }) => group === shard.group && role === 'replica');
  // A replica is held back from elections while it may lack some of its master's data.
  const areAllHeldBack = replicas.length > 0 && replicas.every(({ heldBack }) => heldBack);
  if (shard.master === undefined || !areAllHeldBack) return [{ what, page: NO_MASTER_PAGE }];
  return [
    {
      what:
        `${what}. It waits for ${shard.master}, which may have data that no replica has. ` +
        'If that pod cannot come back, promote a replica',
      page: NO_MASTER_PAGE,
      next: cliCommand(namespace, 'promote', name, '--shard', String(shard.shard)),
    },
  ];
}

const hasStoppedShard = ({ scaled }: ClusterObserved) =>
  scaled.some(({ replicas }) => replicas === 0);

function findStraySlots(status: ClusterObserved): Problem[] {
  const { straySlots = 0, manager } = status;
  // A blocked manager or a stopped shard is reported as the cause instead.
  if (straySlots === 0 || isBlocked(manager) || hasStoppedShard(status)) return [];
  const what = `no shard owns ${counted(straySlots, 'slot')}, so commands for their keys fail`;
  return [{ what, page: MANAGER_PAGE }];
}

function findDisagreement({ members, manager }: ClusterObserved): Problem[] {
  const dissenters = members.filter(({ disagrees }) => disagrees).map(({ name }) => name);
  if (dissenters.length === 0 || isBlocked(manager)) return [];
  const what = `the owners of some slots are different in the view of ${dissenters.join(', ')}`;
  return [{ what, page: MANAGER_PAGE }];
}

function findReplicaProblems({ members }: ClusterObserved, shard: ShardStatus): Problem[] {
  const { serving, replicas } = shard;
  if (!serving || !ownsSlots(shard) || replicas.length === 0) return [];
  const inShard = members.filter(({ group }) => group === shard.group);
  const mayFailOver = replicas.some(({ inSync }) => inSync) || inShard.some(isUnseen);
  if (mayFailOver) return findSeveralMasters(inShard, MANAGER_PAGE);
  const what = `shard ${shard.shard} has no replica that can take over right now`;
  return [{ what, page: 'alerts/RedisShardReplicaMissing' }];
}

function findOpenSlots(status: ClusterObserved): Problem[] {
  const master = status.members.find(({ openSlots }) => openSlots?.length);
  if (master === undefined) return [];
  // With 127.0.0.1, another member would try to move the keys to itself.
  const address = `${nameOr('ADDRESS', master.address)}:${REDIS_PORT}`;
  return [
    {
      what: `${describeOpenSlots(status)}, so backups and scaling fail. Finish the move`,
      page: 'operate-shards/a-slot-is-half-moved',
      next: redisCliLine(status.namespace, master.name, '--cluster', 'fix', address),
    },
  ];
}

function findManagerDown({ manager }: ClusterObserved): Problem[] {
  if (manager.state !== 'down') return [];
  return [
    {
      what:
        `the manager is not running: ${manager.text}. Failover still works, but no slot moves ` +
        'and no new member joins',
      page: MANAGER_PAGE,
      logTail: manager.logTail,
    },
  ];
}

function findManagerBlocked(status: ClusterObserved): Problem[] {
  const { name, namespace, manager, shards, backups } = status;
  if (!isBlocked(manager)) return [];
  const log = kubectlLine(namespace, 'logs', `deployment/${managerName(name)}`);
  const lostShards = shards
    .filter(({ slots, draining }) => slots === 0 && !draining)
    .map(({ shard }) => shard);
  const backup = backups ? 'latest' : 'FILE';
  // For each state, the fields that differ from those of the default problem at the end.
  const remedies: Record<BlockedState, Partial<Problem>> = {
    foreign: { risk: 'failover' },
    'lost-shard': {
      risk: 'failover',
      page: 'operate-shards/restore-a-lost-shard',
      what: `${manager.text}. Restore a backup, or "empty" to go on without those keys`,
      next: cliCommand(namespace, 'restore', backup, name, '--shard', lostShards.join(',')),
    },
    'removed-shard': {
      what: `${manager.text}. Put it back, and drain it first`,
      risk: 'failover',
      next: adviseRollback(status),
    },
    conflict: { risk: 'failover', next: log },
    unowned: { risk: 'failover', next: log },
    'no-room': {
      what: `${manager.text}. Raise the memory, or keep more shards`,
      next: adviseApply(status),
    },
    'move-failing': { next: log },
  };
  return [{ what: manager.text, page: MANAGER_PAGE, ...remedies[manager.state] }];
}

/** Warns of each node and zone whose failure the cluster could not recover from by itself. */
export function findPlacementWarnings(status: ClusterObserved): string[] {
  if (hasStoppedShard(status)) return [];
  const { members, shards } = status;
  const warnings: string[] = [];
  for (const [node, inNode] of Map.groupBy(members, (member) => member.node)) {
    if (node === undefined) continue;
    warnings.push(...findFailureDomainWarnings(`the node ${node}`, inNode, shards));
  }
  for (const [zone, inZone] of Map.groupBy(members, (member) => member.zone)) {
    if (zone === undefined) continue;
    // If all members are in one zone, the user does not expect to survive its failure. A zone with
    // one node already has that node's warning.
    const isOnlyZone = inZone.length === members.length;
    const hasOneNode = inZone.every(({ node }) => node === inZone[0].node);
    if (isOnlyZone || hasOneNode) continue;
    warnings.push(...findFailureDomainWarnings(`the zone ${zone}`, inZone, shards));
  }
  return warnings;
}

/**
 * @param domain a node or a zone, such as `the node worker-1`
 * @param members the members that fail with it
 */
function findFailureDomainWarnings(
  domain: string,
  members: readonly ClusterMember[],
  shards: readonly ShardStatus[],
): string[] {
  const isInside = (pod?: string) => members.some(({ name }) => name === pod);
  // Only the masters that own slots vote in an election.
  const votingShards = shards.filter(ownsSlots);
  const shardsLosingMaster = votingShards.filter(({ master }) => isInside(master));
  const shardsLosingAllMembers = shardsLosingMaster.filter(
    ({ replicas }) => replicas.length > 0 && replicas.every(({ name }) => isInside(name)),
  );

  const warnings: string[] = [];
  // An election needs a majority of all votes. If 2 of 4 masters fail, the other 2 are too few.
  if (shardsLosingMaster.length > 0 && shardsLosingMaster.length >= votingShards.length / 2) {
    warnings.push(
      `${domain} has ${shardsLosingMaster.length} of ${votingShards.length} masters; ` +
        'if it fails, the others are too few to elect new ones, and all shards stop',
    );
  }
  if (shardsLosingAllMembers.length > 0) {
    const names = shardsLosingAllMembers.map(({ shard }) => `shard ${shard}`).join(', ');
    warnings.push(`${domain} has all members of ${names}`);
  }
  return warnings;
}
