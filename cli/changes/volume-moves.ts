// Finds the members that must move to another kind of volume: from an emptyDir to a PVC, or to a PVC
// of another class, size or access mode. After an interruption, it finds those that are left.

import { isDeepStrictEqual } from 'node:util';
import {
  type Claim,
  findByName,
  hasStartedServer,
  ignoreFailure,
  isReady,
  type Kubectl,
  type KubeObject,
  type Pod,
  type StatefulSet,
} from '../kube';
import { claimName, hasEmptyDir, RenderedRelease, requestedBytes } from '../release';
import { isMigrating, type MemberVolume, selectTopology } from '../topology';
import type { GroupOnCluster } from './group';
import { needsNewVolumes } from './predicates';

/**
 * On a StatefulSet, from its recreation until the last member has moved. Without it, a PVC that
 * differs from the template stays: a user may have expanded it by hand.
 */
export const MOVE_ANNOTATION = 'cdk8s-redis-ha/moving-volumes';

/** On a StatefulSet, while `apply` holds its rollout with the strategy `OnDelete`. */
export const HOLD_ANNOTATION = 'cdk8s-redis-ha/rollout-held';

interface Group extends GroupOnCluster {
  /** The StatefulSet after the apply. */
  readonly newSet: StatefulSet;
}

export const isDefaultClass = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true';

/** Of several, Kubernetes takes the newest. Undefined if the user may not list them. */
export async function readDefaultClass(kubectl: Kubectl): Promise<string | undefined> {
  const classes = await kubectl
    .list('storageclasses', '--sort-by=.metadata.creationTimestamp')
    .catch(ignoreFailure('forbidden'));
  return classes?.findLast(isDefaultClass)?.metadata.name;
}

const isOnEmptyDir = (pod?: Pod): boolean => pod !== undefined && hasEmptyDir(pod.spec);

const isUnderWay = (set: StatefulSet): boolean =>
  set.metadata.annotations?.[MOVE_ANNOTATION] !== undefined;

/** Whether a move begins or is unfinished, and there is a master to copy from. */
export function mayMove(group: Group): boolean {
  const { release, set, pods } = group;
  if (!release.claimTemplate || release.members === 1 || isMigrating(release)) return false;
  // Pods without a StatefulSet are from a run that was interrupted while it recreated that.
  if (set === undefined) return pods.length > 0;
  return isUnderWay(set) || pods.some(isOnEmptyDir) || changesKindOfVolume(set, group);
}

/** @param defaultClass the name of the default StorageClass, if it is known */
export function listMovingMembers(group: Group, defaultClass?: string): MemberVolume[] {
  return group.release.memberNames.flatMap((name) => {
    const pod = findByName(group.pods, name);
    const existing = findByName(group.claims, claimName(name));
    const isKept = isOnEmptyDir(pod) && existing !== undefined && predatesTemplate(existing, group);
    const isEarlier = isKept && existing.status?.phase === 'Bound';
    const isOld = isKept || (existing && isOutdated(existing, group, defaultClass));
    const claim = isOld ? existing : undefined;
    if (isOnEmptyDir(pod)) return { pod: name, claim, isOnEmptyDir: true, isEarlier };
    if (claim === undefined) return [];
    return { pod: name, claim, isOnEmptyDir: false, isStuck: isStuck(pod, claim, group) };
  });
}

function predatesTemplate(claim: Claim, { set }: Group): boolean {
  if (set?.spec.volumeClaimTemplates === undefined) return true;
  return claim.metadata.creationTimestamp < set.metadata.creationTimestamp;
}

function isOutdated(claim: Claim, group: Group, defaultClass?: string): boolean {
  const { claimTemplate } = group.release;
  const { storageClassName = defaultClass, accessModes } = claimTemplate?.spec ?? {};
  const hasOtherClass =
    storageClassName === undefined
      ? mayHaveOwnClass(claim, group)
      : storageClassName !== claim.spec.storageClassName;
  const growth = requestedBytes(claimTemplate) - requestedBytes(claim);
  // Without a StatefulSet, the change may be only an expansion.
  const hasOtherSize = group.set === undefined ? growth < 0 : growth !== 0;
  return hasOtherClass || hasOtherSize || !isDeepStrictEqual(accessModes, claim.spec.accessModes);
}

/** A guess for a user who cannot look up the default class, because a PVC does not show it. */
function mayHaveOwnClass({ metadata }: Claim, { set }: Group): boolean {
  if (set === undefined) return false;
  const predatesMove =
    isUnderWay(set) && metadata.creationTimestamp < set.metadata.creationTimestamp;
  return predatesMove || set.spec.volumeClaimTemplates?.[0].spec?.storageClassName !== undefined;
}

/** Whether a member has never started, as after a wrong StorageClass or image, and is not needed. */
function isStuck(pod: Pod | undefined, claim: Claim, { pods, release }: Group): boolean {
  if (claim.status?.phase === 'Pending') return true;
  if (pod === undefined || isReady(pod) || hasStartedServer(pod)) return false;
  return pods.filter(isReady).length === release.members - 1;
}

/** Unlike a plan's `change`, this compares with the StatefulSet, whatever its pods use. */
function changesKindOfVolume(set: StatefulSet, { newSet, release }: Group): boolean {
  const [before, after] = [set, newSet].map((side) => new RenderedRelease(side, [side]));
  return needsNewVolumes({ before, after, topology: selectTopology(release.descriptor), live: {} });
}
