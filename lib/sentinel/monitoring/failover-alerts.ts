import { type Alert, downAlert, redisSeries, serviceSeries } from '../../metrics';
import type { SentinelRelease } from '../release';
import { SENTINEL_ENDPOINT } from './metrics';

/** Alerts for the master and the Sentinels. */
export function failoverAlerts(release: SentinelRelease, scrapeSeconds: number): Alert[] {
  const redis = redisSeries(release);
  const sentinel = serviceSeries(release, release.metricsServiceName, SENTINEL_ENDPOINT);
  const { members } = release;
  const masters = `count(${redis('redis_instance_info', 'role="master"')})`;
  // A demoted member still shows as master until its next scrape.
  const twoScrapes = 2 * scrapeSeconds;
  const status = sentinel('redis_sentinel_master_status');
  const election = electionSeconds(release);
  const forAnySize: Alert[] = [
    downAlert(release, election + twoScrapes),
    {
      name: 'RedisNoMaster',
      severity: 'critical',
      expression: `count(${redis('redis_up')} == 1) unless ${masters}`,
      seconds: election + twoScrapes,
      summary: 'no member is responding as master',
      description:
        'Writes fail: there is no master, or it has reached maxclients. The redis container ' +
        'logs show what each member is waiting for.',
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
      summary: '{{ $value }} members claim to be master',
      description: 'Writes to one of them may be lost when it becomes a replica again.',
    },
    {
      name: 'RedisSentinelsDisagree',
      severity: 'critical',
      expression: `count(count by (master_address) (${status})) > 1`,
      seconds: 120,
      summary: 'the Sentinels report {{ $value }} different masters',
      description: 'Some clients are sent to a member that rejects writes.',
    },
    {
      name: 'RedisQuorumUnreachable',
      severity: 'critical',
      expression: `max(${sentinel('redis_sentinel_master_ckquorum_status')}) == 0`,
      seconds: twoScrapes,
      summary: 'no Sentinel can reach a majority',
      description: 'If the master fails now, there is no failover.',
    },
    {
      name: 'RedisSentinelMissing',
      severity: 'warning',
      expression: `min(${sentinel('redis_sentinel_master_ok_sentinels')}) < ${members}`,
      seconds: 600,
      summary: `a Sentinel sees only {{ $value }} of ${members} Sentinels`,
      description:
        'The release tolerates fewer failures. Check for a missing pod or a network partition.',
    },
    {
      name: 'RedisGhostSentinel',
      severity: 'warning',
      expression: `max(${sentinel('redis_sentinel_master_sentinels')}) > ${members}`,
      seconds: 600,
      summary: `a Sentinel knows {{ $value }} Sentinels instead of ${members}`,
      description:
        'Stale Sentinels count toward the majority, so a failover may not get enough votes.',
    },
    {
      name: 'RedisGhostReplica',
      severity: 'warning',
      expression: `max(${sentinel('redis_sentinel_master_slaves')}) > ${members - 1}`,
      seconds: 600,
      summary: `a Sentinel knows {{ $value }} replicas instead of ${members - 1}`,
      description: 'A server outside the release is replicating, or a member was removed.',
    },
    {
      name: 'RedisFailoversFlap',
      severity: 'warning',
      // A rolling update changes the master at most twice, so two updates don't trigger this.
      expression:
        `changes(max(${sentinel('redis_sentinel_master_config_epoch')})` +
        `[1h:${scrapeSeconds}s]) > 4`,
      seconds: 0,
      summary: 'the master changed {{ $value }} times within an hour',
      description:
        'Each change briefly interrupts writes. Check why the masters fail: memory, nodes, ' +
        'slow scripts.',
    },
    {
      name: 'RedisSentinelTilt',
      severity: 'warning',
      expression: `max(${sentinel('redis_sentinel_tilt')}) == 1`,
      // Sentinel leaves TILT mode 30 seconds after the cause is gone.
      seconds: 60 + twoScrapes,
      summary: 'a Sentinel is in TILT mode',
      description:
        'It cannot take part in a failover. Its node is short of CPU, or its clock is jumping.',
    },
  ];
}

/** The alert for the proxies. */
export function proxyAlert(release: SentinelRelease, scrapeSeconds: number): Alert {
  const proxy = serviceSeries(release, release.proxyMetricsServiceName);
  return {
    name: 'RedisProxyWithoutMaster',
    severity: 'critical',
    expression: `absent(${proxy('haproxy_backend_active_servers', 'proxy="master"')} > 0)`,
    seconds: electionSeconds(release) + 2 * scrapeSeconds,
    summary: 'no proxy can find a master that accepts writes',
    description:
      `Writes through the Service ${release.masterServiceName} fail. If the release has a ` +
      'master, check the proxy logs.',
  };
}

/** The time a failover takes, including one election retry. */
function electionSeconds({ failover }: SentinelRelease): number {
  return Math.ceil((failover.downAfterMilliseconds + 2 * failover.timeoutMilliseconds) / 1000);
}
