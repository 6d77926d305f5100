// The problems that only a release with Sentinel can have. `findProblems` merges them with those
// that any release can have, and sorts them by severity.

import { cliCommand, guide } from '../../command';
import { areMostMembersUnprobed, findProblems, type Observed, type Problem } from '../../release';
import type { SentinelMember, SentinelObserved } from './observed';

export function findSentinelProblems(status: SentinelObserved): Problem[] {
  if (status.replicatesFrom) {
    const { source } = status.replicatesFrom;
    return findProblems(status, {
      rootCauses: [],
      replication: () => [...findSourceLinkProblems(status, source), ...findOverfullCache(status)],
      features: [],
    });
  }
  // Until the last pod has a Sentinel, nobody expects a failover, and no proxy has to be ready.
  if (status.isOneServer || status.isGrowing) {
    return findProblems(status, {
      rootCauses: [],
      replication: () => findOneServerProblems(status),
      features: [],
    });
  }
  return findProblems(status, {
    rootCauses: findLostVolume(status),
    replication: (expectedMembers) => {
      if (areMostMembersUnprobed(status)) return [];
      return [
        ...findMasterProblems(status),
        ...findUnreachableMaster(status),
        ...findFailoverProblems(status, expectedMembers),
      ];
    },
    features: findProxyProblems(status),
  });
}

/** The master waits because its volume lacks the data, and Sentinel has no replica to promote. */
function findLostVolume({
  name: release,
  namespace,
  master,
  members,
}: SentinelObserved): Problem[] {
  const disk = members.find(({ name }) => name === master)?.disk;
  if (disk !== 'empty' && disk !== 'incomplete') return [];
  const podsWithKeys = members.filter(hasKeys).map(({ name }) => name);
  if (podsWithKeys.length === 0) return [];
  // A member that is down may come back with the data, and Sentinel promotes a priority above 0.
  const mayRecover = members.some(({ state, priority = 0 }) => state !== 'running' || priority > 0);
  if (mayRecover) return [];

  const lead =
    disk === 'empty' ? 'Run' : 'If you just changed appendonly, undo that. Otherwise, run';
  return [
    {
      what:
        `the last master, ${master}, cannot start because its volume is ${disk}. ` +
        `${lead} the promote command to continue with the data of ${podsWithKeys.join(' or ')}`,
      page: 'troubleshooting/the-master-is-lost-for-good',
      next: cliCommand(namespace, 'promote', release),
    },
  ];
}

const hasKeys = ({ keys = 0 }: SentinelMember) => keys > 0;

/** Reports a migration that no longer replicates from its source. */
function findSourceLinkProblems({ members }: SentinelObserved, source: string): Problem[] {
  const isConnected = members.some(({ connected }) => connected);
  const hasData = members.some(hasKeys);
  if (isConnected || !hasData) return [];
  return [
    {
      what: `no member is replicating from ${source}`,
      page: 'move-a-running-redis/troubleshooting',
    },
  ];
}

/** Reports a migration that would lack some of its source's data as the master. */
function findOverfullCache({ members }: SentinelObserved): Problem[] {
  const overfull = members.find(isOverfullCache);
  if (overfull === undefined) return [];
  return [
    {
      what: `${overfull.name} has more data than its maxmemory, and would evict keys as master`,
      page: 'choose-sizes',
    },
  ];
}

/**
 * Whether a member that evicts keys is more than 10% above its maxmemory. Being at the limit is
 * normal for such a member. `findProblems` reports the memory of members that do not evict.
 */
function isOverfullCache({ evicts, memory }: SentinelMember): boolean {
  if (!evicts || !memory?.limit) return false;
  return memory.used > 1.1 * memory.limit;
}

/** Reports a server without Sentinel that responds, but rejects writes. */
function findOneServerProblems({ members }: SentinelObserved): Problem[] {
  const [{ name, role, minReplicas = 0 }] = members;
  if (role !== 'replica' && minReplicas < members.length) return [];
  return [rejectedWrites(name)];
}

