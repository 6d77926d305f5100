// The alerts that every topology has.

import { HIGH_RESIDENT_SHARE } from '../../server';
import { type Alert, count, percentage, redisSeries as redis, serviceSeries } from './alert';
import { BACKUP_ALERTS } from './backup';
import { CERTIFICATE_ALERTS } from './certificate';
import {
  FAILOVER_SECONDS,
  METRICS_SERVICE,
  NAMESPACE,
  releaseValue,
  THRESHOLD,
} from './placeholders';

/** From this share on, the alerts and `status` report the memory or a volume as nearly full. */
export const NEARLY_FULL_PERCENT = 90;

/** Selects the series of all exporters in the member pods. */
const exporters = serviceSeries(METRICS_SERVICE);

/** The time range for `rate()`. Four scrapes give it two samples even if a scrape fails. */
const RATE_WINDOW = `${releaseValue('4 * scrape-seconds')}s`;
const WRITE_ERRORS = redis('redis_errors_total', 'err=~"MISCONF|NOREPLICAS|OOM"');
/** A pattern for the names of the members' PVCs: `data-redis-[0-9]+`. */
const CLAIM_NAMES = releaseValue('claims');
const CLAIM_SELECTOR = `{namespace="${NAMESPACE}",persistentvolumeclaim=~"${CLAIM_NAMES}"}`;
const MEMORY_USAGE = `${redis('redis_memory_used_bytes')} / ${redis('redis_memory_max_bytes')}`;
const RESIDENT_MEMORY = `max by (pod) (${redis('redis_memory_used_rss_bytes')})`;
const HOURLY_EVICTIONS = `sum(increase(${redis('redis_evicted_keys_total')}[1h]))`;
const KEYS_IN_LARGEST_POD = `max(sum by (pod) (${redis('redis_db_keys')}))`;
const HOURLY_FULL_SYNCS = `sum(increase(${redis('redis_replica_resyncs_full')}[1h]))`;

/** The fields shared by two alerts below: one for a single replica group, and one for several. */
const EVICTS_KEYS = {
  name: 'RedisEvictsKeys',
  severity: 'warning',
  seconds: 600,
  summary: '{{ printf "%.0f" $value }} keys were evicted within an hour, more than are stored',
  description:
    'The working set does not fit in memory, so most of it is evicted before it is read again.',
} as const;

