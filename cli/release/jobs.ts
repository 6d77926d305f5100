import { isDeepStrictEqual } from 'node:util';
import { COMPONENT_LABEL } from '../../lib/internal';
import {
  type CronJob,
  containerStatuses,
  filterKind,
  findCondition,
  type Job,
  type KubeObject,
  type Pod,
  stripLogPrefix,
  waitingMessage,
} from '../kube';
import type { JobStatus } from './status';

/** The Jobs or pods that have this component label, such as `backup`. */
export function listNewestFirst<T extends Job | Pod>(
  component: string,
  objects: readonly T[],
): T[] {
  return objects
    .filter(({ metadata }) => metadata.labels?.[COMPONENT_LABEL] === component)
    .sort((a, b) => b.metadata.creationTimestamp.localeCompare(a.metadata.creationTimestamp));
}

/** @param attempts the Job's pods, newest first */
export function jobStatus(job: Job, attempts: readonly Pod[]): JobStatus {
  if (job.status?.succeeded) return { state: 'complete', result: jobResult(attempts) };
  const reasons = attempts.map((pod) => failureMessage(pod) ?? waitingMessage(pod));
  const reason = reasons.find(Boolean);
  const failed = findCondition(job, 'Failed');
  return failed?.status === 'True'
    ? { state: 'failed', reason: reason ?? failed.message }
    : { state: 'under way', reason };
}

/** The termination message of the first successful pod. */
export function jobResult(pods: readonly Pod[]): string | undefined {
  const succeeded = pods.find(({ status }) => status.phase === 'Succeeded');
  return containerStatuses(succeeded).at(-1)?.state?.terminated?.message?.trim();
}

/** A failed container's last log line. */
function failureMessage(pod: Pod): string | undefined {
  const terminations = containerStatuses(pod).map(({ state }) => state?.terminated);
  const failure = terminations.find((terminated) => terminated?.exitCode);
  if (failure === undefined) return undefined;
  if (failure.reason === 'OOMKilled' || !failure.message) return failure.reason;

  // The last line is the script's, and says what failed. If rclone failed, its line comes before.
  const lines = failure.message.trim().split('\n');
  const summary = stripLogPrefix(lines[lines.length - 1]);
  const previousLine = lines.at(-2) ?? '';
  const cause = rcloneCause(previousLine);
  // `rcloneCause` leaves a line unchanged unless it is from rclone.
  const isFromRclone = cause !== previousLine;
  return isFromRclone ? `${summary} (${cause})` : summary;
}

/** The start of a log line of rclone: `2026/12/24 02:00:09 CRITICAL: `. */
const RCLONE_PREFIX = /^[\d/]{10} [\d:]{8} [A-Z]+ ?: /;

/** What precedes the cause in `… StatusCode: 403, HostID: 2, api error Forbidden`. */
const S3_WRAPPERS = /^.*StatusCode: (\d+),.*?(?:api error |HostID: [^,]*, )+/;

/** All text up to `dial tcp` in `… request send failed: dial tcp 10.0.0.9:443: i/o timeout`. */
const NETWORK_WRAPPERS = /^.*(dial tcp|tls: )/;

/**
 * The cause in an error line of rclone, the tool that copies backups to and from their store. The
 * two samples above become `HTTP 403 Forbidden` and `dial tcp 10.0.0.9:443: i/o timeout`.
 */
export function rcloneCause(line: string): string {
  return line
    .replace(RCLONE_PREFIX, '')
    .replace(S3_WRAPPERS, 'HTTP $1 ')
    .replace(NETWORK_WRAPPERS, '$1');
}

export const listUnfinishedBackupJobs = (objects: readonly KubeObject[]) =>
  listNewestFirst('backup', filterKind(objects, 'Job')).filter(
    (job) => jobStatus(job, []).state === 'under way',
  );

/**
 * The unfinished backup Jobs that are not running and whose settings the CronJob no longer has,
 * such as an image name with a typo. Until it times out, such a Job keeps the CronJob from starting
 * another one.
 *
 * @param objects the release's Jobs and pods
 */
export function findBlockedJobs(objects: readonly KubeObject[], cronJob: CronJob): Job[] {
  const isRunning = ({ metadata }: Job) =>
    filterKind(objects, 'Pod')
      .filter((pod) => pod.metadata.labels?.['job-name'] === metadata.name)
      .some((pod) => containerStatuses(pod).some(({ state }) => state?.running));
  const currentPodSpec = cronJob.spec.jobTemplate.spec.template.spec;
  return listUnfinishedBackupJobs(objects).filter(
    (job) => !isDeepStrictEqual(job.spec.template.spec, currentPodSpec) && !isRunning(job),
  );
}
