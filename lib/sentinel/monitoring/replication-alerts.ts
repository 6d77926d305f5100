import { type Alert, fullSyncAlert, redisSeries, serviceSeries } from '../../metrics';
import type { SentinelRelease } from '../release';
import { SENTINEL_ENDPOINT } from './metrics';

/** The addresses that a standby's members announce; see init-from-source.sh. */
const STANDBY = '".*standby.invalid"';

/** Alerts for replication, and for the writes that depend on it. */
export function replicationAlerts(release: SentinelRelease, scrapeSeconds: number): Alert[] {
  const redis = redisSeries(release);
  const isStandby = release.replicatesFrom === 'standby';
  const disconnected: Alert = {
    name: 'RedisReplicaDisconnected',
    severity: 'warning',
    expression: `${redis('redis_master_link_up')} == 0`,
    seconds: 600,
    summary: '{{ $labels.pod }} is not connected to the master',
    description: isStandby
      ? 'The standby is going stale. Run status: if it is paused, promote it or resume it.'
      : "Its data is going stale, and it cannot become master. Its log shows the master's reply.",
  };
  if (release.members === 1) return isStandby ? [disconnected] : [];
  const sentinel = serviceSeries(release, release.metricsServiceName, SENTINEL_ENDPOINT);
  const { members } = release;
  const { minReplicasToWrite, minReplicasMaxLagSeconds: lag } = release.failover;
  const lags = (...matchers: string[]) =>
    redis('redis_connected_slave_lag_seconds', `slave_ip!~${STANDBY}`, ...matchers);
  const blocked: Alert = {
    name: 'RedisWritesBlocked',
    severity: 'critical',
    // The exporter has no metric for this. `vector(0)` covers the case of no replicas.
    expression:
      `(count(${lags('slave_state="online"')} <= ${lag}) or vector(0)) < ${minReplicasToWrite}` +
      ` and count(${redis('redis_instance_info', 'role="master"')})`,
    seconds: lag + 2 * scrapeSeconds,
    summary:
      `the master has {{ $value }} in-sync replicas, but needs ${minReplicasToWrite} to accept ` +
      'writes',
    description:
      'Writes fail with NOREPLICAS. Bring the other members back; writes then resume ' +
      'automatically.',
  };
  return [
    ...(minReplicasToWrite > 0 ? [blocked] : []),
    {
      name: 'RedisReplicaDown',
      severity: 'warning',
      expression: `min(${sentinel('redis_sentinel_master_ok_slaves')}) < ${members - 1}`,
      seconds: 600,
      summary: `a Sentinel can reach only {{ $value }} of ${members - 1} replicas`,
      description: 'The release tolerates fewer failures. Check which pod is down, and why.',
    },
    disconnected,
    {
      name: 'RedisReplicaLags',
      severity: 'warning',
      expression: `max by (slave_ip) (${lags()}) > ${lag}`,
      seconds: 300,
      summary: 'the replica {{ $labels.slave_ip }} is {{ $value }} s behind',
      description:
        'It does not count toward min-replicas-to-write, and a switchover leaves it behind. ' +
        "Check its node's CPU, disk and network.",
    },
    {
      name: 'RedisStandbyLags',
      severity: 'warning',
      expression:
        `max(${redis('redis_connected_slave_offset_bytes', `slave_ip=~${STANDBY}`)}) < ` +
        `max(${redis('redis_master_repl_offset')} offset ${60 + scrapeSeconds}s)`,
      seconds: 600,
      summary: 'the standby is more than a minute behind',
      description:
        'If it is promoted now, these writes are lost. The link between the clusters is too ' +
        'slow for the write load.',
    },
    fullSyncAlert(release),
  ];
}
