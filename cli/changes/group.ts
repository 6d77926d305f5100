import type { Claim, KubeObject, Pod, StatefulSet } from '../kube';
import type { RenderedRelease } from '../release';

/** One replica group (a StatefulSet, such as a shard), in the file and on the cluster. */
export interface GroupOnCluster {
  /** The group as defined in the file. */
  readonly release: RenderedRelease;
  /** Undefined before the first install, or if a run was interrupted while recreating it. */
  readonly set?: StatefulSet;
  /** Includes the pods and PVCs of the release, and may include other objects. */
  readonly objects: readonly KubeObject[];
  readonly pods: readonly Pod[];
  /** The existing PVCs of the members that remain after the apply. */
  readonly claims: readonly Claim[];
}

export function toGroupOnCluster(
  release: RenderedRelease,
  set: StatefulSet | undefined,
  objects: readonly KubeObject[],
): GroupOnCluster {
  const claims = release.filterClaims(objects).filter((claim) => release.usesClaim(claim));
  return { release, set, objects, pods: release.filterPods(objects), claims };
}