const rejectedWrites = (master: string | undefined): Problem => ({
  what: `${master} rejects all writes, as it does during a restore or a planned stop`,
  page: 'troubleshooting/clients-cannot-connect-or-write',
});

function findMasterProblems({ members, master }: SentinelObserved): Problem[] {
  const problems: Problem[] = [];
  const actingMasters = members.filter(({ role }) => role === 'master').map(({ name }) => name);
  if (master === undefined) {
    problems.push({
      what: 'the Sentinels have no majority for any master',
      page: 'alerts/RedisNoMaster',
    });
  } else if (!actingMasters.includes(master)) {
    problems.push({
      what: `the Sentinels report ${master}, which is not responding as master`,
      page: 'alerts/RedisNoMaster',
    });
  }
  // To stop writes, the scripts set min-replicas-to-write to more replicas than the release has.
  // With 3 members, the master has 2 replicas, so any value from 3 up stops them.
  const requiredReplicas = members.find(({ name }) => name === master)?.minReplicas ?? 0;
  if (requiredReplicas >= members.length) problems.push(rejectedWrites(master));
  if (actingMasters.length > 1) {
    problems.push({
      what: `${actingMasters.join(' and ')} are masters`,
      page: 'alerts/RedisSeveralMasters',
    });
  }
  return problems;
}

/** Reports each Sentinel that takes a running master for down. It would vote to replace it. */
function findUnreachableMaster({ members, master }: SentinelObserved): Problem[] {
  const isRunning = members.some(({ name, role }) => name === master && role === 'master');
  if (!isRunning) return [];
  return members
    .filter(({ seesMasterDown }) => seesMasterDown)
    .map(({ name }) => {
      const what = `the Sentinel in ${name} reports the running master as down`;
      if (name !== master) return { what, page: 'troubleshooting/network-partition' };
      return {
        what: `${what}: without hairpin traffic, a failover can lose writes`,
        page: 'troubleshooting/a-pod-cannot-reach-its-own-service',
      };
    });
}

/** @param expectedMembers how many members should be up */
function findFailoverProblems(
  { members, master, sentinels }: SentinelObserved,
  expectedMembers: number,
): Problem[] {
  const problems: Problem[] = [];
  if (sentinels.canFailOver <= members.length / 2) {
    problems.push({
      what: 'the Sentinels cannot fail over right now',
      page: 'alerts/RedisQuorumUnreachable',
    });
  }
  const hasActingMaster = members.some(({ role }) => role === 'master');
  if (hasActingMaster && !members.some(({ promotable }) => promotable)) {
    problems.push({
      what: 'no replica can be promoted right now',
      page: 'alerts/RedisReplicaDown',
    });
  }
  if (master !== undefined && sentinels.agree < expectedMembers) {
    problems.push({
      what: `${sentinels.agree} of ${members.length} Sentinels agree on the master`,
      page: 'alerts/RedisSentinelMissing',
    });
  }
  return problems;
}

function findProxyProblems({ proxies }: SentinelObserved): Problem[] {
  if (proxies === undefined || proxies.ready >= proxies.wanted) return [];
  return [
    {
      what: `${proxies.ready} of ${proxies.wanted} proxies are ready`,
      page: 'alerts/RedisProxyWithoutMaster',
    },
  ];
}

/** Warns of a node that runs most of the members, because a failover needs a majority of them. */
export function findPlacementWarnings({ members }: Observed): string[] {
  if (members.length === 1) return [];
  const nodes = members.map(({ node }) => node).filter((node) => node !== undefined);
  for (const node of nodes) {
    const count = nodes.filter((other) => other === node).length;
    if (count <= members.length / 2) continue;
    return [
      `the node ${node} has ${count} of ${members.length} members; if it fails, the majority is ` +
        `lost, and there is no failover. See ${guide('alerts/RedisMajorityOnOneNode')}`,
    ];
  }
  return [];
}
