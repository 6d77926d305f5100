import { fillTemplate, mergeFiles, type StringMap, selectEntries, textFile } from '../../core';
import {
  clientBuffersFor,
  cliOptions,
  type Directive,
  type FixedFile,
  fillConf,
  formatSize,
  hasQuirk,
  helperNames,
  listenDirectives,
  type RuntimeSettings,
  readFiles,
  renderRedisConf,
  renderSharedEnv,
  SHARED_SCRIPTS,
  VERIFIES_NAMES,
} from '../../server';
import type { SentinelRelease } from '../release';
import { quirkConditions } from './quirks';

/** What the members' files depend on, besides the release. */
export interface SentinelRuntimeSettings extends RuntimeSettings {
  /** The `sentinel` container's memory limit, in bytes. */
  readonly sentinelMemoryLimit: number;
  /** What the user adds to sentinel.conf. */
  readonly sentinelDirectives: Directive[];
  /** The contents of `users.acl`. */
  readonly usersAcl: string;
  /** The extra time that a stopping member has for new pods to copy its data. */
  readonly copySeconds: number;
}

/** The scripts that fill in the conf templates. */
export const START_SCRIPTS = ['init.sh', 'sentinel.sh'];

/** The files of a member with a Sentinel. */
const MEMBER_FILES: FixedFile[] = [
  { name: 'README', source: 'readme.txt' },
  { name: 'disk.sh', source: 'disk-aof.sh', when: ['append-only'] },
  { name: 'disk.sh', source: 'disk-snapshots.sh', unless: ['append-only'] },
  { name: 'topology.sh' },
  { name: 'silent-peers.awk' },
  { name: 'timing.sh' },
  { name: 'init.sh' },
  { name: 'run-redis.sh' },
  { name: 'reconcile.sh', runsIn: 'redis' },
  { name: 'heartbeat.sh', runsIn: 'redis' },
  { name: 'renew-links.sh', when: ['busy-links'], runsIn: 'redis' },
  { name: 'ready.sh' },
  { name: 'sentinel.sh' },
  { name: 'failover.sh', runsIn: 'sentinel' },
  { name: 'fence.sh', runsIn: 'sentinel' },
  { name: 'watch.sh', runsIn: 'sentinel' },
  { name: 'elections.sh', runsIn: 'sentinel' },
  { name: 'report-disk.sh', runsIn: 'sentinel' },
  { name: 'valkey.sh', when: ['stale-votes'], runsIn: 'sentinel' },
  { name: 'tls.sh', when: ['tls'], runsIn: 'sentinel' },
  { name: 'stop-redis.sh' },
  { name: 'writes.sh' },
  { name: 'promotion.sh' },
  { name: 'step-down.sh' },
  { name: 'status.sh' },
  { name: 'mark-stale.awk' },
  { name: 'advice.awk' },
  { name: 'choose-copy.sh' },
  { name: 'master.conf' },
  { name: 'replica.conf' },
];

/** The files of the one server. */
const SINGLE_SERVER_FILES: FixedFile[] = [
  { name: 'README', source: 'single/readme.txt' },
  { name: 'disk.sh', source: 'single/disk-aof.sh', when: ['append-only'] },
  { name: 'disk.sh', source: 'single/disk-snapshots.sh', unless: ['append-only'] },
  { name: 'topology.sh', source: 'single/topology.sh' },
  { name: 'timing.sh', source: 'single/timing.sh' },
  { name: 'init.sh', source: 'single/init.sh' },
  { name: 'ready.sh', source: 'single/ready.sh' },
];

/**
 * The files that are copied into the ConfigMap unchanged. `name` is the key in the ConfigMap, and
 * `source` the file in this folder, if its name differs. `when` and `unless` name conditions in
 * `memberFiles()`: only a release with replicas gets a file with `when: ['replicas']`.
 */
export const FIXED_FILES: FixedFile[] = [
  ...MEMBER_FILES.map((file) => ({ ...file, when: ['replicas', ...(file.when ?? [])] })),
  ...SINGLE_SERVER_FILES.map((file) => ({ ...file, unless: ['replicas', ...(file.unless ?? [])] })),
];

