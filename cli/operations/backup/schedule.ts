import { unless } from '../../kube';
import { type InstalledRelease, RESTORED_ANNOTATION, type ReleaseStatus } from '../../release';

/** Tells a CronJob that a killed restore has left suspended from one that a user has suspended. */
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
  const patch = (annotations: object, spec = {}) => [
    ...['patch', 'cronjob', cronJob.metadata.name, '--type=merge'],
    `--patch=${JSON.stringify({ metadata: { annotations }, spec })}`,
  ];
  const send = (args: string[]) => kubectl.run(args).catch(unless('forbidden'));
  const staysSuspended =
    cronJob.spec.suspend && !cronJob.metadata.annotations?.[SUSPENDED_ANNOTATION];
  const resume = patch({ [SUSPENDED_ANNOTATION]: null }, { suspend: !!staysSuspended });

  const cancel = kubectl.runAtExit(...resume);
  try {
    if (!staysSuspended) await send(patch({ [SUSPENDED_ANNOTATION]: 'true' }, { suspend: true }));
    await restore();
    await send(patch({ [RESTORED_ANNOTATION]: backups?.result?.file ?? null }));
  } finally {
    await send(resume);
    cancel();
  }
}
