import { cliCommand, kubectlLine } from '../../command';
import {
  adviseApply,
  adviseRollback,
  areMostMembersUnprobed,
  findProblems,
  type Problem,
} from '../../release';
import { counted } from '../../terminal';
import { type BlockedState, isBlocked } from './manager';
import type { ClusterMember, ClusterObserved, ShardStatus } from './observed';

const NO_MASTER_PAGE = 'operate-shards/a-shard-has-no-master';
const MANAGER_PAGE = 'operate-shards/the-manager-is-not-ready';

/** @param isMoving whether slots are moving, and all members respond */
export function findClusterProblems(status: ClusterObserved, isMoving: boolean): Problem[] {
  const members = isMoving ? status.members.map(countAsReady) : status.members;
  const memberProblems = findProblems(
    { ...status, members },
    {
      blocking: [],
      replication: () => checkReplication(status, isMoving),
      features: checkManagerRuns(status),
    },
  );
  return [...checkManagerBlocked(status), ...memberProblems];
}

/** The pods of a shard that receives slots are not ready, but they serve. */
function countAsReady(member: ClusterMember): ClusterMember {
  return member.role === undefined ? member : { ...member, ready: true };
}

function checkReplication(status: ClusterObserved, isMoving: boolean): Problem[] {
  if (areMostMembersUnprobed(status)) return [];
  const { shards, update } = status;
  const outages = [
    ...shards.flatMap((shard) => checkMaster(status, shard)),
    ...checkStraySlots(status),
  ];
  // During a move or an update, it is normal that slots change owners and replicas are held back.
  if (isMoving || update !== undefined) return outages;
  return [...outages, ...checkAgreement(status), ...shards.flatMap(checkReplicas)];
}

function checkMaster({ name, namespace, members }: ClusterObserved, shard: ShardStatus): Problem[] {
  if (shard.serving || !shard.slots) return [];
  const what = `shard ${shard.shard} has no master, so commands for its ${shard.slots} slots fail`;

  const replicas = members.filter(({ group, role }) => group === shard.group && role === 'replica');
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

function checkStraySlots({ straySlots, manager }: ClusterObserved): Problem[] {
  if (!straySlots || isBlocked(manager)) return [];
  const what = `no shard owns ${counted(straySlots, 'slot')}, so commands for their keys fail`;
  return [{ what, page: MANAGER_PAGE }];
}

function checkAgreement({ members, manager }: ClusterObserved): Problem[] {
  const dissenters = members.filter(({ disagrees }) => disagrees).map(({ name }) => name);
  if (dissenters.length === 0 || isBlocked(manager)) return [];
  const what = `the owners of some slots are different in the view of ${dissenters.join(', ')}`;
  return [{ what, page: MANAGER_PAGE }];
}

function checkReplicas({ shard, serving, slots, replicas }: ShardStatus): Problem[] {
  if (!serving || !slots || replicas.length === 0) return [];
  if (replicas.some(({ inSync }) => inSync)) return [];
  const what = `shard ${shard} has no replica that can take over right now`;
  return [{ what, page: 'alerts/RedisShardReplicaMissing' }];
}

function checkManagerRuns({ manager }: ClusterObserved): Problem[] {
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

function checkManagerBlocked(status: ClusterObserved): Problem[] {
  const { name, namespace, manager, shards, backups } = status;
  if (!isBlocked(manager)) return [];
  const log = kubectlLine(namespace, 'logs', `deployment/${name}-manager`);
  const lostShards = shards
    .filter(({ slots, draining }) => slots === 0 && !draining)
    .map(({ shard }) => shard);
  const backup = backups ? 'latest' : 'FILE';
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
export function findPlacementWarnings({ members, shards }: ClusterObserved): string[] {
  const warnings: string[] = [];
  for (const [node, inNode] of groupByLocation(members, 'node')) {
    warnings.push(...checkFailureDomain(`the node ${node}`, inNode, shards));
  }
  for (const [zone, inZone] of groupByLocation(members, 'zone')) {
    // A cluster in one zone has chosen that, and a zone with one node would repeat its warning.
    const isOnlyZone = inZone.length === members.length;
    const hasOneNode = inZone.every(({ node }) => node === inZone[0].node);
    if (isOnlyZone || hasOneNode) continue;
    warnings.push(...checkFailureDomain(`the zone ${zone}`, inZone, shards));
  }
  return warnings;
}

function groupByLocation(
  members: readonly ClusterMember[],
  level: 'node' | 'zone',
): Map<string, ClusterMember[]> {
  const groups = new Map<string, ClusterMember[]>();
  for (const member of members) {
    const location = member[level];
    if (location === undefined) continue;
    const neighbors = groups.get(location) ?? [];
    groups.set(location, [...neighbors, member]);
  }
  return groups;
}

/**
 * @param domain a node or a zone, such as `the node worker-1`
 * @param members the members that fail with it
 */
function checkFailureDomain(
  domain: string,
  members: readonly ClusterMember[],
  shards: readonly ShardStatus[],
): string[] {
  const isInside = (pod?: string) => members.some(({ name }) => name === pod);
  // Only the masters that own slots vote in an election.
  const voting = shards.filter(({ slots }) => slots);
  const losingMaster = voting.filter(({ master }) => isInside(master));
  const losingAll = losingMaster.filter(
    ({ replicas }) => replicas.length > 0 && replicas.every(({ name }) => isInside(name)),
  );

  const warnings: string[] = [];
  if (losingMaster.length > 0 && losingMaster.length >= voting.length / 2) {
    warnings.push(
      `${domain} has ${losingMaster.length} of ${voting.length} masters; if it fails, ` +
        'the others are too few to elect new ones, and all shards stop',
    );
  }
  if (losingAll.length > 0) {
    const names = losingAll.map(({ shard }) => `shard ${shard}`).join(', ');
    warnings.push(`${domain} has all members of ${names}`);
  }
  return warnings;
}
