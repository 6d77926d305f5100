import { cliCommand } from '../../command';
import { areMostMembersUnprobed, findProblems, type Problem, scriptCommand } from '../../release';
import type { SentinelMember, SentinelObserved } from './observed';

const STANDBY_PAGE = 'keep-a-standby';

export function findSentinelProblems(status: SentinelObserved): Problem[] {
  if (status.replicatesFrom) {
    const { source } = status.replicatesFrom;
    return findProblems(status, {
      blocking: [],
      replication: () => [...checkSourceLink(status, source), ...checkCopiedData(status)],
      features: [],
    });
  }
  return findProblems(status, {
    blocking: checkLostVolume(status),
    replication: (expected) => {
      if (areMostMembersUnprobed(status)) return [];
      return [...checkMaster(status), ...checkFailover(status, expected)];
    },
    features: checkProxies(status),
  });
}

/** The master waits because its volume lacks the data, and Sentinel has no replica to promote. */
function checkLostVolume({
  name: release,
  namespace,
  master,
  members,
}: SentinelObserved): Problem[] {
  const disk = members.find(({ name }) => name === master)?.disk;
  if (disk !== 'empty' && disk !== 'incomplete') return [];
  const copies = members.filter(({ keys }) => keys).map(({ name }) => name);
  if (copies.length === 0) return [];
  const mayRecover = members.some(({ state, priority }) => state !== 'running' || priority);
  if (mayRecover) return [];

  const run =
    disk === 'empty' ? 'Run' : 'If you just changed appendonly, undo that. Otherwise, run';
  return [
    {
      what:
        `the last master, ${master}, cannot start because its volume is ${disk}. ` +
        `${run} the promote command to continue with the data of ${copies.join(' or ')}`,
      page: 'troubleshooting/the-master-is-lost-for-good',
      next: cliCommand(namespace, 'promote', release),
    },
  ];
}

/** For a standby or a migration: whether it still replicates from its source. */
function checkSourceLink({ members, namespace }: SentinelObserved, source: string): Problem[] {
  const paused = members.filter((member) => member.paused).map(({ name }) => name);
  if (paused.length > 0) {
    const resume = scriptCommand('resume.sh').join(' ');
    return [
      {
        what:
          `replication is paused in ${paused.join(', ')}: the history of ${source} does not ` +
          'continue their data. To keep that data, run the promote command. To overwrite it, ' +
          `run: kubectl -n ${namespace} exec ${paused[0]} -c redis -- ${resume}`,
        page: `${STANDBY_PAGE}/resume-a-paused-standby`,
      },
    ];
  }
  const isConnected = members.some(({ connected }) => connected);
  const hasData = members.some(({ keys }) => keys);
  if (isConnected || !hasData) return [];
  return [
    {
      what: `no member is replicating from ${source}`,
      page: `${STANDBY_PAGE}/fail-over-to-the-standby`,
    },
  ];
}

/** For a standby or a migration: whether it could take over with all of its source's data. */
function checkCopiedData({ members }: SentinelObserved): Problem[] {
  const problems: Problem[] = [];
  const incomplete = members.find(({ skippedWrites }) => skippedWrites);
  if (incomplete) {
    problems.push({
      what:
        `${incomplete.name} has skipped ${incomplete.skippedWrites} writes, which its log names: ` +
        'match the engine, modules and redisConfig of the source. With appendonly off, a restart ' +
        'does not recover these writes: also replace its PVC while the source is running',
      page: `${STANDBY_PAGE}/set-up-a-standby`,
    });
  }
  const overfull = members.find(isOverfullCache);
  if (overfull) {
    problems.push({
      what: `${overfull.name} has more data than its maxmemory, and would evict keys as master`,
      page: 'choose-sizes',
    });
  }
  return problems;
}

/**
 * A cache is normally at its limit, so only one that is well above it counts. `findProblems`
 * reports the memory of members that do not evict.
 */
function isOverfullCache({ evicts, memory }: SentinelMember): boolean {
  if (!evicts || !memory?.limit) return false;
  return memory.used > 1.1 * memory.limit;
}

function checkMaster({ members, master }: SentinelObserved): Problem[] {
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
  // The scripts stop writes by requiring more replicas than the release has.
  const requiredReplicas = members.find(({ name }) => name === master)?.minReplicas ?? 0;
  if (requiredReplicas >= members.length) {
    problems.push({
      what: `${master} rejects all writes, as it does during a restore or a planned stop`,
      page: 'troubleshooting/clients-cannot-connect-or-write',
    });
  }
  if (actingMasters.length > 1) {
    problems.push({
      what: `${actingMasters.join(' and ')} are masters`,
      page: 'alerts/RedisSeveralMasters',
    });
  }
  return problems;
}

/** @param expected how many members should be up */
function checkFailover(
  { members, master, sentinels }: SentinelObserved,
  expected: number,
): Problem[] {
  if (members.length === 1) return [];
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
  if (master !== undefined && sentinels.agree < expected) {
    problems.push({
      what: `${sentinels.agree} of ${members.length} Sentinels agree on the master`,
      page: 'alerts/RedisSentinelMissing',
    });
  }
  return problems;
}

function checkProxies({ proxies }: SentinelObserved): Problem[] {
  if (proxies === undefined || proxies.ready >= proxies.wanted) return [];
  return [
    {
      what: `${proxies.ready} of ${proxies.wanted} proxies are ready`,
      page: 'alerts/RedisProxyWithoutMaster',
    },
  ];
}
