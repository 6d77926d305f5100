import { MEBIBYTE, type StringMap, textFile } from '../../core';
import {
  cliOptions,
  type Directive,
  type EncryptionSettings,
  fillTemplate,
  formatSize,
  isDurable,
  listenDirectives,
  persistenceScript,
  type RuntimeSettings,
  renderRedisConf,
  renderSharedEnv,
  sharedScripts,
} from '../../server';
import type { SentinelRelease } from '../release';
import { renderReadme } from './readme';

/** What the members' files depend on, besides the release. */
export interface SentinelRuntimeSettings extends RuntimeSettings {
  /** The `sentinel` container's memory limit, in bytes. */
  readonly sentinelMemoryLimit: number;
  /** What the user adds to sentinel.conf. */
  readonly sentinelDirectives: Directive[];
  /** The file `users.acl`. */
  readonly users: string;
}

const SCRIPTS = ['topology.sh', 'timing.sh', 'init.sh', 'reconcile.sh', 'ready.sh', 'sentinel.sh'];

/** A single member has no failover, and no copies to choose from. */
const FAILOVER_SCRIPTS = ['stop-redis.sh', 'step-down.sh', 'status.sh', 'choose-copy.sh'];

/** The files of the members' ConfigMap. A release carries only the scripts that it uses. */
export function memberFiles(release: SentinelRelease, runtime: SentinelRuntimeSettings): StringMap {
  const { settings, security } = runtime;
  const { credentials, encryption } = security;
  const replication = release.members > 1 ? release.failover : undefined;
  const verbatim = [
    ...SCRIPTS,
    ...helperScripts(release, encryption),
    ...(release.members > 1 ? FAILOVER_SCRIPTS : []),
    'master.conf',
    'replica.conf',
  ];
  return {
    ...sharedScripts(settings),
    README: renderReadme(release, {
      durable: isDurable(runtime),
      appendOnly: settings.appendOnly,
      appendFsync: settings.redis.find(({ name }) => name === 'appendfsync')?.text,
      password: credentials.users[0]?.secret ?? credentials.internal,
      sharedLogin: credentials.secret !== undefined,
    }),
    'disk.sh': textFile('sentinel/scripts', `disk-${persistenceScript(settings)}.sh`),
    'redis.conf': renderRedisConf(release, settings, encryption, replication),
    'sentinel.conf': renderSentinelConf(release, runtime),
    'users.acl': runtime.users,
    'release.env': renderReleaseEnv(release, runtime),
    ...Object.fromEntries(verbatim.map((name) => [name, textFile('sentinel/scripts', name)])),
  };
}

/** The helper scripts that run alongside Sentinel. */
function helperScripts(
  { members, engine }: SentinelRelease,
  encryption: EncryptionSettings,
): string[] {
  return [
    ...(members > 1 ? ['failover.sh', 'report-disk.sh'] : []),
    ...(members > 1 && engine.family === 'valkey' ? ['valkey.sh'] : []),
    ...(encryption.enabled ? ['tls.sh'] : []),
  ];
}

function renderSentinelConf(
  release: SentinelRelease,
  { sentinelDirectives, security, sentinelMemoryLimit }: SentinelRuntimeSettings,
): string {
  const { encryption } = security;
  const values = {
    // Sentinel accounts for only a sixth of the memory used by a command with many tiny arguments.
    clients: formatSize(Math.max(4, Math.floor(sentinelMemoryLimit / 10 / MEBIBYTE)) * MEBIBYTE),
    'step-down': release.members > 1 ? '/etc/redis/step-down.sh' : undefined,
    listen: listenDirectives(release.sentinelPort, encryption),
    'sentinel-user': release.passwordlessDiscovery ? 'members' : undefined,
    'master-name': release.masterName,
    quorum: release.failover.quorum,
    'failover-timeout': release.failover.timeoutMilliseconds,
    // Replicas keep serving their old data while they resync, so all may resync at once.
    'parallel-syncs': release.members > 3 ? release.members - 1 : undefined,
  };
  return fillTemplate(textFile('sentinel/scripts', 'sentinel.conf'), values, {
    added: sentinelDirectives,
  });
}

/** Renders `release.env`: the release's settings as shell variables. */
function renderReleaseEnv(release: SentinelRelease, runtime: SentinelRuntimeSettings): string {
  const { failover, members } = release;
  const { encryption } = runtime.security;
  const options = [
    ...(release.passwordlessDiscovery ? ['--user', 'members'] : []),
    ...cliOptions(encryption),
  ];
  return `${renderSharedEnv(release, runtime, options)}\
# What Sentinel calls the master, and how long it may be silent.
MASTER_NAME=${release.masterName}
DOWN_AFTER_MS=${failover.downAfterMilliseconds}
# The next master, and the replicas that it needs to take writes.
REPLICAS_FOR_HANDOVER=${Math.min(failover.minReplicasToWrite + 1, members - 1)}
# The scripts that run beside Sentinel.
HELPERS='${helperScripts(release, encryption).join(' ')}'
`;
}
