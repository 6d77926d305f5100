import type { Release, SecuritySettings } from '../../server';
import { type Alert, redisSeries, serviceSeries } from './alert';

/** What the per-server alerts depend on, besides the release. */
export interface ServerAlertSettings {
  /** The directive `maxmemory-policy`. */
  readonly maxmemoryPolicy: string;
  /** Whether the data is on PVCs, whose usage the kubelet reports. */
  readonly hasClaims: boolean;
  readonly security: SecuritySettings;
}

/** Per-server alerts: writes, disk, memory, clients and certificate. */
export function serverAlerts(
  release: Release,
  scrapeSeconds: number,
  { maxmemoryPolicy, hasClaims, security }: ServerAlertSettings,
): Alert[] {
  const redis = redisSeries(release);
  // Four scrapes: a rate needs two samples, and a scrape may fail.
  const window = `${4 * scrapeSeconds}s`;
  const errors = redis('redis_errors_total', 'err=~"MISCONF|NOREPLICAS|OOM"');
  return [
    {
      name: 'RedisWritesRefused',
      severity: 'critical',
      expression: `sum by (err) (rate(${errors}[${window}])) > 0`,
      // Longer than the window, so that a single burst of errors does not fire.
      seconds: 5 * scrapeSeconds,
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
        'redis_aof_last_write_status',
        'redis_aof_last_bgrewrite_status',
        'redis_rdb_last_bgsave_status',
      ]
        .map((metric) => `${redis(metric)} == 0`)
        .join(' or '),
      seconds: 300,
      summary: '{{ $labels.pod }} cannot write its data to disk',
      description: 'If it crashes, it loses the unsaved writes. The usual cause is a full volume.',
    },
    ...memoryAlerts(release, maxmemoryPolicy),
    {
      name: 'RedisConnectionsRejected',
      severity: 'warning',
      // At maxclients the server rejects the exporter too, so the alert must fire earlier.
      expression: [
        `sum by (pod) (increase(${redis('redis_rejected_connections_total')}[${window}])) > 0`,
        `max by (pod) (${redis('redis_connected_clients')} / ${redis('redis_max_clients')}) > 0.9`,
      ].join(' or '),
      seconds: 0,
      summary: '{{ $labels.pod }} is at or near maxclients',
      description:
        'At the limit, it rejects new connections. Check which application is leaking connections.',
    },
    ...(hasClaims ? [volumeAlert(release)] : []),
    ...(security.credentials.internal ? [passwordAlert(release)] : []),
    ...certificateAlerts(release, security),
    ...backupAlerts(release),
  ];
}

/** @param seconds how long a failover may take, plus the time to see its end */
export function downAlert(release: Release, seconds: number): Alert {
  return {
    name: 'RedisDown',
    severity: 'critical',
    expression: `absent(${redisSeries(release)('redis_up')} == 1)`,
    seconds,
    summary: 'no Redis server is responding',
    description:
      'Reads and writes fail, or Prometheus cannot reach the exporters. Check that the pods ' +
      'are running.',
  };
}

/** The alert for replicas that never finish copying their master. */
export function fullSyncAlert(release: Release): Alert {
  const syncs = redisSeries(release)('redis_replica_resyncs_full');
  const members = release.groups.flatMap(({ memberNames }) => memberNames).length;
  return {
    name: 'RedisFullSyncLoop',
    severity: 'warning',
    // A member without a persistent volume runs one full sync after each start.
    expression: `sum(increase(${syncs}[1h])) > ${3 * members}`,
    seconds: 0,
    summary: 'replicas needed {{ printf "%.0f" $value }} full syncs within an hour',
    description:
      "A full sync keeps failing and restarting. The master's log shows why it closes the " +
      'connection.',
  };
}

/** The alert for a member that the other alerts cannot see. */
export function exporterAlert(release: Release): Alert {
  return {
    name: 'RedisExporterDown',
    severity: 'warning',
    expression: `${serviceSeries(release, release.metricsServiceName)('up')} == 0`,
    seconds: 600,
    summary: 'Prometheus cannot scrape {{ $labels.pod }} at {{ $labels.instance }}',
    description:
      'The other alerts do not cover this member. If the pod is running, check its exporter ' +
      'logs and the NetworkPolicy.',
  };
}

/**
 * With `allkeys-...`, full memory is normal because the server evicts keys. With other policies,
 * writes can fail.
 */
