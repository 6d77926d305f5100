// The alerts that every topology has.
//
// The texts are templates, with values from values.ts:
// - Synth fills in `{{members}}`, and calculates formulas such as `{{2 * scrape-seconds}}`.
// - Prometheus fills in tags with a space after the braces, such as `{{ $value }}`, when it alerts.
// - `when: ['password']` gives an alert only to releases in which that value is true or above 0.
//   `unless` does the opposite.

import { type Alert, FAILOVER_SECONDS, redisSeries as redis, serviceSeries } from './alert';

/** Selects the series of all exporters in the member pods. */
const exporters = serviceSeries('{{metrics-service}}');

/** The value of one of the backup CronJob's metrics in kube-state-metrics. */
function cronJobMetric(metric: string): string {
  return `max(kube_cronjob_${metric}{namespace="{{namespace}}",cronjob="{{name}}-backup"})`;
}

/** The time range for `rate()`. Four scrapes give it two samples even if a scrape fails. */
const RATE_WINDOW = '{{4 * scrape-seconds}}s';
const WRITE_ERRORS = redis('redis_errors_total', 'err=~"MISCONF|NOREPLICAS|OOM"');
/** Selects the members' PVCs. `claims` is a pattern for their names: `data-redis-[0-9]+`. */
const CLAIM_SELECTOR = '{namespace="{{namespace}}",persistentvolumeclaim=~"{{claims}}"}';
const MEMORY_USAGE = `${redis('redis_memory_used_bytes')} / ${redis('redis_memory_max_bytes')}`;
/** ` * 3` in a cluster with three shards. With one replica group, synth leaves the text out. */
const TIMES_GROUP_COUNT = '{{#several-groups}} * {{groups}}{{/several-groups}}';

const BACKUP_JOB_MATCHERS = 'namespace="{{namespace}}",job_name=~"{{name}}-backup-[0-9]+"';
const JOB_START_TIMES = `kube_job_status_start_time{${BACKUP_JOB_MATCHERS}}`;
const FAILED_JOBS = `kube_job_failed{${BACKUP_JOB_MATCHERS},condition="true"} == 1`;
const LAST_SUCCESS_TIME = cronJobMetric('status_last_successful_time');
/** When the last backup succeeded or, if none has, when the CronJob was created. */
const LAST_BACKUP_TIME = `(${LAST_SUCCESS_TIME} or ${cronJobMetric('created')})`;
const LAST_RUN_TIME = cronJobMetric('status_last_schedule_time');
const LAST_RUN_HAS_NOT_SUCCEEDED = `${LAST_RUN_TIME} > ${LAST_BACKUP_TIME}`;
const RUN_WAS_MISSED = `${cronJobMetric('next_schedule_time')} < time()`;
const IS_SUSPENDED = `${cronJobMetric('spec_suspend')} == 1`;

const TWO_WEEKS_IN_SECONDS = 14 * 24 * 3600;

/** The fields shared by two alerts below: one for cert-manager, and one for other certificates. */
const CERTIFICATE_EXPIRES = {
  name: 'RedisCertificateExpires',
  severity: 'warning',
  seconds: 600,
  description: 'When it expires, members and clients refuse all new connections.',
} as const;

