import { ownLine } from '../../command';
import { type Check, findProblems, isHidden, type Problem, scriptCommand } from '../../release';
import type { SentinelObserved } from './observed';

const STANDBY = 'keep-a-standby';

export function findSentinelProblems(status: SentinelObserved): Problem[] {
  const { replicatesFrom, proxies } = status;
  if (replicatesFrom)
    return findProblems(status, {
      blocking: [],
      replication: () => checkSource(status),
      features: [],
    });
  return findProblems(status, {
    blocking: [checkLostVolume(status)],
    replication: (expected) => (isHidden(status) ? [] : checkFailover(status, expected)),
    features: [
      [
        proxies !== undefined && proxies.ready < proxies.wanted,
        `${proxies?.ready} of ${proxies?.wanted} proxies are ready`,
        'alerts/RedisProxyWithoutMaster',
      ],
    ],
  });
}

/** The master waits because its volume lacks the data, and Sentinel has no replica to promote. */
function checkLostVolume({ name: release, namespace, master, members }: SentinelObserved): Check {
  const disk = members.find(({ name }) => name === master)?.disk;
  const copies = members.filter(({ keys }) => keys).map(({ name }) => name);
  return [
    (disk === 'empty' || disk === 'incomplete') &&
      copies.length > 0 &&
      members.every(({ state, priority }) => state === 'running' && !priority),
    `the last master, ${master}, cannot start because its volume is ${disk}. ` +
      (disk === 'incomplete'
        ? 'If you just changed appendonly, undo that. Otherwise, run'
        : 'Run') +
      ` the promote command to continue with the data of ${copies.join(' or ')}`,
    'troubleshooting/the-master-is-lost-for-good',
    { next: ownLine(namespace, 'promote', release) },
  ];
}

function checkSource({ members, namespace, replicatesFrom }: SentinelObserved): Check[] {
  const paused = members.filter((each) => each.paused).map(({ name }) => name);
  const resume = scriptCommand('resume.sh').join(' ');
  const skipping = members.find(({ skippedWrites }) => skippedWrites);
  // A full cache is at its limit by design. `checkMember` reports the memory of all others.
  const small = members.find(
    ({ evicts, memory }) => evicts && memory?.limit && memory.used > 1.1 * memory.limit,
  );
  return [
    [
      paused.length > 0,
      `replication is paused in ${paused.join(', ')}: the history of ${replicatesFrom?.source} ` +
        'does not continue their data. To keep that data, run the promote command. To overwrite ' +
        `it, run: kubectl -n ${namespace} exec ${paused[0]} -c redis -- ${resume}`,
      `${STANDBY}/resume-a-paused-standby`,
    ],
    [
      paused.length === 0 &&
        members.every(({ connected }) => !connected) &&
        members.some(({ keys }) => keys),
      `no member is replicating from ${replicatesFrom?.source}`,
      `${STANDBY}/fail-over-to-the-standby`,
    ],
    [
      skipping !== undefined,
      `${skipping?.name} has skipped ${skipping?.skippedWrites} writes, which its log names: ` +
        'match the engine, modules and redisConfig of the source. With appendonly off, a restart ' +
        'does not recover these writes: also replace its PVC while the source is running',
      `${STANDBY}/set-up-a-standby`,
    ],
    [
      small !== undefined,
      `${small?.name} has more data than its maxmemory, and would evict keys as master`,
      'choose-sizes',
    ],
  ];
}

/** @param expected how many members should be up */
function checkFailover(
  { members, master, sentinels }: SentinelObserved,
  expected: number,
): Check[] {
  const masters = members.filter(({ role }) => role === 'master').map(({ name }) => name);
  const several = members.length > 1;
  const needed = members.find(({ name }) => name === master)?.minReplicas ?? 0;
  return [
    [master === undefined, 'the Sentinels have no majority for any master', 'alerts/RedisNoMaster'],
    [
      master !== undefined && !masters.includes(master),
      `the Sentinels report ${master}, which is not responding as master`,
      'alerts/RedisNoMaster',
    ],
    [
      needed >= members.length,
      `${master} rejects all writes, as it does during a restore or a planned stop`,
      'troubleshooting/clients-cannot-connect-or-write',
    ],
    [masters.length > 1, `${masters.join(' and ')} are masters`, 'alerts/RedisSeveralMasters'],
    [
      several && sentinels.canFailOver <= members.length / 2,
      'the Sentinels cannot fail over right now',
      'alerts/RedisQuorumUnreachable',
    ],
    [
      several && masters.length > 0 && !members.some(({ promotable }) => promotable),
      'no replica can be promoted right now',
      'alerts/RedisReplicaDown',
    ],
    [
      several && master !== undefined && sentinels.agree < expected,
      `${sentinels.agree} of ${members.length} Sentinels agree on the master`,
      'alerts/RedisSentinelMissing',
    ],
  ];
}
