import type { TemplateValues } from '../../core';
import {
  DATA_VOLUME,
  hasClaims,
  type Release,
  type SecuritySettings,
  type StorageSettings,
} from '../../server';

/** What the per-server alerts depend on, besides the release. */
export interface ServerAlertSettings {
  /** The directive `maxmemory-policy`. */
  readonly maxmemoryPolicy: string;
  /** The `redis` container's memory limit, in bytes. */
  readonly memoryLimit: number;
  /** The kubelet reports the usage of PVCs only. */
  readonly storage: StorageSettings;
  readonly security: SecuritySettings;
}

/**
 * The template values for the alerts that every topology has. Each topology adds two more:
 * `replicas`, the number of replicas of a master, and `failover-seconds`, how long a failover may
 * take.
 */
export function sharedAlertValues(
  { name, namespace, groups, metricsServiceName }: Release,
  scrapeSeconds: number,
  { maxmemoryPolicy, memoryLimit, storage, security }: ServerAlertSettings,
): TemplateValues {
  // A regular expression for the names of the members' PVCs, such as `data-redis-0`.
  const claimPattern = groups.map((group) => `${DATA_VOLUME}-${group.name}-[0-9]+`).join('|');
  return {
    name,
    namespace,
    'metrics-service': metricsServiceName,
    'scrape-seconds': scrapeSeconds,
    members: groups.flatMap(({ memberNames }) => memberNames).length,
    groups: groups.length,
    'several-groups': groups.length > 1,
    // `claims` and `certificate` are undefined in a release without PVCs or TLS. So an alert that
    // uses one of them also names it in `when`.
    claims: hasClaims(storage) ? claimPattern : undefined,
    'memory-limit': memoryLimit,
    evicts: maxmemoryPolicy !== 'noeviction',
    'evicts-any-key': maxmemoryPolicy.startsWith('allkeys-'),
    password: security.credentials.internalPassword !== undefined,
    certificate: security.encryption.secretName,
    'cert-manager': security.encryption.certificate !== undefined,
  };
}