/** The files of the members' ConfigMaps. */
export function memberFiles(release: SentinelRelease, runtime: SentinelRuntimeSettings): StringMap {
  const { settings } = runtime;
  const { encryption } = runtime.security;
  const replication = release.hasSentinel ? release.failover : undefined;
  const features = {
    replicas: release.hasSentinel,
    'append-only': settings.appendOnly,
    ...quirkConditions(release.engine),
    tls: encryption.enabled,
    defrag: settings.enablesDefrag,
  };
  const sharedFiles = selectEntries(SHARED_SCRIPTS, features);
  const ownFiles = selectEntries(FIXED_FILES, features);
  const renderedFiles = {
    'redis.conf': renderRedisConf(release, settings, encryption, replication),
    ...(release.hasSentinel && { 'sentinel.conf': renderSentinelConf(release, runtime) }),
    'users.acl': runtime.usersAcl,
    'release.env': renderReleaseEnv(release, runtime, [...sharedFiles, ...ownFiles]),
  };
  return mergeFiles(
    readFiles('server/scripts', sharedFiles),
    readFiles('sentinel/scripts', ownFiles),
    renderedFiles,
  );
}

/**
 * The files from which the Jobs take theirs. A Job talks to a server in another pod, so it needs
 * helpers that the one server does not carry.
 */
export function filesForJobs(release: SentinelRelease, files: StringMap): StringMap {
  if (release.hasSentinel) return files;
  return {
    ...mergeFiles(files, { 'group.sh': textFile('server/scripts', 'group.sh') }),
    // Replaces the server's own.
    'topology.sh': textFile('sentinel/jobs', 'single-topology.sh'),
  };
}

function renderSentinelConf(
  release: SentinelRelease,
  { sentinelDirectives, security, sentinelMemoryLimit }: SentinelRuntimeSettings,
): string {
  const { encryption } = security;
  // A line of sentinel.conf is left out if its value is undefined.
  const values = {
    clients: formatSize(clientBuffersFor(sentinelMemoryLimit)),
    listen: listenDirectives(release.sentinelPort, encryption),
    'verify-names':
      encryption.enabled && hasQuirk(release.engine, VERIFIES_NAMES) ? 'no' : undefined,
    'sentinel-user': release.passwordlessDiscovery ? 'members' : undefined,
    'master-name': release.masterName,
    quorum: release.failover.quorum,
    'failover-timeout': release.failover.timeoutMilliseconds,
    // Released replicas serve their old data while they resync, so all may resync at once. With
    // three members, a failover leaves one replica, for which Sentinel's default of 1 is enough.
    'parallel-syncs': release.members > 3 ? release.members - 1 : undefined,
  };
  return fillConf(textFile('sentinel/scripts', 'sentinel.conf'), values, {
    added: sentinelDirectives,
  });
}

/** Renders `release.env`: the release's settings as shell variables. */
function renderReleaseEnv(
  release: SentinelRelease,
  runtime: SentinelRuntimeSettings,
  files: FixedFile[],
): string {
  const { failover, members } = release;
  const { encryption } = runtime.security;
  const userOptions = release.passwordlessDiscovery ? ['--user', 'members'] : [];
  const options = [...userOptions, ...cliOptions(release.engine, encryption)];
  const sentinelEnv = fillTemplate(textFile('sentinel/scripts', 'release.env'), {
    replicas: release.hasSentinel,
    'master-name': release.masterName,
    'down-after': failover.downAfterMilliseconds,
    'failover-timeout': failover.timeoutMilliseconds,
    'stale-reads-held-back': runtime.settings.staleReads.heldBack,
    'stale-reads-released': runtime.settings.staleReads.released,
    // Before a stopping master hands over, it waits for one replica to become the master, plus the
    // replicas that the new master needs to accept writes. By default, that is 2 of three members,
    // and 3 of five.
    'replicas-for-handover': Math.min(failover.minReplicasToWrite + 1, members - 1),
    'min-replicas': failover.minReplicasToWrite,
    'copy-seconds': runtime.copySeconds,
    quick: failover.isQuick,
    helpers: helperNames(files, 'redis').join(' '),
    'sentinel-helpers': helperNames(files, 'sentinel').join(' '),
  });
  return renderSharedEnv(release, runtime, options) + sentinelEnv;
}
