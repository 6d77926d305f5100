import { isDeepStrictEqual } from 'node:util';
import { ownLine } from '../../command';
import { CommandError } from '../../errors';
import { type CronJob, filterKind, type KubeObject, objectNames } from '../../kube';
import { findRelease, jobStatus, newestFirst } from '../../release';
import { findBlockedJobs, takeBackup } from '../backup';
import type { Context, Task } from './task';

/** Where a CronJob stores its backups, and how it logs in there. */
function readStore({ spec }: CronJob) {
  const { containers, volumes = [], serviceAccountName } = spec.jobTemplate.spec.template.spec;
  const claims = volumes.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim ?? []);
  return [containers.map(({ env }) => env), claims, serviceAccountName];
}

/**
 * A backup that shows today whether the backups work, unless the last one has shown that.
 *
 * @param live the release's objects on the cluster, including its pods
 * @param after its objects after the apply
 */
export function backupTasks(
  { kubectl, release }: Context,
  live: readonly KubeObject[],
  after: readonly KubeObject[],
): Task[] {
  const [old, next] = [live, after].map((objects) => filterKind(objects, 'CronJob').at(0));
  // A migration has no master to back up until it has taken over.
  const canRun = release.replicas > 0 && release.descriptor.source !== 'migration';
  if (next === undefined || next.spec.suspend || !canRun) return [];
  const [newest] = newestFirst('backup', filterKind(live, 'Job'));
  const blocked = findBlockedJobs(live, next);
  const isProven =
    old?.status?.lastSuccessfulTime !== undefined &&
    isDeepStrictEqual(readStore(old), readStore(next)) &&
    blocked.length === 0 &&
    !(newest && jobStatus(newest, []).state === 'failed');
  if (isProven) return [];
  const task: Task = {
    text:
      'Take a backup, to check that backups work.' +
      (blocked.length > 0 ? ` It replaces the outdated Job ${objectNames(blocked)}.` : ''),
    title: 'Taking a backup',
    needs: ['create jobs.batch'],
    run: async (progress) =>
      takeBackup(await findRelease(kubectl, release.name), progress).catch((error) => {
        if (!(error instanceof CommandError)) throw error;
        const retry = ownLine(release.namespace, 'backup', 'create', release.name);
        throw new CommandError(
          `${release.name} is running, but its backups do not work: ${error.message}\n` +
            `Correct "backup" in the file and apply it, or fix the store and run \`${retry}\`.`,
          2,
        );
      }),
  };
  return [task];
}
