import { fillTemplate, type StringMap, textFile } from '../../core';
import {
  cliOptions,
  fillConf,
  type RuntimeSettings,
  renderRedisConf,
  renderSharedEnv,
  sharedScripts,
} from '../../server';
import type { ClusterRelease } from '../release';

const SCRIPTS = [
  ...['topology.sh', 'timing.sh', 'init.sh', 'ready.sh', 'stop.sh'],
  ...['state.awk', 'undo-move.awk'],
  ...['manager.sh', 'view.awk', 'columns.awk', 'overlap.awk', 'spread.awk'],
  ...['move.sh', 'size-move.awk', 'has-room.awk'],
];

const read = (name: string) => textFile('cluster/scripts', name);

/**
 * The files of the ConfigMap that the members and the manager share. None depends on the number of
 * shards, so scaling restarts no member.
 *
 * @param users the file `users.acl`
 */
export function clusterFiles(
  release: ClusterRelease,
  runtime: RuntimeSettings,
  users: string,
): StringMap {
  const { settings, security } = runtime;
  const { encryption } = security;
  const helpers = ['reconcile.sh', ...(encryption.enabled ? ['tls.sh'] : [])];
  // With two members, a master that required a replica would reject writes in each rolling update.
  const replication = { minReplicasToWrite: 0, minReplicasMaxLagSeconds: 0 };
  const appendFsync = settings.redis.find(({ name }) => name === 'appendfsync')?.text;
  return {
    ...sharedScripts(settings),
    ...Object.fromEntries([...SCRIPTS, ...helpers].map((name) => [name, read(name)])),
    README: fillTemplate(read('readme.txt'), {
      name: release.name,
      detection: Math.round(release.nodeTimeoutMilliseconds / 1000) + 3,
    }),
    'engine.sh': read(`engine-${release.engine.family}.sh`),
    'redis.conf': renderRedisConf(release, settings, encryption, replication),
    'cluster.conf': fillConf(read('cluster.conf'), {
      'node-timeout': release.nodeTimeoutMilliseconds,
      'full-coverage': release.requireFullCoverage ? 'yes' : 'no',
      tls: encryption.enabled ? 'yes' : undefined,
    }),
    'users.acl': users,
    'release.env':
      renderSharedEnv(release, runtime, cliOptions(encryption)) +
      fillTemplate(read('release.env'), {
        name: release.name,
        'node-timeout': release.nodeTimeoutMilliseconds,
        appendfsync: appendFsync ?? 'everysec',
        helpers: helpers.join(' '),
      }),
  };
}
