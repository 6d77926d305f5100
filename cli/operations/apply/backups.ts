// The backup with which an apply tests new settings.

import { isDeepStrictEqual } from 'node:util';
import { cliCommand } from '../../command-lines';
import { CommandError, NeedsAttentionError } from '../../errors';
import { type CronJob, filterKind, type Job, type KubeObject, objectNames } from '../../kube';
import { findRelease, jobStatus, listNewestFirst } from '../../release';
import type { Progress } from '../../terminal';
import { findBlockedJobs, takeBackup } from '../backup';
import type { Context, Task } from './task';

/**
 * The task that takes a backup, so that wrong settings show now and not at the next scheduled run.
 * Empty if the last backup has already shown that these settings work.
 *
 * @param live the release's objects on the cluster, including its pods
 * @param after its objects after the apply
 */
export function backupTasks(
  context: Context,
  live: readonly KubeObject[],
  after: readonly KubeObject[],
): Task[] {
  const { release } = context;
  const cronJob = filterKind(after, 'CronJob').at(0);
  const isStopped = release.replicas === 0;
  if (cronJob === undefined || cronJob.spec.suspend || isStopped) return [];
  const blockedJobs = findBlockedJobs(live, cronJob);
  if (blockedJobs.length === 0 && isKnownToWork(cronJob, live)) return [];
  return [backupTask(context, blockedJobs)];
}

/** Whether a backup to the same store has succeeded, and the newest backup has not failed. */
function isKnownToWork(cronJob: CronJob, live: readonly KubeObject[]): boolean {
  const liveCronJob = filterKind(live, 'CronJob').at(0);
  if (liveCronJob?.status?.lastSuccessfulTime === undefined) return false;
  if (!isDeepStrictEqual(storeSettings(liveCronJob), storeSettings(cronJob))) return false;
  const newestJob = listNewestFirst('backup', filterKind(live, 'Job')).at(0);
  return newestJob === undefined || jobStatus(newestJob, []).state !== 'failed';
}

/** Where a CronJob stores its backups, and how it logs in there. */
function storeSettings({ spec }: CronJob): object {
  const { containers, volumes = [], serviceAccountName } = spec.jobTemplate.spec.template.spec;
  const environments = containers.map(({ env }) => env);
  const claims = volumes.map((volume) => volume.persistentVolumeClaim).filter(Boolean);
  return { environments, claims, serviceAccountName };
}

/** @param blockedJobs backup Jobs with outdated settings that cannot start, and so get deleted */
function backupTask(context: Context, blockedJobs: readonly Job[]): Task {
  const note =
    blockedJobs.length > 0 ? ` It replaces the outdated Job ${objectNames(blockedJobs)}.` : '';
  return {
    text: `Take a backup, to check that backups work.${note}`,
    title: 'Taking a backup',
    needs: ['create jobs.batch'],
    run: (progress) => testBackup(context, progress),
  };
}

async function testBackup({ kubectl, release }: Context, progress: Progress): Promise<void> {
  const installed = await findRelease(kubectl, release.name);
  try {
    await takeBackup(installed, progress);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    const retry = cliCommand(release.namespace, 'backup', 'create', release.name);
    throw new NeedsAttentionError(
      `${release.name} is running, but its backups do not work: ${error.message}\n` +
        `Correct "backup" in the file and apply it, or fix the store and run \`${retry}\`.`,
    );
  }
}
