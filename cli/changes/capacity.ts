// Checks that the cluster can provide what a change needs: nodes, volumes and permissions. Each check
// throws a CommandError, at which `apply` stops, and of which `diff` warns.

import { CommandError, NeedsAttentionError } from '../errors';
import {
  type Claim,
  ignoreFailure,
  isAllowed,
  type Kubectl,
  type KubeObject,
  objectNames,
} from '../kube';
import { type RenderedRelease, requestedSize } from '../release';
import type { Change, GroupState } from '../topology';
import type { GroupOnCluster } from './group';
import { checkNodes } from './nodes';
import { type Changes, splitByGroup } from './plan';
import type { Step } from './steps';
import { isDefaultClass } from './volume-moves';

/** A group with what the comparison has found for it. */
export interface Group extends GroupOnCluster {
  /** Undefined if the group is new. */
  readonly change?: Change;
  readonly state: GroupState;
}

export function toGroup(group: GroupOnCluster, { plans, live }: Changes): Group {
  const { title, group: name } = group.release;
  const change = plans
    .flatMap((plan) => splitByGroup(plan.change))
    .find(({ after }) => after.title === title && after.group === name);
  return { ...group, change, state: live?.get(title)?.groups?.get(name) as GroupState };
}

/**
 * Checks for the pods and the volumes that do not exist yet.
 *
 * @param groups those of one release
 * @param force whether the user knows better what the cluster can provide
 */
export async function checkCapacity(
  kubectl: Kubectl,
  groups: readonly Group[],
  force = false,
): Promise<void> {
  for (const group of groups) {
    const claim = group.state.toReplace.at(0)?.claim;
    if (!group.state.isMove && claim) await checkReplaceable(kubectl, group.release, claim);
    if (group.state.isMove && !force) await checkProvisioner(kubectl, group);
  }
  if (force) return;
  const [{ release }] = groups;
  // Two pods for three members can mean that a member is added, or that one is restarting.
  // `replacesPods` tells them apart: it is true for an install and for a new number of members.
  const addsPods = ({ pods, state }: Group) => pods.length < release.members && state.replacesPods;
  const addsVolumes = ({ claims, state }: Group) =>
    claims.length < release.members || state.toReplace.length > 0;
  if (groups.some(addsPods)) await checkNodes(kubectl, release);
  if (groups.some(addsVolumes)) await checkStorageClass(kubectl, release);
}

async function checkStorageClass(kubectl: Kubectl, release: RenderedRelease): Promise<void> {
  const wanted = release.claimTemplate?.spec?.storageClassName;
  // An empty name asks for a PersistentVolume that has no class.
  if (release.claimTemplate === undefined || wanted === '') return;
  const classes = await kubectl.list('storageclasses').catch(ignoreFailure('forbidden'));
  const isWanted = (each: KubeObject) =>
    wanted === undefined ? isDefaultClass(each) : each.metadata.name === wanted;
  if (classes === undefined || classes.some(isWanted)) return;
  const names = objectNames(classes);
  const fix =
    classes.length > 0
      ? `set storage.persistentVolumeClaim.storageClassName to one of: ${names}`
      : 'install a volume provisioner, or use storage.emptyDir';
  const missing = wanted === undefined ? 'default StorageClass' : `StorageClass ${wanted}`;
  throw new CommandError(`the cluster has no ${missing}; ${fix}`);
}

/** Without one, a new PVC gets a volume only if someone has prepared it. */
async function hasProvisioner(kubectl: Kubectl, className = ''): Promise<boolean> {
  if (className === '') return false;
  const storageClass = await kubectl
    .get('storageclasses', className)
    .catch(ignoreFailure('forbidden'));
  return storageClass?.provisioner !== 'kubernetes.io/no-provisioner';
}

async function checkProvisioner(kubectl: Kubectl, { release, claims }: Group): Promise<void> {
  const className =
    release.claimTemplate?.spec?.storageClassName ?? claims.at(0)?.spec.storageClassName;
  // Before the first PVC, nothing names the default class.
  if (className === undefined || (await hasProvisioner(kubectl, className))) return;
  throw new NeedsAttentionError(
    `the StorageClass "${className}" provisions no volumes; prepare a PersistentVolume for each ` +
      'member, and then add --force',
  );
}

async function checkReplaceable(
  kubectl: Kubectl,
  release: RenderedRelease,
  claim: Claim,
): Promise<void> {
  const refusal = (obstacle: string) =>
    new NeedsAttentionError(
      `${claim.metadata.name} cannot be expanded, and ${obstacle}; keep the storage size at ` +
        `${requestedSize(claim)}, or copy the data to a second release`,
    );
  if (release.members === 1) throw refusal('has the only copy of the data');
  if (release.descriptor.migratesFrom)
    throw refusal('belongs to a migration, which has no master to copy from');
  if (!(await hasProvisioner(kubectl, claim.spec.storageClassName)))
    throw refusal('has no provisioner that could replace it');
}

/** Checks permissions up front, so that a missing one doesn't surface halfway through. */
export async function checkPermissions(kubectl: Kubectl, steps: readonly Step[]): Promise<void> {
  const permissions = [...new Set(steps.flatMap((step) => step.needs ?? []))];
  const isGranted = await Promise.all(
    permissions.map((permission) => isAllowed(kubectl, permission)),
  );
  // The message shows `create pods --subresource=exec` as `create pods/exec`.
  const denied = permissions
    .filter((_, index) => !isGranted[index])
    .map((permission) => permission.replace(' --subresource=', '/'));
  if (denied.length === 0) return;
  const { namespace } = kubectl.flags;
  throw new CommandError(
    `you lack permissions for this change in the namespace ${namespace}: ${denied.join(', ')}`,
  );
}
