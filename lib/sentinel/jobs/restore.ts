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
  const { part, ...manifests } = resolveRestoreJob(release, shared, props, dataset);
  const job = `job/${manifests.job.metadata?.name}`;
  // The README in the members' pods gets two more lines at its top.
  const readme =
    'RESTORE PENDING? While no member has data, Redis waits for a backup. ' +
    'If its Job has ended, run\n' +
    `kubectl logs ${job} --all-containers; kubectl delete ${job} # then apply again\n` +
    shared.files.README;
  const script = 'init-from-backup.sh';
  const files = { ...part.files, README: readme, [script]: textFile('sentinel/jobs', script) };
  return { ...manifests, part: { ...part, scripts: { redis: script }, files } };
}
