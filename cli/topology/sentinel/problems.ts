import { runbookUrl } from '../../../lib/internal';
import { type Check, findProblems, isHidden, ON_CALL, type Problem } from '../../release';
import type { SentinelObserved } from './status';

const STANDBY = 'docs/how-to/keep-a-standby.md';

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
        runbookUrl('RedisProxyWithoutMaster'),
      ],
    ],
  });
}

/** The master waits because its volume lacks the data, and Sentinel has no replica to promote. */
function checkLostVolume({ master, members }: SentinelObserved): Check {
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
    `${ON_CALL}#the-master-is-lost-for-good`,
  ];
}

function checkSource({ members, replicatesFrom }: SentinelObserved): Check[] {
  const keepsCopy = members.some((each) => each.keepsCopy);
  const skipping = members.find(({ skippedWrites }) => skippedWrites);
  // A full cache is at its limit by design. `checkMember` reports the memory of all others.
  const small = members.find(
    ({ evicts, memory }) => evicts && memory?.limit && memory.used > 1.1 * memory.limit,
  );
  return [
    [
      keepsCopy,
      `${replicatesFrom?.source} has lost most keys, so this standby has stopped replicating: ` +
        'promote it, or discard its copy',
      `${STANDBY}#fail-over-to-the-standby`,
    ],
    [
      !keepsCopy &&
        members.every(({ connected }) => !connected) &&
        members.some(({ keys }) => keys),
      `no member is replicating from ${replicatesFrom?.source}. If its data is lost, do not ` +
        'restore it yet: it would overwrite this copy',
      `${STANDBY}#fail-over-to-the-standby`,
    ],
    [
      skipping !== undefined,
      `${skipping?.name} has skipped ${skipping?.skippedWrites} writes, which its log names: ` +
        'match the engine, modules and redisConfig of the source. With appendonly off, a restart ' +
        'does not recover these writes: also replace its PVC while the source is running',
      `${STANDBY}#set-up-a-standby`,
    ],
    [
      small !== undefined,
      `${small?.name} has more data than its maxmemory, and would evict keys as master`,
      'docs/how-to/choose-sizes.md',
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
    [
      master === undefined,
      'the Sentinels have no majority for any master',
      runbookUrl('RedisNoMaster'),
    ],
    [
      master !== undefined && !masters.includes(master),
      `the Sentinels report ${master}, which is not responding as master`,
      runbookUrl('RedisNoMaster'),
    ],
    [
      needed >= members.length,
      `${master} rejects all writes: min-replicas-to-write is ${needed}. A restore or a ` +
        'planned stop sets that briefly',
      `${ON_CALL}#clients-cannot-connect-or-write`,
    ],
    [masters.length > 1, `${masters.join(' and ')} are masters`, runbookUrl('RedisSeveralMasters')],
    [
      several && sentinels.canFailOver <= members.length / 2,
      'the Sentinels cannot fail over right now',
      runbookUrl('RedisQuorumUnreachable'),
    ],
    [
      several && masters.length > 0 && !members.some(({ promotable }) => promotable),
      'no replica can be promoted right now',
      runbookUrl('RedisReplicaDown'),
    ],
    [
      several && master !== undefined && sentinels.agree < expected,
      `${sentinels.agree} of ${members.length} Sentinels agree on the master`,
      runbookUrl('RedisSentinelMissing'),
    ],
  ];
}
