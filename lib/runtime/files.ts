import type { ServerSettings } from '../configuration';
import { textFile } from '../files';
import { MEBIBYTE, type StringMap } from '../kubernetes';
import type { Release } from '../release';
import { cliOptions, type EncryptionSettings, type SecuritySettings } from '../security';
import { readme } from './readme';
import { fillTemplate } from './template';

/** What the files of the members depend on, besides the release. */
export interface RuntimeSettings {
  readonly settings: ServerSettings;
  readonly security: SecuritySettings;
  /** Whether the data outlives the pods. */
  readonly persistent: boolean;
}

const SCRIPTS = [
  'library.sh',
  'init.sh',
  'sentinel.sh',
  'pre-stop-redis.sh',
  'pre-stop-sentinel.sh',
  'ready.sh',
  'cli.sh',
];

/** The files of the members, by their keys in the ConfigMap: all that runs in a pod besides the servers. */
export function memberFiles(
  release: Release,
  { settings, security, persistent }: RuntimeSettings,
): StringMap {
  const { credentials, encryption } = security;
  const text = (name: string) => textFile('runtime', name);
  return {
    README: readme(release, {
      persistent: persistent && (settings.appendOnly || settings.snapshots),
      appendOnly: settings.appendOnly,
      password: credentials.users[0]?.secret ?? credentials.itself,
      tls: encryption.enabled,
    }),
    'redis.conf': redisConf(release, settings, encryption),
    'master.conf': text('master.conf'),
    'replica.conf': text('replica.conf'),
    'sentinel.conf': sentinelConf(release, settings, security),
    'users.acl': credentials.usersFile,
    'release.env': releaseEnv(release, settings, security),
    ...Object.fromEntries(SCRIPTS.map((name) => [name, text(name)])),
  };
}

function redisConf(
  release: Release,
  { appendOnly, memory, rewrites, maxmemoryPolicy, redis }: ServerSettings,
  encryption: EncryptionSettings,
): string {
  const { members, failover } = release;
  const buffer = Math.max(memory.replicaBuffer, memory.backlog);
  const values = {
    listen: listen(release.redisPort, encryption),
    maxmemory: size(memory.maxmemory),
    'maxmemory-policy': maxmemoryPolicy,
    'rewrite-percentage': rewrites.percentage,
    'rewrite-min-size': size(rewrites.minSize),
    'min-replicas-to-write': failover.minReplicasToWrite || undefined,
    'min-replicas-max-lag':
      failover.minReplicasToWrite > 0 ? failover.minReplicasMaxLagSeconds : undefined,
    backlog: members > 1 ? size(memory.backlog) : undefined,
    'replica-buffer': members > 1 ? size(buffer) : undefined,
    'delete-copies': appendOnly ? undefined : 'yes',
    'replica-buffer-soft': size(Math.floor(buffer / 2 / MEBIBYTE) * MEBIBYTE),
  };
  return fillTemplate(textFile('runtime', 'redis.conf'), values, {
    knows: (name) => release.engine._knows(name),
    added: redis,
  });
}

function sentinelConf(
  release: Release,
  { sentinel }: ServerSettings,
  { credentials, encryption }: SecuritySettings,
): string {
  const values = {
    listen: listen(release.sentinelPort, encryption),
    'sentinel-user': credentials.discovery ? 'members' : undefined,
    'master-name': release.masterName,
    quorum: release.failover.quorum,
    'failover-timeout': release.failover.timeoutMilliseconds,
    // A replica follows the new master while it still serves its old data, so all of them may do so at once.
    'parallel-syncs': release.members > 3 ? release.members - 1 : undefined,
  };
  return fillTemplate(textFile('runtime', 'sentinel.conf'), values, { added: sentinel });
}

/** The port of a server. With TLS, no port accepts plain text, and members encrypt what they send each other. */
function listen(port: number, { enabled, clientAuthentication }: EncryptionSettings): string {
  if (!enabled) return `port ${port}`;
  return `port 0
tls-port ${port}
tls-replication yes
tls-cert-file /run/tls/tls.crt
tls-key-file /run/tls/tls.key
tls-ca-cert-file /run/tls/ca.crt
tls-auth-clients ${clientAuthentication}`;
}

/** The file `release.env`: what the scripts need to know of the release, as shell variables. */
function releaseEnv(
  release: Release,
  settings: ServerSettings,
  { credentials, encryption }: SecuritySettings,
): string {
  const { engine } = release;
  const [used, unused] = settings.appendOnly
    ? ['appendonlydir', 'dump.rdb']
    : ['dump.rdb', 'appendonlydir'];
  const options = [
    ...(credentials.discovery ? ['--user', 'members'] : []),
    ...cliOptions(encryption),
  ].join(' ');
  return `MASTER_NAME=${release.masterName}
SERVER=${engine.server}
CLI=${engine.cli}
CLI_OPTIONS='${options}'
DATA_FILES=${used}
OTHER_FILES=${unused}   # DATA_FILES with the other setting of appendonly
DOWN_AFTER=${release.failover.downAfterMilliseconds}   # milliseconds
`;
}

/**
 * A size in the syntax of redis.conf: `mb` is 1024 x 1024 bytes, `m` would be 1000 x 1000. Other sizes are written in
 * bytes.
 */
function size(bytes: number): string {
  return bytes % MEBIBYTE === 0 ? `${bytes / MEBIBYTE}mb` : String(bytes);
}
