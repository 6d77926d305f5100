import type { Json } from '../../kube/kubectl';
import type { JobState, ReleaseState } from './state';

// What Kubernetes objects report about a release.

export const conditionOf = (object: Json, name: string) =>
  (object?.status?.conditions ?? []).find(({ type }: Json) => type === name);

export const isLost = (node: Json) => conditionOf(node, 'Ready')?.status === 'Unknown';

/** `Running`, or the reason why a pod does not run. */
export function podState(pod: Json, node?: Json): string {
  if (pod === undefined) return 'does not exist';
  if (isLost(node)) return `its node ${node.metadata.name} is not responding`;
  if (pod.metadata.deletionTimestamp) return 'Terminating';
  return (
    waitsFor(pod) ??
    containerStates(pod).find(({ waiting }) => waiting)?.waiting.reason ??
    pod.status.phase
  );
}

export function backupState(
  cronJob: Json,
  jobs: readonly Json[],
  pods: readonly Json[],
): ReleaseState['backups'] {
  const result = resultOf(newestFirst('backup', pods));
  return {
    last: cronJob.status?.lastSuccessfulTime,
    result: result ? JSON.parse(result) : undefined,
    suspended: cronJob.spec.suspend === true,
    job: jobState('backup', jobs, pods),
  };
}

/** A component's newest Job, if any. */
export function jobState(
  component: string,
  jobs: readonly Json[],
  pods: readonly Json[],
): JobState | undefined {
  const [job] = newestFirst(component, jobs);
  if (job === undefined) return undefined;
  const tries = newestFirst(component, pods).filter(
    ({ metadata }) => metadata.labels['job-name'] === job.metadata.name,
  );
  if (job.status.succeeded > 0) return { state: 'complete', result: resultOf(tries) };
  const reason = tries.map((pod) => lastError(pod) ?? waitsFor(pod)).find(Boolean);
  const failed = conditionOf(job, 'Failed');
  return failed?.status === 'True'
    ? { state: 'failed', reason: reason ?? failed.message }
    : { state: 'under way', reason };
}

/** The termination message of the first successful pod. */
function resultOf(pods: readonly Json[]): string | undefined {
  const succeeded = pods.find(({ status }) => status.phase === 'Succeeded');
  return succeeded && containerStates(succeeded).at(-1).terminated.message?.trim();
}

function newestFirst(component: string, objects: readonly Json[]): Json[] {
  return objects
    .filter(({ metadata }) => metadata.labels?.['app.kubernetes.io/component'] === component)
    .sort((one, other) =>
      other.metadata.creationTimestamp.localeCompare(one.metadata.creationTimestamp),
    );
}

const containerStates = ({ status }: Json): Json[] =>
  [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].map(
    ({ state }) => state,
  );

/** Why a pod is unscheduled or a container can't start. */
function waitsFor(pod: Json): string | undefined {
  return (
    conditionOf(pod, 'PodScheduled')?.message ??
    containerStates(pod).find(
      ({ waiting }) => waiting?.message && waiting.reason !== 'CrashLoopBackOff',
    )?.waiting.message
  );
}

/** A failed container's last log line, without the timestamp and prefix. */
function lastError(pod: Json): string | undefined {
  const { reason, message } =
    containerStates(pod).find(({ terminated }) => terminated?.exitCode > 0)?.terminated ?? {};
  if (reason === 'OOMKilled' || !message) return reason;
  return message
    .trim()
    .split('\n')
    .at(-1)
    .replace(/^\S+Z (\S+: )?/, '');
}
