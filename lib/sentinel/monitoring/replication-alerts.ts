// The alerts for the replicas of a release with Sentinels.

import { type Alert, FULL_SYNC_ALERT, REPLICAS, redisSeries, releaseValue } from '../../metrics';
import { MASTER_COUNT, sentinelSeries } from './failover-alerts';

const MIN_REPLICAS = releaseValue('min-replicas');
const MAX_LAG_SECONDS = releaseValue('max-lag-seconds');

const REPLICA_LAGS = redisSeries('redis_connected_slave_lag_seconds');
const ONLINE_REPLICA_LAGS = redisSeries(
  'redis_connected_slave_lag_seconds',
  'slave_state="online"',
);
/**
 * The number of replicas that count toward min-replicas-to-write. Without any, `count()` returns no
 * sample, so `vector(0)` supplies the zero.
 */
const IN_SYNC_REPLICAS = `(count(${ONLINE_REPLICA_LAGS} <= ${MAX_LAG_SECONDS}) or vector(0))`;

/** Alerts for replication, and for the writes that depend on it. */
export const REPLICATION_ALERTS: Alert[] = [
  {
    name: 'RedisWritesBlocked',
    when: ['min-replicas'],
    severity: 'critical',
    // No metric says that the master rejects writes, so this repeats the server's own calculation.
    // The part after `and` keeps the alert quiet while there is no master at all.
    expression: `${IN_SYNC_REPLICAS} < ${MIN_REPLICAS} and ${MASTER_COUNT}`,
    seconds: releaseValue('max-lag-seconds + 2 * scrape-seconds'),
    summary:
      `the master has {{ $value }} in-sync replicas, but needs ${MIN_REPLICAS} to accept ` +
      'writes',
    description:
      'Writes fail with NOREPLICAS. Bring the other members back; writes then resume ' +
      'automatically.',
  },
  {
    name: 'RedisReplicaDown',
    when: ['replicas'],
    severity: 'warning',
    expression: `min(${sentinelSeries('redis_sentinel_master_ok_slaves')}) < ${REPLICAS}`,
    seconds: 600,
    summary: `a Sentinel can reach only {{ $value }} of ${REPLICAS} replicas`,
    description: 'The release tolerates fewer failures. Check which pod is down, and why.',
  },
  {
    name: 'RedisReplicaDisconnected',
    when: ['replicas'],
    severity: 'warning',
    expression: `${redisSeries('redis_master_link_up')} == 0`,
    seconds: 600,
    summary: '{{ $labels.pod }} is not connected to the master',
    description:
      "Its data is going stale, and it cannot become master. Its log shows the master's reply.",
  },
  {
    name: 'RedisReplicaLags',
    when: ['replicas'],
    severity: 'warning',
    expression: `max by (slave_ip) (${REPLICA_LAGS}) > ${MAX_LAG_SECONDS}`,
    seconds: 300,
    summary: 'the replica {{ $labels.slave_ip }} is {{ $value }} s behind',
    description:
      'It does not count toward min-replicas-to-write, and a switchover leaves it behind. ' +
      "Check its node's CPU, disk and network.",
  },
  FULL_SYNC_ALERT,
];
