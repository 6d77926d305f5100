import { CommandError } from '../../errors';
import { containerStatuses, type Kubectl, silentNode, waitingMessage } from '../../kube';
import { type BackupResult, type InstalledRelease, jobResult, jobStatus } from '../../release';
import type { Session } from '../../session';
import type { Progress } from '../../terminal';
import { waitFor } from '../../wait';
import { backupCronJob, NO_BACKUPS, parseListing } from './store';

/** upload.sh accepts a backup with fewer keys if its Job name has this prefix. */
const ACCEPTING = 'accept-fewer-keys';
const STUCK_SECONDS = 120;

/** Runs the backup Job, or waits for the one that is running. A dry run returns only its name. */
export async function createBackup(
  release: InstalledRelease,
  acceptFewerKeys: boolean,
  session: Session,
) {
  const { kubectl } = release;
  const cronJob = (await backupCronJob(release, NO_BACKUPS)).metadata.name;
  const prefix = acceptFewerKeys ? ACCEPTING : cronJob;
  const running = (await kubectl.list('jobs.batch', release.selector)).find(
    (job) => job.metadata.name.startsWith(`${prefix}-`) && jobStatus(job, []).state === 'under way',
  );
  const job = running?.metadata.name ?? `${prefix}-${Date.now().toString(36)}`;
  const start = ['create', 'job', job, `--from=cronjob/${cronJob}`];
  if (!running) await kubectl.run([...start, '--dry-run=server']);
  const action = running
    ? `Wait for the backup started at ${running.metadata.creationTimestamp}`
    : `Back up ${release.name}`;
  if (!(await session.confirm(action, release))) return { job };
  if (!running) await kubectl.run(start);

  const { file, bytes, lastGood } = await session.terminal.step('Backing up', (progress) =>
    waitForResult(kubectl, job, progress),
  );
  const [backup] = parseListing(`${file.split('.', 3).join('.')}\n${bytes};${file}`);
  return { job, backup, lastGood };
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
        `the Job ${name} has not started (${waiting}); ` +
          'it keeps retrying; rerun this command to wait for it',
      );
    if (active) progress(active === 'upload' ? 'uploading' : 'copying and test-restoring the data');
    else if (reason) progress(reason === waiting ? reason : `retrying after: ${reason}`);
    return undefined;
  });
  return JSON.parse(String(result)) as BackupResult;
}
