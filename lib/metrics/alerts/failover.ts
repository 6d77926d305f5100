import { type Alert, type AlertSettings, electionSeconds, Series } from './alert';

/** Alerts for the master and the Sentinels. */
export function failoverAlerts({ release, scrapeSeconds }: AlertSettings): Alert[] {
  const series = new Series(release);
  const { members } = release;
  const masters = `count(${series.redis('redis_instance_info', 'role="master"')})`;
  // A demoted member still shows as master until its next scrape.
  const twoScrapes = 2 * scrapeSeconds;
  const election = electionSeconds(release);
  const forAnySize: Alert[] = [
    {
      name: 'RedisDown',
      severity: 'critical',
      expression: `absent(${series.redis('redis_up')} == 1)`,
      seconds: election + twoScrapes,
      summary: 'no redis answers',
      description:
        'Reads and writes fail, or Prometheus does not reach the exporters. See whether the pods run.',
    },
    {
      name: 'RedisNoMaster',
      severity: 'critical',
      expression: `count(${series.redis('redis_up')} == 1) unless ${masters}`,
      seconds: election + twoScrapes,
      summary: 'no member answers as master',
      description:
        'Writes fail: there is no master, or it has as many clients as it takes. The logs of the container redis say what each member waits for.',
    },
  ];
  if (members === 1) return forAnySize;
  return [
    ...forAnySize,
    {
      name: 'RedisSeveralMasters',
      severity: 'critical',
      expression: `${masters} > 1`,
      seconds: Math.ceil(release.failover.downAfterMilliseconds / 1000) + twoScrapes,
      summary: '{{ $value }} members say that they are master',
      description:
        'Clients of one of them may write data that is lost when it becomes a replica again.',
    },
    {
      name: 'RedisSentinelsDisagree',
      severity: 'critical',
      expression: `count(count by (master_address) (${series.sentinel('redis_sentinel_master_status')})) > 1`,
      seconds: 120,
      summary: 'the sentinels name {{ $value }} different masters',
      description: 'Some clients are led to a member that takes no writes.',
    },
    {
      name: 'RedisQuorumUnreachable',
      severity: 'critical',
      expression: `max(${series.sentinel('redis_sentinel_master_ckquorum_status')}) == 0`,
      seconds: twoScrapes,
      summary: 'no sentinel reaches a majority',
      description: 'If the master fails now, no other member takes over.',
    },
    {
      name: 'RedisSentinelMissing',
      severity: 'warning',
      expression: `min(${series.sentinel('redis_sentinel_master_ok_sentinels')}) < ${members}`,
      seconds: 600,
      summary: `a sentinel counts only {{ $value }} of ${members} sentinels`,
      description:
        'The release tolerates fewer failures. See whether a pod is missing, or cut off from the others.',
    },
    {
      name: 'RedisGhostSentinel',
      severity: 'warning',
      expression: `max(${series.sentinel('redis_sentinel_master_sentinels')}) > ${members}`,
      seconds: 600,
      summary: `a sentinel counts {{ $value }} sentinels, and there are ${members}`,
      description:
        'Sentinels that are gone count for the majority, so a failover may find no majority.',
    },
    {
      name: 'RedisGhostReplica',
      severity: 'warning',
      expression: `max(${series.sentinel('redis_sentinel_master_slaves')}) > ${members - 1}`,
      seconds: 600,
      summary: `a sentinel counts {{ $value }} replicas, and there are ${members - 1}`,
      description: 'Something copies the data that is not a member, or a member has left.',
    },
    {
      name: 'RedisFailoversFlap',
      severity: 'warning',
      // A rolling update changes the master at most twice, so two updates don't trigger this.
      expression: `changes(max(${series.sentinel('redis_sentinel_master_config_epoch')})[1h:${scrapeSeconds}s]) > 4`,
      seconds: 0,
      summary: 'the master changed {{ $value }} times within an hour',
      description:
        'Each change interrupts writes for a moment. See why the masters fail: memory, nodes, long scripts.',
    },
    {
      name: 'RedisSentinelTilt',
      severity: 'warning',
      expression: `max(${series.sentinel('redis_sentinel_tilt')}) == 1`,
      // Sentinel leaves TILT mode 30 seconds after the cause is gone.
      seconds: 60 + twoScrapes,
      summary: 'a sentinel does not trust its clock',
      description:
        'It takes part in no failover meanwhile. Its node has too little CPU, or its clock jumps.',
    },
  ];
}
