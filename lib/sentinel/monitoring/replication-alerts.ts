import { type Alert, FULL_SYNC_ALERT, redisSeries as redis, serviceSeries } from '../../metrics';
import { SENTINEL_ENDPOINT } from './metrics';

/** The addresses that a standby's members announce; see init-from-source.sh. */
const STANDBY = '".*standby.invalid"';

const sentinel = serviceSeries('{{metrics-service}}', SENTINEL_ENDPOINT);
const lags = (...matchers: string[]) =>
  redis('redis_connected_slave_lag_seconds', `slave_ip!~${STANDBY}`, ...matchers);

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
    // The exporter has no metric for this. `vector(0)` covers the case of no replicas.
    expression:
      `(count(${lags('slave_state="online"')} <= {{max-lag-seconds}}) or vector(0)) ` +
      `< {{min-replicas}} and count(${redis('redis_instance_info', 'role="master"')})`,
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
    expression: `max by (slave_ip) (${lags()}) > {{max-lag-seconds}}`,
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
