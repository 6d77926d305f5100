import {
  COMPONENT_LABEL,
  containerStatuses,
  findCondition,
  type Job,
  type Pod,
  stripLogPrefix,
  waitingMessage,
} from '../kube';
import type { JobStatus } from './status';

/** A component's Jobs or pods. */
export function newestFirst<T extends Job | Pod>(component: string, objects: readonly T[]): T[] {
  return objects
    .filter(({ metadata }) => metadata.labels?.[COMPONENT_LABEL] === component)
    .sort((one, other) =>
      other.metadata.creationTimestamp.localeCompare(one.metadata.creationTimestamp),
    );
}

/** @param attempts the Job's pods, newest first */
export function jobStatus(job: Job, attempts: readonly Pod[]): JobStatus {
  if (job.status?.succeeded) return { state: 'complete', result: jobResult(attempts) };
  const reason = attempts.map((pod) => failureMessage(pod) ?? waitingMessage(pod)).find(Boolean);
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
  const ended = containerStatuses(pod).map(({ state }) => state?.terminated);
  const { reason, message } = ended.find((each) => each?.exitCode) ?? {};
  if (reason === 'OOMKilled' || !message) return reason;
  // rclone logs the cause, then the script logs what failed.
  const [last, before = ''] = message.trim().split('\n').reverse();
  const cause = rcloneCause(before);
  return stripLogPrefix(last) + (cause === before ? '' : ` (${cause})`);
}

/** The cause in an error line of rclone, without its timestamp and the SDK's chain of wrappers. */
export const rcloneCause = (line: string) =>
  line
    .replace(/^[\d/]{10} [\d:]{8} [A-Z]+ ?: /, '')
    .replace(/^.*StatusCode: (\d+),.*?(?:api error |HostID: [^,]*, )+/, 'HTTP $1 ')
    .replace(/^.*(dial tcp|tls: )/, '$1');
