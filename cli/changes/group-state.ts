// Reads what a replica group on a cluster still needs. It depends only on the cluster's state, with
// no journal, so after an interruption it finds the remaining work.

import { filterAsync } from 'es-toolkit/array';
import { Conf } from '../conf';
import {
  type Claim,
  changesPodTemplate,
  filterKind,
  findByName,
  hasReleaseLabel,
  ignoreFailure,
  isReady,
  type Kubectl,
  KubectlError,
  type KubeObject,
  type StatefulSet,
} from '../kube';
import { claimName, RenderedRelease, requestedBytes, requestedSize } from '../release';
import { type GroupState, selectTopology } from '../topology';
import type { GroupOnCluster } from './group';
import { immutableChanges } from './immutable';
import { resizeArguments } from './steps';
import { listMovingMembers, mayMove, readDefaultClass } from './volume-moves';

/**
 * @param newSet the StatefulSet after a dry run
 * @param installed includes the ConfigMaps of the release on the cluster
 */
export async function readGroupState(
  kubectl: Kubectl,
  group: GroupOnCluster,
  newSet: StatefulSet,
  installed: readonly KubeObject[],
): Promise<GroupState> {
  const { release, set, objects, pods, claims } = group;
  const volumes = { ...group, newSet };
  const moving = mayMove(volumes)
    ? listMovingMembers(volumes, await readDefaultClass(kubectl))
    : [];
  // Without a StatefulSet, nothing shows which template the pods have, so assume an outdated one.
  const replacesPods = !set || changesPodTemplate({ before: set, after: newSet });
  const loweredPods = replacesPods
    ? undefined
    : await selectTopology(release.descriptor).readLoweredPods?.(kubectl, release, pods);
  return {
    replacesPods,
    // A new number of members normally changes the pod template too. But after a change from 3 to 5
    // members, `kubectl rollout undo` restores the template for 3, and leaves 5 replicas.
    mustScale: set !== undefined && (replacesPods || set.spec.replicas > release.members),
    mustRecreate: set !== undefined && immutableChanges({ before: set, after: newSet }).length > 0,
    hasOldEngine:
      set !== undefined && !new RenderedRelease(set, []).engine._canRead(release.engine),
    hasOldSnapshots: hasOldSnapshots(release, installed),
    loweredPods: loweredPods ?? [],
    ...(moving.length > 0
      ? { toExpand: [], toReplace: moving }
      : await readGrowth(kubectl, release, claims)),
    isMove: moving.length > 0,
    areAllReady: pods.length > 0 && pods.every(isReady),
    claims: release.filterAllClaims(objects).map(({ metadata }) => metadata.name),
  };
}

/** An old ConfigMap still shows that snapshots were on, because ConfigMaps are deleted last. */
function hasOldSnapshots(release: RenderedRelease, installed: readonly KubeObject[]): boolean {
  if (release.conf.persistence !== 'none') return false;
  return filterKind(installed, 'ConfigMap')
    .filter((configMap) => hasReleaseLabel(configMap) && release.owns(configMap))
    .some(({ data = {} }) => 'redis.conf' in data && new Conf(data['redis.conf']).hasSnapshots);
}

/** A PVC that is too small is expanded if possible, and otherwise replaced. */
async function readGrowth(
  kubectl: Kubectl,
  { memberNames, claimTemplate }: RenderedRelease,
  claims: readonly Claim[],
): Promise<Pick<GroupState, 'toExpand' | 'toReplace'>> {
  const tooSmall = memberNames.flatMap((pod) => {
    const claim = findByName(claims, claimName(pod));
    if (claim?.status?.phase !== 'Bound') return [];
    const isTooSmall = requestedBytes(claim) < requestedBytes(claimTemplate);
    return isTooSmall ? { pod, claim, isOnEmptyDir: false } : [];
  });
  const expandable = await filterAsync(
    tooSmall,
    // A PVC that is being deleted must be replaced in any case.
    async ({ pod, claim }) =>
      !claim.metadata.deletionTimestamp && canExpand(kubectl, pod, requestedSize(claimTemplate)),
  );
  return {
    toExpand: expandable.map(({ pod }) => pod),
    toReplace: tooSmall.filter((volume) => !expandable.includes(volume)),
  };
}

/** Tries a server-side dry run, which works even if the user cannot read StorageClasses. */
async function canExpand(kubectl: Kubectl, pod: string, size?: string): Promise<boolean> {
  try {
    await kubectl.run([...resizeArguments(pod, size), '--dry-run=server']);
  } catch (error) {
    // The message ends with "the storageclass that provisions the pvc must support resize".
    if (error instanceof KubectlError && error.stderr.includes('support resize')) return false;
    // Someone who may only compare gets the step that deletes nothing.
    ignoreFailure('forbidden')(error);
  }
  return true;
}
