import {
  type BackupProps,
  type Dataset,
  type JobManifests,
  type JobSettings,
  resolveBackup,
} from '../../backup';
import { textFile } from '../../core';
import type { Release } from '../../server';

/** The script that packs the shards' RDB files into one archive, and a file that it needs. */
const ARCHIVER_FILES = ['archive.sh', 'index-line.awk'];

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
  // resolveBackup() expects a single replica group, so this one combines the members of all shards.
  // archive.sh uses SHARD_SIZE to split them into shards again. With a size of 2, the first two
  // members are shard 0, the next two shard 1, and so on.
  const memberNames = groups.flatMap((shard) => shard.memberNames);
  const group = { name, memberNames, selectorLabels, ports: { 'tcp-redis': redisPort } };
  const membersPerShard = groups[0].memberNames.length;
  return resolveBackup(release, { ...shared, group }, props, dataset, {
    env: [{ name: 'SHARD_SIZE', value: String(membersPerShard) }],
    files: Object.fromEntries(
      ARCHIVER_FILES.map((file) => [file, textFile('cluster/backup', file)]),
    ),
    memberFiles: ['engine.sh', 'blocked-clients.sh', 'state.awk'].filter(
      (file) => file in shared.files,
    ),
  });
}
