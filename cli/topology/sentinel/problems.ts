// The problems that only a release with Sentinel can have. `findProblems` merges them with those
// that any release can have, and sorts them by severity.

import { cliCommand, guide, kubectlLine } from '../../command-lines';
import {
  adviseRestore,
  areMostMembersUnprobed,
  describeBrokenService,
  exceeds,
  findProblems,
  findSeveralMasters,
  hasTooManyClients,
  isUnseen,
  type Observed,
  type Problem,
  redisCliLine,
  SERVICES_SUBJECT,
} from '../../release';
import { isVoteUnknown, type SentinelMember, type SentinelObserved } from './observed';

const SEVERAL_MASTERS_PAGE = 'alerts/RedisSeveralMasters';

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
    const problems = findProblems(status, {
      rootCauses: [],
      replication: () => [
        ...findDemotedServer(status),
        ...findSeveralMasters(status.members, SEVERAL_MASTERS_PAGE),
      ],
      features: findMissingHost(status),
    });
    return [...problems, ...findCrashedServer(status)];
  }
  return findProblems(status, {
    rootCauses: findLostVolume(status),
    replication: (expectedMembers) => {
      if (areMostMembersUnprobed(status)) return [];
      return [
        ...findSentinelErrors(status),
        ...findMissingMaster(status),
        ...findSeveralMasters(status.members, SEVERAL_MASTERS_PAGE),
        ...findUnreachableMaster(status),
        ...findFailoverProblems(status, expectedMembers),
      ];
    },
    features: [
      ...findMissingHost(status),
      ...findProxyProblems(status),
      ...findFullProxies(status),
    ],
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
  return evicts === true && exceeds(memory, 1.1);
}

function findDemotedServer({ namespace, members, isOneServer }: SentinelObserved): Problem[] {
  const [{ name, role }] = members;
  if (role !== 'replica') return [];
  const what = `${name} rejects all writes, because it is a replica`;
  const page = 'alerts/RedisNoMaster';
  // During a growth, another member has taken over.
  if (!isOneServer) return [{ what, page }];
  const next = redisCliLine(namespace, name, 'REPLICAOF', 'NO', 'ONE');
  return [{ what: `${what}. Unless a restore is running, undo that`, page, next }];
}

/** One server has no other member to copy its data from. */
function findCrashedServer(status: SentinelObserved): Problem[] {
  const { members, namespace, volumeSize, backups } = status;
  if (members.length !== 1 || members[0].startup !== 'crashed' || members[0].role) return [];
  const lead = 'the only server has crashed. If its log reports a damaged file';
  const page = 'troubleshooting/repair-a-corrupted-file';
  if (volumeSize === undefined) {
    const next = kubectlLine(namespace, 'delete', 'pod', members[0].name);
    return [{ what: `${lead}, delete the pod, which then starts empty`, page, next }];
  }
  const next = adviseRestore(status, backups ? 'latest' : 'FILE');
  return [{ what: `${lead}, see the help to repair it, or restore a backup`, page, next }];
}

function findMissingHost(status: SentinelObserved): Problem[] {
  const isExpected = status.isOneServer || status.proxies !== undefined;
  const isUnknown = status.readErrors.some(({ subject }) => subject === SERVICES_SUBJECT);
  if (!isExpected || isUnknown || status.masterAddress) return [];
  return [describeBrokenService('for writes')];
}

function findSentinelErrors({ members }: SentinelObserved): Problem[] {
  return members.flatMap(({ name, sentinelError }) => {
    if (sentinelError === undefined) return [];
    const isFull = hasTooManyClients(sentinelError);
    return {
      what: `the Sentinel in ${name} returns ${sentinelError}`,
      page: isFull ? 'alerts/RedisConnectionsRejected' : 'alerts/RedisSentinelMissing',
    };
  });
}

function findMissingMaster({ members, master }: SentinelObserved): Problem[] {
  const page = 'alerts/RedisNoMaster';
  const elected = members.find(({ name }) => name === master);
  if (elected === undefined) {
    // A Sentinel that could not be asked may complete a majority.
    if (members.some(isVoteUnknown)) return [];
    return [{ what: 'the Sentinels have no majority for any master', page }];
  }
  if (elected.role === 'master' || isUnseen(elected)) return [];
  return [{ what: `the Sentinels report ${master}, which is not responding as master`, page }];
}

/** Reports each Sentinel that takes a running master for down. It would vote to replace it. */
function findUnreachableMaster({ members, master }: SentinelObserved): Problem[] {
  const isRunning = members.some(({ name, role }) => name === master && role === 'master');
  // A recreated Service has the same symptom, and is reported as the cause.
  if (!isRunning || members.some(({ moved }) => moved)) return [];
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
  const unknownVotes = members.filter(isVoteUnknown).length;
  if (sentinels.canFailOver + unknownVotes <= members.length / 2) {
    problems.push({
      what: 'the Sentinels cannot fail over right now',
      page: 'alerts/RedisQuorumUnreachable',
    });
  }
  const hasActingMaster = members.some(({ role }) => role === 'master');
  if (hasActingMaster && !members.some(isUnseen) && !members.some(({ promotable }) => promotable)) {
    problems.push({
      what: 'no replica can be promoted right now',
      page: 'alerts/RedisReplicaDown',
    });
  }
  if (master !== undefined && sentinels.agree + unknownVotes < expectedMembers) {
    problems.push({
      what: `${sentinels.agree} of ${members.length} Sentinels agree on the master`,
      page: 'alerts/RedisSentinelMissing',
    });
  }
  return problems;
}

function findProxyProblems({ proxies }: SentinelObserved): Problem[] {
  const page = 'alerts/RedisProxyWithoutMaster';
  if (proxies?.wanted === 0) return [{ what: 'the proxy is scaled to 0: scale it back', page }];
  if (proxies === undefined || proxies.ready >= proxies.wanted) return [];
  return [{ what: `${proxies.ready} of ${proxies.wanted} proxies are ready`, page }];
}

function findFullProxies({ proxies }: SentinelObserved): Problem[] {
  const full = proxies?.connections.filter(({ used, limit }) => used > 0.9 * limit) ?? [];
  return full.map(({ pod, used, limit }) => ({
    what:
      `the proxy ${pod} has ${used} connections, and beyond ${limit}, clients hang without an ` +
      'error. Raise proxy.resources.memoryLimit',
    page: 'alerts/RedisProxyFull',
  }));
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
