// The alerts for the replicas of a release with Sentinels.

import {
  type Alert,
  FULL_SYNC_ALERT,
  METRICS_SERVICE,
  REPLICAS,
  redisSeries,
  releaseValue,
  serviceSeries,
} from '../../metrics';
import { SENTINEL_ENDPOINT } from './metrics';

/**
 * A PromQL pattern for the members of a standby: another release that replicates from this one.
 * This release's metrics list them as replicas, with made-up addresses such as
 * `redis-0.standby.invalid` (see init-from-source.sh).
 */
const STANDBY_ADDRESSES = '".*standby.invalid"';

const sentinelSeries = serviceSeries(METRICS_SERVICE, SENTINEL_ENDPOINT);

const MIN_REPLICAS = releaseValue('min-replicas');
const MAX_LAG_SECONDS = releaseValue('max-lag-seconds');

/** The lag of each of the release's own replicas, without the members of a standby. */
function replicaLags(...matchers: string[]): string {
  return redisSeries(
    'redis_connected_slave_lag_seconds',
    `slave_ip!~${STANDBY_ADDRESSES}`,
    ...matchers,
  );
}

const ONLINE_REPLICA_LAGS = replicaLags('slave_state="online"');
/**
 * The number of replicas that count toward min-replicas-to-write. Without any, `count()` returns no
 * sample, so `vector(0)` supplies the zero.
 */
const IN_SYNC_REPLICAS = `(count(${ONLINE_REPLICA_LAGS} <= ${MAX_LAG_SECONDS}) or vector(0))`;
const STANDBY_OFFSETS = redisSeries(
  'redis_connected_slave_offset_bytes',
  `slave_ip=~${STANDBY_ADDRESSES}`,
);
const MASTER_COUNT = `count(${redisSeries('redis_instance_info', 'role="master"')})`;

/** The shared fields of an alert whose description differs between a standby and other releases. */
const REPLICA_DISCONNECTED = {
  name: 'RedisReplicaDisconnected',
  severity: 'warning',
  expression: `${redisSeries('redis_master_link_up')} == 0`,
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
    ...REPLICA_DISCONNECTED,
    when: ['replicas'],
    unless: ['standby'],
    description:
      "Its data is going stale, and it cannot become master. Its log shows the master's reply.",
  },
  {
    ...REPLICA_DISCONNECTED,
    // This release is itself a standby, whose members replicate from another release.
    when: ['standby'],
    description:
      'The standby is going stale. Run status: if it is paused, promote it or resume it.',
  },
  {
    name: 'RedisReplicaLags',
    when: ['replicas'],
    severity: 'warning',
    expression: `max by (slave_ip) (${replicaLags()}) > ${MAX_LAG_SECONDS}`,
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
    // Fires in the primary release, if its standby has not yet reached the replication offset that
    // the master had a minute ago.
    expression:
      `max(${STANDBY_OFFSETS}) < ` +
      `max(${redisSeries('redis_master_repl_offset')} offset ${releaseValue('60 + scrape-seconds')}s)`,
    seconds: 600,
    summary: 'the standby is more than a minute behind',
    description:
      'If it is promoted now, these writes are lost. The link between the clusters is too ' +
      'slow for the write load.',
  },
  FULL_SYNC_ALERT,
];
