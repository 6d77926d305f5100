// Plans the changes to the members' volumes: PVCs are expanded if possible, and otherwise replaced.

import { filterAsync } from 'es-toolkit/array';
import { resizePatch } from '../../changes';
import { NeedsAttentionError } from '../../errors';
import {
  type Claim,
  findByName,
  ignoreFailure,
  KubectlError,
  objectNames,
  parseQuantity,
} from '../../kube';
import { claimName, requestedSize } from '../../release';
import { EXEC_PERMISSION } from '../../topology';
import type { Group } from './observation';
import type { Context, Task } from './task';
import { listMovingMembers } from './volume-moves';
import { type MemberVolume, replaceVolumes } from './volume-replacement';

/** These tasks depend only on the PVCs, so a later apply resumes an interrupted one. */
export interface VolumeTasks {
  /** These run before the apply. */
  readonly expand: readonly Task[];
  /** These need the new PVC template, and so run after the apply. */
  readonly replace: readonly Task[];
  /** Whether every member gets a new PVC. */
  readonly replacesAll: boolean;
  /** Whether members get another kind of volume, instead of only a larger one. */
  readonly isMove: boolean;
  /** Whether a member that cannot start is among those that these tasks replace. */
  readonly repairsMember: boolean;
}

/** @throws CommandError if a PVC can be neither expanded nor replaced */
export async function volumeTasks(groups: readonly Group[]): Promise<VolumeTasks> {
  const byGroup = await Promise.all(groups.map(groupVolumeTasks));
  return {
    expand: byGroup.flatMap(({ expand }) => expand),
    replace: byGroup.flatMap(({ replace }) => replace),
    replacesAll: byGroup.every(({ replacesAll }) => replacesAll),
    isMove: byGroup.some(({ isMove }) => isMove),
    repairsMember: byGroup.some(({ repairsMember }) => repairsMember),
  };
}

async function groupVolumeTasks(group: Group): Promise<VolumeTasks> {
  const moving = listMovingMembers(group);
  if (moving.length === 0) return growthTasks(group);
  if (!group.context.force) await checkProvisioner(group);
  const pods = moving.map(({ pod }) => pod).join(', ');
  return {
    expand: [],
    replace: [replaceTask(group.context, `Give ${pods} new volumes.`, moving)],
    replacesAll: moving.length === group.context.release.members,
    isMove: true,
    repairsMember: moving.some(({ isStuck }) => isStuck),
  };
}

async function growthTasks({ context, claims }: Group): Promise<VolumeTasks> {
  const size = parseQuantity(wantedSize(context));
  const tooSmall = claims.filter(
    (claim) => claim.status?.phase === 'Bound' && parseQuantity(requestedSize(claim)) < size,
  );
  const toExpand = await filterAsync(tooSmall, (claim) => canExpand(context, claim));
  const toReplace = tooSmall.filter((claim) => !toExpand.includes(claim));
  if (toReplace.length > 0) await checkReplaceable(context, toReplace[0]);
  return {
    expand: toExpand.length > 0 ? [expandTask(context, toExpand)] : [],
    replace: toReplace.length > 0 ? [enlargeTask(context, toReplace)] : [],
    replacesAll: toReplace.length === context.release.members,
    isMove: false,
    repairsMember: false,
  };
}

const wantedSize = ({ release }: Context) => requestedSize(release.claimTemplate);

function resize(context: Context, { metadata }: Claim, ...flags: string[]): Promise<string> {
  const patch = resizePatch(wantedSize(context));
  return context.kubectl.run(['patch', 'pvc', metadata.name, patch, ...flags]);
}

/** Tries a server-side dry run, which works even if the user cannot read StorageClasses. */
async function canExpand(context: Context, claim: Claim): Promise<boolean> {
  try {
    await resize(context, claim, '--dry-run=server');
    // A PVC that is being deleted must be replaced in any case.
    return !claim.metadata.deletionTimestamp;
  } catch (error) {
    // The message ends with "the storageclass that provisions the pvc must support resize".
    if (error instanceof KubectlError && error.stderr.includes('support resize')) return false;
    throw error;
  }
}

/** Without one, a new PVC gets a volume only if someone has prepared it. */
async function hasProvisioner({ kubectl }: Context, className = ''): Promise<boolean> {
  if (className === '') return false;
  const storageClass = await kubectl
    .get('storageclasses', className)
    .catch(ignoreFailure('forbidden'));
  return storageClass?.provisioner !== 'kubernetes.io/no-provisioner';
}

async function checkProvisioner({ context, claims }: Group): Promise<void> {
  const className =
    context.release.claimTemplate?.spec?.storageClassName ?? claims.at(0)?.spec.storageClassName;
  // Before the first PVC, nothing names the default class.
  if (className === undefined || (await hasProvisioner(context, className))) return;
  throw new NeedsAttentionError(
    `the StorageClass "${className}" provisions no volumes; prepare a PersistentVolume for each ` +
      'member, and then add --force',
  );
}

async function checkReplaceable(context: Context, claim: Claim): Promise<void> {
  const { release } = context;
  const refusal = (obstacle: string) =>
    new NeedsAttentionError(
      `${claim.metadata.name} cannot be expanded, and ${obstacle}; keep the storage size at ` +
        `${requestedSize(claim)}, or copy the data to a second release`,
    );
  if (release.members === 1) throw refusal('has the only copy of the data');
  if (release.descriptor.migratesFrom)
    throw refusal('belongs to a migration, which has no master to copy from');
  if (!(await hasProvisioner(context, claim.spec.storageClassName)))
    throw refusal('has no provisioner that could replace it');
}

function expandTask(context: Context, claims: readonly Claim[]): Task {
  const size = wantedSize(context);
  return {
    text: `Expand ${objectNames(claims)} to ${size}.`,
    title: `Expanding the volumes to ${size}`,
    run: async () => {
      for (const claim of claims) await resize(context, claim);
    },
  };
}

function enlargeTask(context: Context, claims: readonly Claim[]): Task {
  const summary =
    `Replace ${objectNames(claims)} with volumes of ${wantedSize(context)}, because their ` +
    'StorageClass cannot expand them.';
  const volumes = context.release.memberNames.flatMap((pod) => {
    const claim = findByName(claims, claimName(pod));
    return claim ? { pod, claim, isOnEmptyDir: false } : [];
  });
  return replaceTask(context, summary, volumes);
}

function replaceTask(context: Context, summary: string, volumes: readonly MemberVolume[]): Task {
  return {
    text:
      `${summary} One replica at a time loses its old volume and copies the data from the master, ` +
      'and only while all other members are in sync.',
    title: 'Replacing the volumes',
    needs: [EXEC_PERMISSION, 'delete pods', 'delete persistentvolumeclaims'],
    run: (progress) => replaceVolumes(context, volumes, progress),
  };
}
