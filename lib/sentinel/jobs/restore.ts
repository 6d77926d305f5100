import {
  type Dataset,
  type JobSettings,
  type RestoreProps,
  type RestoreSettings,
  resolveRestoreJob,
} from '../../backup';
import { mergeFiles, refuse, type StringMap, textFile } from '../../core';
import type { SentinelRelease } from '../release';

const INIT_SCRIPT = 'init-from-backup.sh';

/**
 * Builds the restore Job, and the script with which the first master fetches the backup from it.
 *
 * @throws if a prop is invalid
 */
export function resolveRestore(
  release: SentinelRelease,
  shared: JobSettings,
  props: RestoreProps,
  dataset: Dataset,
): RestoreSettings {
  const { podPart, ...manifests } = resolveRestoreJob(release, shared, props, dataset);
  const job = `job/${manifests.job.metadata?.name}`;
  // These two lines go at the top of the README in the members' pods.
  const restoreNote =
    'RESTORE PENDING? While no member has data, Redis waits for a backup. ' +
    'If its Job has ended, run\n' +
    `kubectl logs ${job} --all-containers; kubectl delete ${job} # then apply again\n`;
  const readme = restoreNote + shared.files.README;
  const files = mergeFiles(
    podPart.files ?? {},
    { 'fetch-backup.sh': textFile('sentinel/jobs', 'fetch-backup.sh') },
    initFiles(release, shared),
  );
  return { ...manifests, podPart: { ...podPart, scripts: { redis: INIT_SCRIPT }, files, readme } };
}

/** The script that decides whether a pod fetches the backup, and what it needs. */
function initFiles(release: SentinelRelease, shared: JobSettings): StringMap {
  if (release.hasSentinel) return { [INIT_SCRIPT]: textFile('sentinel/jobs', INIT_SCRIPT) };
  return {
    [INIT_SCRIPT]: textFile('sentinel/jobs', 'single-init-from-backup.sh'),
    'group.sh': shared.files['group.sh'],
  };
}

/**
 * Removing `restore` replaces the pods, and with it left in place, an empty server waits for a Job
 * that has ended. So the data must survive in another member, or on the volume.
 *
 * @param isDurable whether a member's data survives the replacement of its pod
 * @throws if the only server would lose the restored data
 */
export function checkRestoredDataSurvives(release: SentinelRelease, isDurable: boolean): void {
  if (release.hasSentinel || isDurable) return;
  refuse({
    prop: 'restore',
    reason: 'removing restore afterward replaces the only pod, which would lose the data again',
    got: 'one member, with an emptyDir or without persistence',
    allowed: 'three or more members, or a PVC with an append-only file or snapshots',
    fix: 'leave it out, and load the file into the running release: `npx cdk8s-redis-ha restore`',
  });
}