/** Per-server alerts: writes, disk, memory, clients, certificate and backups. */
export const SERVER_ALERTS: Alert[] = [
  {
    name: 'RedisWritesRefused',
    severity: 'critical',
    expression: `sum by (err) (rate(${WRITE_ERRORS}[${RATE_WINDOW}])) > 0`,
    // Longer than the window, so that a single burst of errors does not fire.
    seconds: '{{5 * scrape-seconds}}',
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
    expression: `max(${MEMORY_USAGE}) > 0.9`,
    seconds: 600,
    summary: '{{ $value | humanizePercentage }} of maxmemory is in use',
    description:
      'At 100%, writes fail with OOM. Stop the client that is filling it, delete data, or ' +
      'raise maxmemory.',
  },
  {
    name: 'RedisEvictsKeys',
    when: ['evicts'],
    severity: 'warning',
    // Evictions are summed over all shards, but the key count is that of the largest pod, so it is
    // multiplied by the number of shards.
    expression:
      `sum(increase(${redis('redis_evicted_keys_total')}[1h])) > ` +
      `max(sum by (pod) (${redis('redis_db_keys')}))${TIMES_GROUP_COUNT}`,
    seconds: 600,
    summary: '{{ printf "%.0f" $value }} keys were evicted within an hour, more than are stored',
    description:
      'The working set does not fit in memory, so most of it is evicted before it is read again.',
  },
  {
    name: 'RedisConnectionsRejected',
    severity: 'warning',
    // Also fires at 90% of maxclients, because at the limit the server rejects the exporter too.
    expression: [
      `sum by (pod) (increase(${redis('redis_rejected_connections_total')}[${RATE_WINDOW}])) > 0`,
      `max by (pod) (${redis('redis_connected_clients')} / ${redis('redis_max_clients')}) > 0.9`,
    ].join(' or '),
    seconds: 0,
    summary: '{{ $labels.pod }} is at or near maxclients',
    description:
      'At the limit, it rejects new connections. Check which application is leaking connections.',
  },
  {
    name: 'RedisVolumeNearFull',
    // A release without PVCs has no `claims` pattern, and so does not get this alert.
    when: ['claims'],
    severity: 'warning',
    expression:
      `kubelet_volume_stats_available_bytes${CLAIM_SELECTOR} / ` +
      `kubelet_volume_stats_capacity_bytes${CLAIM_SELECTOR} < 0.1`,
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
    expression: `sum(increase(${exporters('redis_acl_access_denied_auth_total')}[10m])) > 10`,
    seconds: 900,
    summary: '{{ printf "%.0f" $value }} logins failed within ten minutes',
    description:
      'An application has an old password, or an attacker is guessing. ACL LOG shows the user ' +
      "and the address, which may be a proxy's.",
  },
  {
    ...CERTIFICATE_EXPIRES,
    when: ['cert-manager'],
    // cert-manager planned to renew the certificate more than an hour ago.
    expression:
      'time() - certmanager_certificate_renewal_timestamp_seconds' +
      '{namespace="{{namespace}}",name="{{certificate}}"} > 3600',
    summary: 'the certificate in the Secret {{certificate}} was not renewed',
  },
  {
    ...CERTIFICATE_EXPIRES,
    when: ['certificate'],
    unless: ['cert-manager'],
    // This metric comes from x509-certificate-exporter.
    expression:
      'x509_cert_not_after{secret_namespace="{{namespace}}",secret_name="{{certificate}}"} ' +
      `- time() < ${TWO_WEEKS_IN_SECONDS}`,
    summary:
      'the certificate in the Secret {{certificate}} expires in {{ $value | humanizeDuration }}',
  },
  // The backup alerts use metrics from kube-state-metrics and the Pushgateway. A release without
  // backups has no such series, so they never fire for it.
  {
    name: 'RedisBackupFails',
    severity: 'warning',
    // A Job that started after the last successful backup has failed.
    expression: `max(${JOB_START_TIMES} and on (job_name) ${FAILED_JOBS}) > ${LAST_BACKUP_TIME}`,
    seconds: 0,
    summary: 'the backup started at {{ $value | humanizeTimestamp }} failed',
    description:
      'It could not be taken, test-restored or uploaded. Older backups are intact. Check the ' +
      "Job's log.",
  },
  {
    name: 'RedisBackupSuspect',
    severity: 'warning',
    expression: 'max(redis_backup_suspect{namespace="{{namespace}}",job="{{name}}-backup"}) == 1',
    seconds: 0,
    summary: 'the latest backup has lost most keys',
    description: 'Restore the last good backup, or accept the loss if it was intended.',
  },
  {
    name: 'RedisBackupTooOld',
    severity: 'warning',
    expression: `${LAST_RUN_HAS_NOT_SUCCEEDED} or ${RUN_WAS_MISSED} or ${IS_SUSPENDED}`,
    seconds: 7200,
    summary: 'a backup is overdue',
    description: 'Its Job is failing, stuck or not starting, or the CronJob is suspended.',
  },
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
  expression: `sum(increase(${redis('redis_replica_resyncs_full')}[1h])) > {{3 * members}}`,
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
