import type { ApiObjectProps } from 'cdk8s';
import { k8s, type StringMap } from '../../core';
import type { Release } from '../release';

/**
 * Builds the members' PodDisruptionBudget, so that node drains and upgrades evict one member at a
 * time. A single-member release has none.
 */
export function memberDisruptionBudget(release: Release): ApiObjectProps {
  return disruptionBudget(release.metadata(release.policyName), release.selectorLabels);
}

/** A PodDisruptionBudget that allows one unavailable pod. */
export function disruptionBudget(
  metadata: k8s.ObjectMeta,
  matchLabels: StringMap,
  more: Pick<k8s.PodDisruptionBudgetSpec, 'unhealthyPodEvictionPolicy'> = {},
): ApiObjectProps {
  return k8s.KubePodDisruptionBudget.manifest({
    metadata,
    spec: { ...more, maxUnavailable: k8s.IntOrString.fromNumber(1), selector: { matchLabels } },
  });
}
