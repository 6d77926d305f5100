import { ignoreFailure } from '../../kube';
import { type InstalledRelease, RESTORED_ANNOTATION, type ReleaseStatus } from '../../release';

/**
 * On the CronJob while a restore has suspended it. If that restore is killed, the next one can tell
 * from this that it was not the user who suspended the backups.
 */
const SUSPENDED_ANNOTATION = 'cdk8s-redis-ha/suspended-for-restore';

/**
 * Suspends the scheduled backups during a restore, so that none catches the release halfway. Does
 * nothing without a CronJob, or without the permission to patch it.
 */
export async function whileSuspended(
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
