import type { TemplateValues } from '../../core';
import type { Release, SecuritySettings } from '../../server';

/** What the per-server alerts depend on, besides the release. */
export interface ServerAlertSettings {
  /** The directive `maxmemory-policy`. */
  readonly maxmemoryPolicy: string;
  /** Whether the data is on PVCs, whose usage the kubelet reports. */
  readonly hasClaims: boolean;
  readonly security: SecuritySettings;
}

/**
 * The values for the alerts of any topology. The topology adds `replicas`, for each master, and
 * `failover-seconds`, which is how long a failover may take.
 */
export function sharedAlertValues(
  { name, namespace, groups, metricsServiceName }: Release,
  scrapeSeconds: number,
  { maxmemoryPolicy, hasClaims, security }: ServerAlertSettings,
): TemplateValues {
  return {
    name,
    namespace,
    'metrics-service': metricsServiceName,
    'scrape-seconds': scrapeSeconds,
    members: groups.flatMap(({ memberNames }) => memberNames).length,
    groups: groups.length,
    'several-groups': groups.length > 1,
    claims: hasClaims && groups.map((group) => `data-${group.name}-[0-9]+`).join('|'),
    evicts: maxmemoryPolicy !== 'noeviction',
    'evicts-any-key': maxmemoryPolicy.startsWith('allkeys-'),
    password: security.credentials.internal !== undefined,
    certificate: security.encryption.authority?.name,
    'cert-manager': security.encryption.certificate !== undefined,
  };
}
