// How far the rollout of a workload has come, by its status and by its pods.

import { isDeepStrictEqual } from 'node:util';
import type { Pair } from './manifest';
import type { Deployment, KubeObject, Pod, StatefulSet } from './objects';
import { podRevision } from './pods';

/** Whether the controller has seen a workload's latest spec. Until then, its status is outdated. */
export function isObserved(workload?: Deployment | StatefulSet): boolean {
  const observed = workload?.status?.observedGeneration;
  const latest = workload?.metadata.generation;
  return observed !== undefined && latest !== undefined && observed >= latest;
}

/** Whether a workload has a status, but one of an earlier spec. */
export function hasStaleStatus(workload: Deployment | StatefulSet): boolean {
  return workload.status?.observedGeneration !== undefined && !isObserved(workload);
}

/** Whether a pod has the revision that its StatefulSet rolls out. */
export function hasNewestRevision(pod: Pod | undefined, set: StatefulSet | undefined): boolean {
  return podRevision(pod) === set?.status?.updateRevision;
}

/**
 * Whether a StatefulSet has an unfinished update. Its two revisions alone don't always show that:
 * they are equal after a rollback, or if it was just recreated, while pods still run others.
 */
export function isUpdating(set: StatefulSet | undefined, pods: readonly Pod[]): boolean {
  const { currentRevision, updateRevision } = set?.status ?? {};
  return currentRevision !== updateRevision || pods.some((pod) => !hasNewestRevision(pod, set));
}

/** Whether a workload's status counts pods of an earlier revision. */
export function countsOutdatedPods({ status }: Deployment | StatefulSet): boolean {
  return status?.replicas !== status?.updatedReplicas;
}

export type Workload = Extract<KubeObject, { kind: 'StatefulSet' | 'Deployment' }>;

/** Whether a new pod template restarts an object's pods. Those of a Job run to their end. */
export const hasRollout = (object: KubeObject): object is Workload =>
  ['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind);

/** Without the nulls that the API server returns for unset fields. */
function podTemplate({ spec }: Workload): unknown {
  const omitNull = (_key: string, value: unknown) => value ?? undefined;
  return JSON.parse(JSON.stringify(spec.template, omitNull));
}

/** Whether an apply replaces the pods of an object. */
export const changesPodTemplate = ({ before, after }: Pair): boolean =>
  hasRollout(before) &&
  hasRollout(after) &&
  !isDeepStrictEqual(podTemplate(before), podTemplate(after));

/** Before Kubernetes 1.37, a rollout begins with the last member, even if another one is down. */
export const stopsSecondMember = (down: string | undefined, members: readonly string[]): boolean =>
  down !== members.at(-1);

/** Whether a workload's status shows pods of an earlier template. */
export function hasOldPods(workload: KubeObject): boolean {
  switch (workload.kind) {
    case 'Deployment':
    case 'StatefulSet': {
      // A Deployment counts its stopping pods apart, and only from Kubernetes 1.35 on.
      const counts: Partial<Record<string, unknown>> = { ...workload.status };
      return (
        Boolean(counts.terminatingReplicas) ||
        (workload.status?.updatedReplicas ?? 0) < (workload.status?.replicas ?? 0)
      );
    }
    case 'DaemonSet': {
      const { updatedNumberScheduled = 0, currentNumberScheduled = 0 } = workload.status ?? {};
      return updatedNumberScheduled < currentNumberScheduled;
    }
    default:
      return false;
  }
}
