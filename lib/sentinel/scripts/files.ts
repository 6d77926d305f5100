import { MEBIBYTE, type StringMap, textFile } from '../../core';
import type { Release } from '../../server';
import {
  clientMemory,
  cliOptions,
  type EncryptionSettings,
  type SecuritySettings,
  type ServerSettings,
} from '../../server';
import { readme } from './readme';
import { fillTemplate } from './template';

/** What the members' files depend on, besides the release. */
export interface RuntimeSettings {
  readonly settings: ServerSettings;
  readonly security: SecuritySettings;
  /** Whether the data outlives the pods. */
  readonly persistent: boolean;
  /** The `sentinel` container's memory limit, in bytes. */
  readonly sentinelMemoryLimit: number;
}

/** The files that a script needs in order to source `library.sh`, including in Jobs. */
export const LIBRARY_FILES = ['library.sh', 'timing.sh', 'release.env'];

const SCRIPTS = [
  'library.sh',
  'timing.sh',
  'startup.sh',
  'init.sh',
  'reconcile.sh',
  'ready.sh',
  'sentinel.sh',
  'cli.sh',
];

/** A single member has no failover, and no copies to choose from. */
const FAILOVER_SCRIPTS = ['stop-redis.sh', 'step-down.sh', 'status.sh', 'choose-copy.sh'];

/** The files of the members' ConfigMap. A release carries only the scripts that it uses. */
export function memberFiles(release: Release, runtime: RuntimeSettings): StringMap {
  const { settings, security } = runtime;
  const { credentials, encryption } = security;
  const verbatim = [
    ...SCRIPTS,
    `${persistence(settings)}.sh`,
    ...helpers(release, encryption),
    ...(release.members > 1 ? FAILOVER_SCRIPTS : []),
    'master.conf',
    'replica.conf',
  ];
  return {
    README: readme(release, {
      durable: isDurable(runtime),
      appendOnly: settings.appendOnly,
      appendFsync: settings.redis.find(({ name }) => name === 'appendfsync')?.text,
      password: credentials.users[0]?.secret ?? credentials.itself,
      sharedLogin: credentials.secret !== undefined,
    }),
    'redis.conf': redisConf(release, settings, encryption),
    'sentinel.conf': sentinelConf(release, runtime),
    'users.acl': credentials.usersFile,
    'release.env': releaseEnv(release, runtime),
    ...Object.fromEntries(verbatim.map((name) => [name, textFile('sentinel/scripts', name)])),
  };
}

const persistence = ({ appendOnly }: ServerSettings) => (appendOnly ? 'aof' : 'snapshots');

/** Whether a member's data survives a restart. */
export function isDurable({
  persistent,
  settings,
}: Pick<RuntimeSettings, 'persistent' | 'settings'>): boolean {
  return persistent && (settings.appendOnly || settings.snapshots);
}

/** The helper scripts that run alongside Sentinel. */
function helpers({ members, engine }: Release, encryption: EncryptionSettings): string[] {
  return [
    ...(members > 1 ? ['failover.sh', 'report-disk.sh'] : []),
    ...(members > 1 && engine.family === 'valkey' ? ['valkey.sh'] : []),
    ...(encryption.enabled ? ['tls.sh'] : []),
  ];
}

function redisConf(
  release: Release,
  { appendOnly, memory, snapshots, rewrites, maxmemoryPolicy, redis }: ServerSettings,
  encryption: EncryptionSettings,
): string {
  const { members, failover } = release;
  const buffer = Math.max(memory.replicaBuffer, memory.backlog);
  const values = {
    listen: listen(release.redisPort, encryption),
    maxmemory: size(memory.maxmemory),
    'maxmemory-policy': maxmemoryPolicy,
    clients: size(clientMemory(memory.maxmemory)),
    shutdown: appendOnly ? 'nosave force' : 'force',
    'rewrite-percentage': rewrites.percentage,
    'rewrite-min-size': size(rewrites.minSize),
    'min-replicas-to-write': failover.minReplicasToWrite || undefined,
    'min-replicas-max-lag':
      failover.minReplicasToWrite > 0 ? failover.minReplicasMaxLagSeconds : undefined,
    backlog: members > 1 ? size(memory.backlog) : undefined,
    'replica-buffer': members > 1 ? size(buffer) : undefined,
    'delete-copies': appendOnly || snapshots ? undefined : 'yes',
    'replica-buffer-soft': size(Math.floor(buffer / 2 / MEBIBYTE) * MEBIBYTE),
  };
  return fillTemplate(textFile('sentinel/scripts', 'redis.conf'), values, {
    knows: (name) => release.engine._knows(name),
    added: redis,
  });
}

function sentinelConf(
  release: Release,
  { settings: { sentinel }, security, sentinelMemoryLimit }: RuntimeSettings,
): string {
  const { credentials, encryption } = security;
  const values = {
    // Sentinel accounts for only a sixth of the memory used by a command with many tiny arguments.
    clients: size(Math.max(4, Math.floor(sentinelMemoryLimit / 10 / MEBIBYTE)) * MEBIBYTE),
    'step-down': release.members > 1 ? '/etc/redis/step-down.sh' : undefined,
    listen: listen(release.sentinelPort, encryption),
    'sentinel-user': credentials.discovery ? 'members' : undefined,
    'master-name': release.masterName,
    quorum: release.failover.quorum,
    'failover-timeout': release.failover.timeoutMilliseconds,
    // Replicas keep serving their old data while they resync, so all may resync at once.
    'parallel-syncs': release.members > 3 ? release.members - 1 : undefined,
  };
  return fillTemplate(textFile('sentinel/scripts', 'sentinel.conf'), values, { added: sentinel });
}

/** A server's listen directives. With TLS, the plaintext port is off and replication uses TLS. */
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

/** Renders `release.env`: the release's settings as shell variables. */
function releaseEnv(release: Release, runtime: RuntimeSettings): string {
  const { engine, failover, members } = release;
  const { credentials, encryption } = runtime.security;
  const options = [
    ...(credentials.discovery ? ['--user', 'members'] : []),
    ...cliOptions(encryption),
  ].join(' ');
  return `# The settings of this release that the scripts need.
MASTER_NAME=${release.masterName}
SERVER=${engine.server}
CLI=${engine.cli}
CLI_OPTIONS='${options}'
DOWN_AFTER_MS=${failover.downAfterMilliseconds}
# The script that knows the data files, and whether the data outlives a pod.
PERSISTENCE=${persistence(runtime.settings)}
DURABLE=${isDurable(runtime) ? 'yes' : 'no'}
# The next master, and the replicas that it needs to take writes.
REPLICAS_FOR_HANDOVER=${Math.min(failover.minReplicasToWrite + 1, members - 1)}
# The scripts that run beside Sentinel.
HELPERS='${helpers(release, encryption).join(' ')}'
`;
}

/** Formats a size for redis.conf, in `mb` (1024 x 1024 bytes) if exact, and otherwise in bytes. */
function size(bytes: number): string {
  return bytes % MEBIBYTE === 0 ? `${bytes / MEBIBYTE}mb` : String(bytes);
}