/** Per-server alerts: writes, disk, memory, clients, certificate and backups. */
export const SERVER_ALERTS: Alert[] = [
  {
    name: 'RedisWritesRefused',
    severity: 'critical',
    expression: `sum by (err) (rate(${WRITE_ERRORS}[${RATE_WINDOW}])) > 0`,
    // Longer than the window, so that a single burst of errors does not fire.
    seconds: releaseValue('5 * scrape-seconds'),
    summary: 'the master is rejecting writes with {{ $labels.err }}',
    description:
      'The reason: {{ if eq $labels.err "MISCONF" }}it cannot write to its disk' +
      '{{ else if eq $labels.err "NOREPLICAS" }}too few replicas are in sync' +
      '{{ else }}its memory is full{{ end }}.',
  },
  {
    name: 'RedisPersistenceFails',
    severity: 'critical',
    expression: [
      `${redis('redis_aof_last_write_status')} == 0`,
      `${redis('redis_aof_last_bgrewrite_status')} == 0`,
      `${redis('redis_rdb_last_bgsave_status')} == 0`,
    ].join(' or '),
    seconds: 300,
    summary: '{{ $labels.pod }} cannot write its data to disk',
    description: 'If it crashes, it loses the unsaved writes. The usual cause is a full volume.',
  },
  // A server that may evict any key normally runs with full memory, so it does not get this alert.
  {
    name: 'RedisMemoryNearLimit',
    unless: ['evicts-any-key'],
    severity: 'warning',
    expression: `max(${MEMORY_USAGE}) > ${THRESHOLD}`,
    threshold: percentage(NEARLY_FULL_PERCENT),
    seconds: 600,
    summary: '{{ $value | humanizePercentage }} of maxmemory is in use',
    description:
      'At 100%, writes fail with OOM. Stop the client that is filling it, delete data, or ' +
      'raise maxmemory.',
  },
  {
    name: 'RedisResidentMemoryHigh',
    severity: 'warning',
    expression: `${RESIDENT_MEMORY} / ${releaseValue('memory-limit')} > ${THRESHOLD}`,
    threshold: percentage(Math.round(100 * HIGH_RESIDENT_SHARE)),
    seconds: 300,
    summary: '{{ $labels.pod }} occupies {{ $value | humanizePercentage }} of its memory limit',
    description:
      'The next save or full sync can get it OOM-killed. The usual cause is fragmentation. Set ' +
      'maxmemory to its current value, and raise the memory limit.',
  },
  {
    ...EVICTS_KEYS,
    when: ['evicts'],
    unless: ['several-groups'],
    expression: `${HOURLY_EVICTIONS} > ${KEYS_IN_LARGEST_POD}`,
  },
  {
    ...EVICTS_KEYS,
    when: ['evicts', 'several-groups'],
    // Evictions are summed over all shards, so the key count is multiplied by their number.
    expression: `${HOURLY_EVICTIONS} > ${KEYS_IN_LARGEST_POD} * ${releaseValue('groups')}`,
  },
  {
    name: 'RedisConnectionsRejected',
    severity: 'warning',
    // Also fires near maxclients, because at the limit the server rejects the exporter too.
    expression: [
      `sum by (pod) (increase(${redis('redis_rejected_connections_total')}[${RATE_WINDOW}])) > 0`,
      `max by (pod) (${redis('redis_connected_clients')} / ${redis('redis_max_clients')}) > ${THRESHOLD}`,
    ].join(' or '),
    threshold: percentage(90),
    seconds: 0,
    summary: '{{ $labels.pod }} is at or near maxclients',
    description:
      'At the limit, it rejects new connections. Check which application is leaking connections.',
  },
  {
    name: 'RedisClientsDisconnected',
    severity: 'warning',
    expression: [
      'redis_evicted_clients_total',
      'redis_client_output_buffer_limit_disconnections_total',
    ]
      .map((counter) => `sum by (pod, endpoint) (increase(${exporters(counter)}[10m])) > 0`)
      .join(' or '),
    seconds: 0,
    summary: '{{ $labels.pod }} has disconnected clients whose buffers exceeded a limit',
    description:
      'Their commands may have run, so a retry repeats them, and replies and messages are lost. ' +
      "Raise the container's memory limit, or read less at once.",
  },
  {
    name: 'RedisVolumeNearFull',
    // A release without PVCs has no `claims` pattern, and so does not get this alert.
    when: ['claims'],
    severity: 'warning',
    expression:
      `kubelet_volume_stats_available_bytes${CLAIM_SELECTOR} / ` +
      `kubelet_volume_stats_capacity_bytes${CLAIM_SELECTOR} < ${THRESHOLD}`,
    threshold: percentage(100 - NEARLY_FULL_PERCENT),
    seconds: 900,
    summary:
      'the volume {{ $labels.persistentvolumeclaim }} has {{ $value | humanizePercentage }} left',
    description: 'A master with a full volume rejects writes. Expand the PVCs.',
  },
  // Logins may fail for a few minutes during a rotation. With a wrong password, they keep failing.
  {
    name: 'RedisPasswordsRefused',
    when: ['password'],
    severity: 'warning',
    expression: `sum(increase(${exporters('redis_acl_access_denied_auth_total')}[10m])) > ${THRESHOLD}`,
    threshold: count(10),
    seconds: 900,
    summary: '{{ printf "%.0f" $value }} logins failed within ten minutes',
    description:
      'An application has an old password, or an attacker is guessing. ACL LOG shows the user ' +
      "and the address, which may be a proxy's.",
  },
  ...CERTIFICATE_ALERTS,
  ...BACKUP_ALERTS,
];

/** The alert for a release in which no server responds. */
export const DOWN_ALERT: Alert = {
  name: 'RedisDown',
  severity: 'critical',
  expression: `absent(${redis('redis_up')} == 1)`,
  seconds: FAILOVER_SECONDS,
  summary: 'no Redis server is responding',
  description:
    'Reads and writes fail, or Prometheus cannot reach the exporters. Check that the pods ' +
    'are running.',
};

/** The alert for replicas that never finish copying their master. */
export const FULL_SYNC_ALERT: Alert = {
  name: 'RedisFullSyncLoop',
  when: ['replicas'],
  severity: 'warning',
  // A few full syncs are normal: a member without a persistent volume needs one at each start.
  expression: `${HOURLY_FULL_SYNCS} > ${releaseValue('3 * members')}`,
  seconds: 0,
  summary: 'replicas needed {{ printf "%.0f" $value }} full syncs within an hour',
  description:
    "A full sync keeps failing and restarting. The master's log shows why it closes the " +
    'connection.',
};

/** The alert for a member that cannot be scraped, so that no other alert would fire for it. */
export const EXPORTER_ALERT: Alert = {
  name: 'RedisExporterDown',
  severity: 'warning',
  expression: `${exporters('up')} == 0`,
  seconds: 600,
  summary: 'Prometheus cannot scrape {{ $labels.pod }} at {{ $labels.instance }}',
  description:
    'The other alerts do not cover this member. If the pod is running, check its exporter ' +
    'logs and the NetworkPolicy.',
};
