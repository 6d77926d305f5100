import {
  type BackupProps,
  type Dataset,
  type JobManifests,
  type JobSettings,
  resolveBackup,
} from '../../backup';
import { textFile } from '../../core';
import type { Release } from '../../server';

const FILES = ['archive.sh', 'index-line.awk'];

/**
 * Builds one CronJob for all shards, so that a backup is one archive, and only one pod mounts a
 * backup PVC.
 *
 * @throws if a prop is invalid
 */
export function resolveClusterBackup(
  release: Release,
  shared: Omit<JobSettings, 'group'>,
  props: BackupProps,
  dataset: Dataset,
): JobManifests {
  const { name, groups, selectorLabels, redisPort } = release;
  // A Job works on one replica group, so it gets one that has the members of all shards.
  const memberNames = groups.flatMap((shard) => shard.memberNames);
  const group = { name, memberNames, selectorLabels, ports: { 'tcp-redis': redisPort } };
  return resolveBackup(release, { ...shared, group }, props, dataset, {
    env: [{ name: 'SHARD_SIZE', value: String(groups[0].memberNames.length) }],
    archiver: {
      files: Object.fromEntries(FILES.map((file) => [file, textFile('cluster/backup', file)])),
      memberFiles: ['engine.sh', 'state.awk'],
    },
  });
}
