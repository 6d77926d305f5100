import { ignoreFailure } from '../../kube';
import { type InstalledRelease, RESTORED_ANNOTATION, type ReleaseStatus } from '../../release';

/**
 * Marks a CronJob that a restore has suspended. If that restore is killed, the next one knows from
 * the mark that the user did not suspend the backups, and resumes them.
 */
const SUSPENDED_ANNOTATION = 'cdk8s-redis-ha/suspended-for-restore';

/**
 * Runs a restore while the scheduled backups are suspended, so that no backup copies half-restored
 * data. Without a CronJob, or without the permission to patch it, it only runs the restore.
 */
export async function withBackupsSuspended(
  { kubectl, name }: InstalledRelease,
  { backups }: ReleaseStatus,
  restore: () => Promise<void>,
): Promise<void> {
  const cronJob = backups && (await kubectl.get('cronjobs.batch', `${name}-backup`));
  if (cronJob === undefined) return restore();
  const patchCommand = (annotations: object, spec = {}) => {
    const patch = JSON.stringify({ metadata: { annotations }, spec });
    return ['patch', 'cronjob', cronJob.metadata.name, '--type=merge', `--patch=${patch}`];
  };
  const runIfAllowed = (args: string[]) => kubectl.run(args).catch(ignoreFailure('forbidden'));

  const isSuspendedByUser =
    cronJob.spec.suspend === true && !cronJob.metadata.annotations?.[SUSPENDED_ANNOTATION];
  const suspend = patchCommand({ [SUSPENDED_ANNOTATION]: 'true' }, { suspend: true });
  const resume = patchCommand({ [SUSPENDED_ANNOTATION]: null }, { suspend: isSuspendedByUser });
  // Records which backup was the latest one. As long as it still is, `status` adds "from before the
  // last restore" to it. In a merge patch, null removes the annotation.
  const markRestored = patchCommand({ [RESTORED_ANNOTATION]: backups?.result?.file ?? null });

  const cancelResumeAtExit = kubectl.runAtExit(...resume);
  try {
    if (!isSuspendedByUser) await runIfAllowed(suspend);
    await restore();
    await runIfAllowed(markRestored);
  } finally {
    await runIfAllowed(resume);
    cancelResumeAtExit();
  }
}
