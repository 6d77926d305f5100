import { isDeepStrictEqual } from 'node:util';
import { CommandError } from '../../errors';
import {
  type CronJob,
  containerStatuses,
  filterKind,
  type Job,
  type Kubectl,
  type KubeObject,
  objectReference,
  silentNode,
  waitingMessage,
} from '../../kube';
import {
  type BackupResult,
  type InstalledRelease,
  jobResult,
  jobStatus,
  newestFirst,
  parseBackupName,
} from '../../release';
import type { Session } from '../../session';
import type { Progress } from '../../terminal';
import { waitFor } from '../../wait';
import { backupCronJob, NO_BACKUPS, parseListing } from './store';

/** upload.sh accepts a backup with fewer keys if its Job name has this prefix. */
const ACCEPTING = 'accept-fewer-keys';
const STUCK_SECONDS = 120;

/** Runs the backup Job, or waits for the one that is running. A dry run returns nothing. */
export async function createBackup(
  release: InstalledRelease,
  acceptFewerKeys: boolean,
  session: Session,
) {
  const cronJob = (await backupCronJob(release, NO_BACKUPS)).metadata.name;
  // Check the permission before asking.
  await release.kubectl.run([...startCommand(cronJob, `${cronJob}-check`), '--dry-run=server']);
  if (
    !(await session.confirm(`Back up ${release.name}`, {
      ...release,
      isHarmless: !acceptFewerKeys,
    }))
  )
    return undefined;
  return session.terminal.step('Backing up', (progress) =>
    takeBackup(release, progress, acceptFewerKeys),
  );
}

const startCommand = (cronJob: string, job: string) => [
  'create',
  'job',
  job,
  `--from=cronjob/${cronJob}`,
];

/** @throws CommandError if the backup fails or does not start */
export async function takeBackup(
  release: InstalledRelease,
  progress: Progress,
  acceptFewerKeys = false,
) {
  const { kubectl } = release;
  const cronJob = await backupCronJob(release, NO_BACKUPS);
  const objects = await kubectl.list(['jobs.batch', 'pods'], release.selector);
  const blocked = findBlockedJobs(objects, cronJob);
  await kubectl.delete(blocked.map(objectReference));

  const prefix = acceptFewerKeys ? ACCEPTING : cronJob.metadata.name;
  const running = listUnfinished(objects).find(
    (job) => job.metadata.name.startsWith(`${prefix}-`) && !blocked.includes(job),
  );
  const job = running?.metadata.name ?? `${prefix}-${Date.now().toString(36)}`;
  if (running) progress('waiting for the backup that is already running');
  else await kubectl.run(startCommand(cronJob.metadata.name, job));
  const { file, bytes, lastGood = '' } = await waitForResult(kubectl, job, progress);
  const [backup] = parseListing(release, `${parseBackupName(file)?.series}\n${bytes};${file}`);
  return { backup, lastGood: parseBackupName(lastGood)?.id };
}

const listUnfinished = (objects: readonly KubeObject[]) =>
  newestFirst('backup', filterKind(objects, 'Job')).filter(
    (job) => jobStatus(job, []).state === 'under way',
  );

/**
 * The backup Jobs that have outdated settings and are not running, as with an image that does not
 * exist. Until its deadline, such a Job keeps the CronJob from starting another one.
 *
 * @param objects the release's Jobs and pods
 */
export function findBlockedJobs(objects: readonly KubeObject[], cronJob: CronJob): Job[] {
  const isRunning = ({ metadata }: Job) =>
    filterKind(objects, 'Pod')
      .filter((pod) => pod.metadata.labels?.['job-name'] === metadata.name)
      .some((pod) => containerStatuses(pod).some(({ state }) => state?.running));
  const { spec } = cronJob.spec.jobTemplate.spec.template;
  return listUnfinished(objects).filter(
    (job) => !isDeepStrictEqual(job.spec.template.spec, spec) && !isRunning(job),
  );
}

async function waitForResult(kubectl: Kubectl, name: string, progress: Progress) {
  let movedAt = Date.now();
  const result = await waitFor(Infinity, async () => {
    const job = await kubectl.get('jobs.batch', name);
    if (job === undefined) throw new CommandError(`no backup: the Job ${name} was deleted`);
    const flags = [`--selector=job-name=${name}`, '--sort-by=.metadata.creationTimestamp'];
    const attempts = (await kubectl.list('pods', ...flags)).reverse();
    const result = jobResult(attempts);
    if (result) return result;

    const { state, reason } = jobStatus(job, attempts);
    if (state === 'failed') throw new CommandError(`the Job ${name} failed: ${reason}`);
    if (state === 'complete') throw new CommandError(`the pod of ${name} is gone; see backup list`);
    const [pod] = attempts;
    const active = containerStatuses(pod).find((each) => each.state?.running)?.name;
    const node = silentNode(pod);
    const waiting =
      waitingMessage(pod) ?? (node ? `its node ${node} is not responding` : 'waiting for its pod');
    if (active) movedAt = Date.now();
    if (Date.now() - movedAt > STUCK_SECONDS * 1000)
      throw new CommandError(
        `the Job ${name} has not started (${waiting}); fix the cause, and run this command again`,
      );
    if (active) progress(active === 'upload' ? 'uploading' : 'copying and test-restoring the data');
    else if (reason) progress(reason === waiting ? reason : `retrying after: ${reason}`);
    return undefined;
  });
  return JSON.parse(String(result)) as BackupResult;
}
