import {
  type Dataset,
  type JobSettings,
  type RestoreProps,
  type RestoreSettings,
  resolveRestoreJob,
} from '../../backup';
import { textFile } from '../../core';
import type { SentinelRelease } from '../release';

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
  const script = 'init-from-backup.sh';
  const files = {
    ...podPart.files,
    README: restoreNote + shared.files.README,
    [script]: textFile('sentinel/jobs', script),
  };
  return { ...manifests, podPart: { ...podPart, scripts: { redis: script }, files } };
}