function memoryAlerts(release: Release, maxmemoryPolicy: string): Alert[] {
  const redis = redisSeries(release);
  // Evictions are counted over all groups, and keys in one.
  const groups = release.groups.length > 1 ? ` * ${release.groups.length}` : '';
  const full: Alert = {
    name: 'RedisMemoryNearLimit',
    severity: 'warning',
    expression:
      `max(${redis('redis_memory_used_bytes')} / ` + `${redis('redis_memory_max_bytes')}) > 0.9`,
    seconds: 600,
    summary: '{{ $value | humanizePercentage }} of maxmemory is in use',
    description:
      'At 100%, writes fail with OOM. Stop the client that is filling it, delete data, or ' +
      'raise maxmemory.',
  };
  const evicts: Alert = {
    name: 'RedisEvictsKeys',
    severity: 'warning',
    expression:
      `sum(increase(${redis('redis_evicted_keys_total')}[1h])) > ` +
      `max(sum by (pod) (${redis('redis_db_keys')}))${groups}`,
    seconds: 600,
    summary: '{{ printf "%.0f" $value }} keys were evicted within an hour, more than are stored',
    description:
      'The working set does not fit in memory, so most of it is evicted before it is read again.',
  };
  return [
    ...(maxmemoryPolicy.startsWith('allkeys-') ? [] : [full]),
    ...(maxmemoryPolicy === 'noeviction' ? [] : [evicts]),
  ];
}

function volumeAlert({ namespace, groups }: Release): Alert {
  const names = groups.map(({ name }) => `data-${name}-[0-9]+`).join('|');
  const claims = `{namespace="${namespace}",persistentvolumeclaim=~"${names}"}`;
  return {
    name: 'RedisVolumeNearFull',
    severity: 'warning',
    expression:
      `kubelet_volume_stats_available_bytes${claims} / ` +
      `kubelet_volume_stats_capacity_bytes${claims} < 0.1`,
    seconds: 900,
    summary:
      'the volume {{ $labels.persistentvolumeclaim }} has {{ $value | humanizePercentage }} left',
    description: 'A master with a full volume rejects writes. Expand the PVCs.',
  };
}

/** Based on kube-state-metrics and the Pushgateway. These never fire without backups. */
function backupAlerts({ name, namespace }: Release): Alert[] {
  const cronJob = (metric: string) =>
    `max(kube_cronjob_${metric}{namespace="${namespace}",cronjob="${name}-backup"})`;
  const jobs = `namespace="${namespace}",job_name=~"${name}-backup-[0-9]+"`;
  const success = `(${cronJob('status_last_successful_time')} or ${cronJob('created')})`;
  return [
    {
      name: 'RedisBackupFails',
      severity: 'warning',
      expression:
        `max(kube_job_status_start_time{${jobs}} and on (job_name) ` +
        `kube_job_failed{${jobs},condition="true"} == 1) > ${success}`,
      seconds: 0,
      summary: 'the backup started at {{ $value | humanizeTimestamp }} failed',
      description:
        'It could not be taken, test-restored or uploaded. Older backups are intact. Check the ' +
        "Job's log.",
    },
    {
      name: 'RedisBackupSuspect',
      severity: 'warning',
      expression: `max(redis_backup_suspect{namespace="${namespace}",job="${name}-backup"}) == 1`,
      seconds: 0,
      summary: 'the latest backup has lost most keys',
      description: 'Restore the last good backup, or accept the loss if it was intended.',
    },
    {
      name: 'RedisBackupTooOld',
      severity: 'warning',
      expression:
        `${cronJob('status_last_schedule_time')} > ${success} or ` +
        `${cronJob('next_schedule_time')} < time() or ${cronJob('spec_suspend')} == 1`,
      seconds: 7200,
      summary: 'a backup is overdue',
      description: 'Its Job is failing, stuck or not starting, or the CronJob is suspended.',
    },
  ];
}

/**
 * Logins may fail for a few minutes during a rotation. With a wrong password, they keep failing.
 */
function passwordAlert(release: Release): Alert {
  const exporters = serviceSeries(release, release.metricsServiceName);
  return {
    name: 'RedisPasswordsRefused',
    severity: 'warning',
    expression: `sum(increase(${exporters('redis_acl_access_denied_auth_total')}[10m])) > 10`,
    seconds: 900,
    summary: '{{ printf "%.0f" $value }} logins failed within ten minutes',
    description:
      'An application has an old password, or an attacker is guessing. ACL LOG shows the user ' +
      "and the address, which may be a proxy's.",
  };
}

function certificateAlerts({ namespace }: Release, { encryption }: SecuritySettings): Alert[] {
  if (encryption.authority === undefined) return [];
  const secret = encryption.authority.name;
  const managed = encryption.certificate !== undefined;
  return [
    {
      name: 'RedisCertificateExpires',
      severity: 'warning',
      // cert-manager reports the renewal time. For other Secrets, x509-certificate-exporter reports
      // the expiry.
      expression: managed
        ? 'time() - certmanager_certificate_renewal_timestamp_seconds' +
          `{namespace="${namespace}",name="${secret}"} > 3600`
        : `x509_cert_not_after{secret_namespace="${namespace}",secret_name="${secret}"} ` +
          `- time() < ${14 * 24 * 3600}`,
      seconds: 600,
      summary:
        `the certificate in the Secret ${secret} ` +
        `${managed ? 'was not renewed' : 'expires in {{ $value | humanizeDuration }}'}`,
      description: 'When it expires, members and clients refuse all new connections.',
    },
  ];
}
