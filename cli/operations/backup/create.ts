// Takes a backup now, by starting a Job from the release's backup CronJob.

import { CommandError } from '../../errors';
import {
  containerStatuses,
  findUnstartedPodNode,
  type Job,
  type Kubectl,
  objectReference,
  type Pod,
  waitingMessage,
} from '../../kube';
import {
  type BackupResult,
  findBlockedJobs,
  type InstalledRelease,
  jobResult,
  jobStatus,
  listUnfinishedBackupJobs,
  parseBackupName,
} from '../../release';
import type { Session } from '../../session';
import type { Progress } from '../../terminal';
import { waitFor } from '../../wait';
import { getBackupCronJob, NO_BACKUPS_HINT, toStoredBackup } from './store';

/**
 * The Job's upload.sh marks a backup as suspect if it has less than half the keys of the last good
 * one, as after a FLUSHALL. It does not if the Job's name has this prefix.
 */
const ACCEPT_FEWER_KEYS_PREFIX = 'accept-fewer-keys';
/** How long a Job may go without a running container. */
const STUCK_SECONDS = 120;

/** Runs the backup Job, or waits for the one that is running. Returns undefined for a dry run. */
export async function createBackup(
  release: InstalledRelease,
  acceptFewerKeys: boolean,
  session: Session,
) {
  const cronJob = (await getBackupCronJob(release, NO_BACKUPS_HINT)).metadata.name;
  // Check the permission to create a Job before asking for confirmation.
  await release.kubectl.run([...createJobArgs(cronJob, `${cronJob}-check`), '--dry-run=server']);
  const confirmation = { namespace: release.namespace, isHarmless: !acceptFewerKeys };
  if (!(await session.confirm(`Back up ${release.name}`, confirmation))) return undefined;
  return session.terminal.step('Backing up', (progress) =>
    takeBackup(release, progress, acceptFewerKeys),
  );
}

const createJobArgs = (cronJob: string, job: string) => [
  'create',
  'job',
  job,
  `--from=cronjob/${cronJob}`,
];

/**
 * Returns the new backup. If that is suspect, because it has far fewer keys, `lastGood` names the
 * last backup from before the drop.
 *
 * @throws CommandError if the backup fails or does not start
 */
export async function takeBackup(
  release: InstalledRelease,
  progress: Progress,
  acceptFewerKeys = false,
) {
  const { kubectl } = release;
  const cronJob = await getBackupCronJob(release, NO_BACKUPS_HINT);
  const objects = await kubectl.list(['jobs.batch', 'pods'], release.selector);
  const blocked = findBlockedJobs(objects, cronJob);
  await kubectl.delete(blocked.map(objectReference));

  // A Job's name is the prefix and the time in base 36, such as `redis-backup-mjjd2k00`.
  const prefix = acceptFewerKeys ? ACCEPT_FEWER_KEYS_PREFIX : cronJob.metadata.name;
  const runningJob = listUnfinishedBackupJobs(objects).find(
    (job) => job.metadata.name.startsWith(`${prefix}-`) && !blocked.includes(job),
  );
  const jobName = runningJob?.metadata.name ?? `${prefix}-${Date.now().toString(36)}`;
  if (runningJob) progress('waiting for the backup that is already running');
  else await kubectl.run(createJobArgs(cronJob.metadata.name, jobName));
  const { file, bytes, lastGood = '' } = await waitForResult(kubectl, jobName, progress);
  const backup = toStoredBackup(release, parseBackupName(file)?.series, file, bytes);
  return { backup, lastGood: parseBackupName(lastGood)?.id };
}

async function waitForResult(
  kubectl: Kubectl,
  name: string,
  progress: Progress,
): Promise<BackupResult> {
  let lastActiveAt = Date.now();
  const resultJson = await waitFor(Infinity, async () => {
    const { job, pods } = await readJob(kubectl, name);
    const result = jobResult(pods);
    if (result) return result;

    const { state, reason } = jobStatus(job, pods);
    if (state === 'failed') throw new CommandError(`the Job ${name} failed: ${reason}`);
    if (state === 'complete') throw new CommandError(`the pod of ${name} is gone; see backup list`);
    const activity = describeActivity(pods[0]);
    if (activity) {
      lastActiveAt = Date.now();
      progress(activity);
      return undefined;
    }

    const waitReason = describeWait(pods[0]);
    if (Date.now() - lastActiveAt > STUCK_SECONDS * 1000)
      throw new CommandError(
        `the Job ${name} has not started (${waitReason}); ` +
          'fix the cause, and run this command again',
      );
    // The Job's reason says either why its pod is waiting, or why an earlier attempt failed.
    if (reason === waitReason) progress(reason);
    else if (reason) progress(`retrying after: ${reason}`);
    return undefined;
  });
  return JSON.parse(String(resultJson));
}

/** A Job with its pods, newest first. */
async function readJob(kubectl: Kubectl, name: string): Promise<{ job: Job; pods: Pod[] }> {
  const job = await kubectl.get('jobs.batch', name);
  if (job === undefined) throw new CommandError(`no backup: the Job ${name} was deleted`);
  const flags = [`--selector=job-name=${name}`, '--sort-by=.metadata.creationTimestamp'];
  const oldestFirst = await kubectl.list('pods', ...flags);
  return { job, pods: oldestFirst.reverse() };
}

/** What the backup pod is doing. Undefined if no container is running. */
function describeActivity(pod: Pod | undefined): string | undefined {
  const container = containerStatuses(pod).find(({ state }) => state?.running);
  if (container === undefined) return undefined;
  return container.name === 'upload' ? 'uploading' : 'copying and test-restoring the data';
}

function describeWait(pod: Pod | undefined): string {
  const message = waitingMessage(pod);
  if (message !== undefined) return message;
  const node = findUnstartedPodNode(pod);
  return node ? `its node ${node} is not responding` : 'waiting for its pod';
}
