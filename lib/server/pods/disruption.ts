import type { ApiObjectProps } from 'cdk8s';
import { k8s, type ReplicaGroup, type StringMap } from '../../core';

/**
 * Builds a group's PodDisruptionBudget, so that node drains and upgrades evict one member at a
 * time. A single member has none.
 */
export function memberDisruptionBudget(
  metadata: k8s.ObjectMeta,
  { memberNames, selectorLabels }: ReplicaGroup,
): ApiObjectProps | undefined {
  return memberNames.length > 1 ? disruptionBudget(metadata, selectorLabels) : undefined;
}

/** A PodDisruptionBudget that allows one unavailable pod. */
export function disruptionBudget(
  metadata: k8s.ObjectMeta,
  matchLabels: StringMap,
  extraSpec: Pick<k8s.PodDisruptionBudgetSpec, 'unhealthyPodEvictionPolicy'> = {},
): ApiObjectProps {
  return k8s.KubePodDisruptionBudget.manifest({
    metadata,
    spec: {
      ...extraSpec,
      maxUnavailable: k8s.IntOrString.fromNumber(1),
      selector: { matchLabels },
    },
  });
}
