import {
  MEBIBYTE,
  type TemplateValues,
  TLS_CA_FILE,
  TLS_CERT_FILE,
  TLS_KEY_FILE,
  textFile,
} from '../../core';
import type { ServerSettings } from '../configuration';
import type { Release } from '../release';
import type { EncryptionSettings } from '../security';
import { fillConf } from './conf';

/** How a master and its replicas depend on each other. */
export interface ReplicationSettings {
  /** How many replicas a master needs in order to accept writes; 0 if it needs none. */
  readonly minReplicasToWrite: number;
  /** How recently a replica must have answered to count toward `minReplicasToWrite`. */
  readonly minReplicasMaxLagSeconds: number;
  /** How long a master may be silent, if the scripts stop one that is busy for longer. */
  readonly downAfterMilliseconds?: number;
}

/**
 * Renders `redis.conf`.
 *
 * @param replication undefined if a master has no replicas
 */
export function renderRedisConf(
  release: Release,
  settings: ServerSettings,
  encryption: EncryptionSettings,
  replication: ReplicationSettings | undefined,
): string {
  const { appendOnly, memory, snapshots, rewrites, maxmemoryPolicy, addedDirectives } = settings;
  const hasReplicas = replication !== undefined;
  const savesData = appendOnly || snapshots;
  // An undefined value leaves its line out of the file.
  const values = {
    listen: listenDirectives(release.redisPort, encryption),
    'own-address': hasReplicas ? '@SELF@' : undefined,
    maxmemory: formatSize(memory.maxmemory),
    'maxmemory-policy': maxmemoryPolicy,
    'ignored-fragmentation': settings.evicts ? formatSize(memory.ignoredFragmentation) : undefined,
    'urgent-fragmentation': settings.evicts ? 30 : undefined,
    clients: formatSize(memory.clientBuffers),
    'largest-value': formatSize(memory.largestValue),
    // For `shutdown-on-sigterm`. With an append-only file, a last snapshot would only delay the
    // exit.
    shutdown: appendOnly ? 'nosave force' : 'force',
    'rewrite-percentage': rewrites.percentage,
    'rewrite-min-size': formatSize(rewrites.minSize),
    ...minReplicasValues(replication),
    'down-after': replication?.downAfterMilliseconds,
    'stale-reads': hasReplicas ? 'no' : undefined,
    backlog: formatSize(memory.backlog),
    'replica-buffer': formatSize(memory.replicaBuffer),
    // For `rdb-del-sync-files`. Without persistence, a replica must not keep the file of a full
    // sync, or it would load that outdated data at its next start.
    'delete-copies': savesData ? undefined : 'yes',
  };
  return fillConf(textFile('server/scripts', 'redis.conf'), values, {
    isSupported: (name) => release.engine._supportsDirective(name),
    added: addedDirectives,
  });
}

/** The `min-replicas-*` values; empty if a master accepts writes without any replica. */
function minReplicasValues(replication: ReplicationSettings | undefined): TemplateValues {
  if (replication === undefined || replication.minReplicasToWrite === 0) return {};
  return {
    'min-replicas-to-write': replication.minReplicasToWrite,
    'min-replicas-max-lag': replication.minReplicasMaxLagSeconds,
  };
}

/** A server's listen directives. With TLS, the plaintext port is off and replication uses TLS. */
export function listenDirectives(
  port: number,
  { enabled, clientAuthentication }: EncryptionSettings,
): string {
  if (!enabled) return `port ${port}`;
  return `port 0
tls-port ${port}
tls-replication yes
tls-cert-file ${TLS_CERT_FILE}
tls-key-file ${TLS_KEY_FILE}
tls-ca-cert-file ${TLS_CA_FILE}
tls-auth-clients ${clientAuthentication}`;
}

/** Formats a size for redis.conf, in `mb` (1024 x 1024 bytes) if exact, and otherwise in bytes. */
export function formatSize(bytes: number): string {
  return bytes % MEBIBYTE === 0 ? `${bytes / MEBIBYTE}mb` : String(bytes);
}
