import { type Alert, FULL_SYNC_ALERT, redisSeries as redis, serviceSeries } from '../../metrics';
import { SENTINEL_ENDPOINT } from './metrics';

/** A PromQL pattern for the addresses that a standby's members announce (init-from-source.sh). */
const STANDBY = '".*standby.invalid"';

const sentinel = serviceSeries('{{metrics-service}}', SENTINEL_ENDPOINT);

/** The lag of each of the release's own replicas, without the members of a standby. */
function replicaLags(...matchers: string[]): string {
  return redis('redis_connected_slave_lag_seconds', `slave_ip!~${STANDBY}`, ...matchers);
}

const ONLINE_REPLICA_LAGS = replicaLags('slave_state="online"');
/** The number of replicas that count toward min-replicas-to-write. `vector(0)` stands for none. */
const IN_SYNC_REPLICAS = `(count(${ONLINE_REPLICA_LAGS} <= {{max-lag-seconds}}) or vector(0))`;
const MASTER_COUNT = `count(${redis('redis_instance_info', 'role="master"')})`;

/** What the two variants of this alert share: one is for a standby, one for any other release. */
const DISCONNECTED = {
  name: 'RedisReplicaDisconnected',
  severity: 'warning',
  expression: `${redis('redis_master_link_up')} == 0`,
  seconds: 600,
  summary: '{{ $labels.pod }} is not connected to the master',
} as const;

/** Alerts for replication, and for the writes that depend on it. */
export const REPLICATION_ALERTS: Alert[] = [
  {
    name: 'RedisWritesBlocked',
    when: ['min-replicas'],
    severity: 'critical',
    // No metric says that the master rejects writes, so this repeats the server's own calculation.
    expression: `${IN_SYNC_REPLICAS} < {{min-replicas}} and ${MASTER_COUNT}`,
    seconds: '{{max-lag-seconds + 2 * scrape-seconds}}',
    summary:
      'the master has {{ $value }} in-sync replicas, but needs {{min-replicas}} to accept ' +
      'writes',
    description:
      'Writes fail with NOREPLICAS. Bring the other members back; writes then resume ' +
      'automatically.',
  },
  {
    name: 'RedisReplicaDown',
    when: ['replicas'],
    severity: 'warning',
    expression: `min(${sentinel('redis_sentinel_master_ok_slaves')}) < {{replicas}}`,
    seconds: 600,
    summary: 'a Sentinel can reach only {{ $value }} of {{replicas}} replicas',
    description: 'The release tolerates fewer failures. Check which pod is down, and why.',
  },
  {
    ...DISCONNECTED,
    when: ['replicas'],
    unless: ['standby'],
    description:
      "Its data is going stale, and it cannot become master. Its log shows the master's reply.",
  },
  {
    ...DISCONNECTED,
    when: ['standby'],
    description:
      'The standby is going stale. Run status: if it is paused, promote it or resume it.',
  },
  {
    name: 'RedisReplicaLags',
    when: ['replicas'],
    severity: 'warning',
    expression: `max by (slave_ip) (${replicaLags()}) > {{max-lag-seconds}}`,
    seconds: 300,
    summary: 'the replica {{ $labels.slave_ip }} is {{ $value }} s behind',
    description:
      'It does not count toward min-replicas-to-write, and a switchover leaves it behind. ' +
      "Check its node's CPU, disk and network.",
  },
  {
    name: 'RedisStandbyLags',
    when: ['replicas'],
    severity: 'warning',
    // The standby has not yet reached the offset that the master had a minute ago.
    expression:
      `max(${redis('redis_connected_slave_offset_bytes', `slave_ip=~${STANDBY}`)}) < ` +
      `max(${redis('redis_master_repl_offset')} offset {{60 + scrape-seconds}}s)`,
    seconds: 600,
    summary: 'the standby is more than a minute behind',
    description:
      'If it is promoted now, these writes are lost. The link between the clusters is too ' +
      'slow for the write load.',
  },
  FULL_SYNC_ALERT,
];
