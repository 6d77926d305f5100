// Finds the members that must move to another kind of volume: from an emptyDir to a PVC, or to a PVC
// of another class, size or access mode. After an interruption, it finds those that are left.

import { isDeepStrictEqual } from 'node:util';
import { needsNewVolumes } from '../../changes';
import {
  type Claim,
  findByName,
  hasStartedServer,
  isReady,
  type KubeObject,
  parseQuantity,
} from '../../kube';
import { claimName, hasEmptyDir, RenderedRelease, requestedSize } from '../../release';
import { selectTopology } from '../../topology';
import type { Group } from './observation';
import type { MemberVolume } from './volume-replacement';

/**
 * On a StatefulSet, from its recreation until the last member has moved. Without it, a PVC that
 * differs from the template stays: a user may have expanded it by hand.
 */
const MOVE_ANNOTATION = 'cdk8s-redis-ha/moving-volumes';

export function markMove(object: KubeObject): KubeObject {
  if (object.kind !== 'StatefulSet') return object;
  const annotations = { ...object.metadata.annotations, [MOVE_ANNOTATION]: 'true' };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

export function listMovingMembers(group: Group): MemberVolume[] {
  const { context, change, pods, claims } = group;
  const { claimTemplate, members, descriptor } = context.release;
  const hasSourceOfData = members > 1 && descriptor.migratesFrom === undefined;
  if (change === undefined || claimTemplate === undefined || !hasSourceOfData) return [];
  return context.release.memberNames.flatMap((pod) => {
    const spec = findByName(pods, pod)?.spec;
    const isOnEmptyDir = spec !== undefined && hasEmptyDir(spec);
    const existing = findByName(claims, claimName(pod));
    const claim = existing && isOutdated(existing, group, isOnEmptyDir) ? existing : undefined;
    if (!isOnEmptyDir && claim === undefined) return [];
    return { pod, claim, isOnEmptyDir, isStuck: !isOnEmptyDir && isStuck(pod, claim, group) };
  });
}

function isOutdated(claim: Claim, group: Group, isOnEmptyDir: boolean): boolean {
  const { set, context } = group;
  // Such a PVC is from before a move to the emptyDir, so its data is stale.
  const isLeftOver = isOnEmptyDir && claim.status?.phase === 'Bound';
  // Without a StatefulSet, an apply was interrupted while it recreated that.
  if (set === undefined) return isLeftOver || differs(claim, group);
  const isUnderWay = set.metadata.annotations?.[MOVE_ANNOTATION] !== undefined;
  const predatesMove =
    isUnderWay && claim.metadata.creationTimestamp < set.metadata.creationTimestamp;
  if (!isUnderWay && !changesKindOfVolume(group)) return false;
  // A PVC does not show whether its class is the default one.
  const wantsDefaultClass = context.release.claimTemplate?.spec?.storageClassName === undefined;
  const hadOwnClass = set.spec.volumeClaimTemplates?.[0].spec?.storageClassName !== undefined;
  const mayHaveOtherClass = wantsDefaultClass && (predatesMove || hadOwnClass);
  const isSmaller = bytes(claim) < bytes(context.release.claimTemplate);
  return isLeftOver || mayHaveOtherClass || isSmaller || differs(claim, group);
}

/** Whether a member has never started, as after a wrong StorageClass or image, and is not needed. */
function isStuck(name: string, claim: Claim | undefined, { pods, context }: Group): boolean {
  if (claim?.status?.phase === 'Pending') return true;
  const pod = findByName(pods, name);
  if (pod === undefined || isReady(pod) || hasStartedServer(pod)) return false;
  return pods.filter(isReady).length === context.release.members - 1;
}

/** Unlike the group's `change`, this compares with the StatefulSet, whatever its pods use. */
function changesKindOfVolume({ set, newSet, context }: Group): boolean {
  if (set === undefined) return false;
  const [before, after] = [set, newSet].map((side) => new RenderedRelease(side, [side]));
  const topology = selectTopology(context.release.descriptor);
  return needsNewVolumes({ before, after, topology, live: {} });
}

const bytes = (claim?: Partial<Pick<Claim, 'spec'>>): number => parseQuantity(requestedSize(claim));

/** Whether a PVC is certainly not what the template asks for, even after an expansion. */
function differs({ spec }: Claim, { context }: Group): boolean {
  const { claimTemplate } = context.release;
  const { storageClassName = spec.storageClassName, accessModes } = claimTemplate?.spec ?? {};
  return (
    storageClassName !== spec.storageClassName ||
    !isDeepStrictEqual(accessModes, spec.accessModes) ||
    bytes({ spec }) > bytes(claimTemplate)
  );
}
