import { fillTemplate, mergeFiles, type StringMap, selectEntries, textFile } from '../../core';
import {
  cliOptions,
  fillConf,
  hasQuirk,
  helperNames,
  type Quirk,
  type RuntimeSettings,
  readFiles,
  renderRedisConf,
  renderSharedEnv,
  SHARED_SCRIPTS,
} from '../../server';
import type { BusSettings } from '../bus';
import type { ClusterRelease } from '../release';

const MEMBER_SCRIPTS = [
  'topology.sh',
  'timing.sh',
  'init.sh',
  'bus.sh',
  'ready.sh',
  'stop.sh',
  'state.awk',
  'silence.awk',
  'undo-move.awk',
];
const MANAGER_SCRIPTS = [
  'manager.sh',
  'view.awk',
  'columns.awk',
  'overlap.awk',
  'spread.awk',
  'move.sh',
  'size-move.lua',
  'room.awk',
  'outage.sh',
];
/** Valkey redirects blocked clients by itself. */
const BLOCKED_CLIENTS = { name: 'blocked-clients.sh', when: ['redis'] };

/** The server does not start on the zones that a later version writes to nodes.conf. */
const REJECTS_ZONES: Quirk = [{ family: 'valkey', before: '9.1.0' }];

function listRepairs({ engine }: ClusterRelease): string[] {
  return hasQuirk(engine, REJECTS_ZONES) ? ['forget-zones.sh'] : [];
}

function readScriptFile(name: string): string {
  return textFile('cluster/scripts', name);
}

/**
 * The files of the ConfigMaps that the members and the manager share. None depends on the number of
 * shards, so scaling restarts no member.
 *
 * @param usersAcl the contents of `users.acl`
 */
export function clusterFiles(
  release: ClusterRelease,
  runtime: RuntimeSettings,
  bus: BusSettings,
  usersAcl: string,
): StringMap {
  const { settings, security } = runtime;
  const { encryption } = security;
  const scripts = [...MEMBER_SCRIPTS, ...MANAGER_SCRIPTS, 'reconcile.sh', ...listRepairs(release)];
  const sharedFiles = selectEntries([...SHARED_SCRIPTS, BLOCKED_CLIENTS], {
    replicas: true,
    redis: release.engine.family === 'redis',
    'append-only': settings.appendOnly,
    tls: encryption.enabled,
    defrag: settings.enablesDefrag,
  });
  const helpers = ['reconcile.sh', ...helperNames(sharedFiles, 'redis')];
  // A master needs no replica to accept writes. Otherwise, a shard with two members would reject
  // writes in every rolling update.
  const minReplicasSettings = { minReplicasToWrite: 0, minReplicasMaxLagSeconds: 0 };
  const renderedFiles = {
    README: fillTemplate(readScriptFile('readme.txt'), {
      name: release.name,
      // About how many seconds a shard is down when its master stops responding.
      detection: Math.round(release.nodeTimeoutMilliseconds / 1000) + 3,
    }),
    'engine.sh': readScriptFile(`engine-${release.engine.family}.sh`),
    'redis.conf': renderRedisConf(release, settings, encryption, minReplicasSettings),
    'cluster.conf': fillConf(
      readScriptFile('cluster.conf'),
      {
        'node-timeout': release.nodeTimeoutMilliseconds,
        'full-coverage': release.requireFullCoverage ? 'yes' : 'no',
        tls: encryption.enabled ? 'yes' : undefined,
        'protected-bus': bus.isOpen ? 'no' : undefined,
      },
      { isSupported: (directive) => release.engine._supportsDirective(directive) },
    ),
    'users.acl': usersAcl,
    'release.env': renderReleaseEnv(release, runtime, helpers),
  };
  return mergeFiles(
    readFiles('server/scripts', sharedFiles),
    ...scripts.map((name) => ({ [name]: readScriptFile(name) })),
    renderedFiles,
  );
}

/** Renders `release.env`: the release's settings as shell variables. */
function renderReleaseEnv(
  release: ClusterRelease,
  runtime: RuntimeSettings,
  helpers: string[],
): string {
  const { addedDirectives } = runtime.settings;
  const appendFsync = addedDirectives.find(({ name }) => name === 'appendfsync');
  const sharedEnv = renderSharedEnv(
    release,
    runtime,
    cliOptions(release.engine, runtime.security.encryption),
  );
  const clusterEnv = fillTemplate(readScriptFile('release.env'), {
    name: release.name,
    'node-timeout': release.nodeTimeoutMilliseconds,
    appendfsync: appendFsync?.text ?? 'everysec',
    'stale-reads-released': runtime.settings.staleReads.released,
    helpers: helpers.join(' '),
    repairs: listRepairs(release).join(' '),
  });
  return sharedEnv + clusterEnv;
}
