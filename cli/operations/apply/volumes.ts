// Enlarges the members' PVCs. If their StorageClass cannot expand them, they are replaced.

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
import type { Progress } from '../../terminal';
import { EXEC_PERMISSION } from '../../topology';
import { findMaster, makeMaster, waitUntilHealthy } from './members';
import type { Group } from './observation';
import { watchRollout } from './rollout';
import type { Context, Task } from './task';

/** These tasks depend only on the PVCs, so a later apply resumes an interrupted one. */
export interface VolumeTasks {
  /** These run before the apply. */
  readonly expand: readonly Task[];
  /** These need the new PVC template, and so run after the apply. */
  readonly replace: readonly Task[];
  /** Whether every member gets a new PVC. */
  readonly replacesAll: boolean;
}

/** @throws CommandError if a PVC can be neither expanded nor replaced */
export async function volumeTasks(groups: readonly Group[]): Promise<VolumeTasks> {
  const byGroup = await Promise.all(groups.map(groupVolumeTasks));
  return {
    expand: byGroup.flatMap(({ expand }) => expand),
    replace: byGroup.flatMap(({ replace }) => replace),
    replacesAll: byGroup.every(({ replacesAll }) => replacesAll),
  };
}

async function groupVolumeTasks({ context, claims }: Group): Promise<VolumeTasks> {
  const size = parseQuantity(wantedSize(context));
  const tooSmall = claims.filter(
    (claim) => claim.status?.phase === 'Bound' && parseQuantity(requestedSize(claim)) < size,
  );
  const toExpand = await filterAsync(tooSmall, (claim) => canExpand(context, claim));
  const toReplace = tooSmall.filter((claim) => !toExpand.includes(claim));
  if (toReplace.length > 0) await checkReplaceable(context, toReplace[0]);
  return {
    expand: toExpand.length > 0 ? [expandTask(context, toExpand)] : [],
    replace: toReplace.length > 0 ? [replaceTask(context, toReplace)] : [],
    replacesAll: toReplace.length === context.release.members,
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

async function checkReplaceable({ kubectl, release }: Context, claim: Claim): Promise<void> {
  const className = claim.spec.storageClassName;
  const storageClass = className
    ? await kubectl.get('storageclasses', className).catch(ignoreFailure('forbidden'))
    : undefined;
  const refusal = (obstacle: string) =>
    new NeedsAttentionError(
      `${claim.metadata.name} cannot be expanded, and ${obstacle}; keep the storage size at ` +
        `${requestedSize(claim)}, or copy the data to a second release`,
    );
  if (release.members === 1) throw refusal('has the only copy of the data');
  if (release.descriptor.migratesFrom)
    throw refusal('belongs to a migration, which has no master to copy from');
  if (!className || storageClass?.provisioner === 'kubernetes.io/no-provisioner')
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

function replaceTask(context: Context, claims: readonly Claim[]): Task {
  const size = wantedSize(context);
  return {
    text:
      `Replace ${objectNames(claims)} with volumes of ${size}, because their StorageClass cannot ` +
      'expand them. One replica at a time loses its PVC and copies the data from the master, and ' +
      'only while all other members are in sync.',
    title: 'Replacing the volumes',
    needs: [EXEC_PERMISSION, 'delete pods', 'delete persistentvolumeclaims'],
    run: (progress) => replaceVolumes(context, claims, progress),
  };
}

interface MemberVolume {
  readonly pod: string;
  readonly claim: Claim;
}

async function replaceVolumes(
  context: Context,
  claims: readonly Claim[],
  progress: Progress,
): Promise<void> {
  // The last member comes first, as in a rolling update.
  let remaining: MemberVolume[] = [];
  for (const pod of context.release.memberNames.reverse()) {
    const claim = findByName(claims, claimName(pod));
    if (claim) remaining.push({ pod, claim });
  }
  while (remaining.length > 0) {
    const master = findMaster(context, await waitUntilHealthy(context));
    const next = chooseNextVolume(remaining, master);
    await replaceVolume(context, next, master, progress);
    remaining = remaining.filter((volume) => volume !== next);
  }
}

function chooseNextVolume(volumes: readonly MemberVolume[], master?: string): MemberVolume {
  // A PVC that an interrupted run deleted disappears with its pod, so it must go next.
  const terminating = volumes.find(({ claim }) => claim.metadata.deletionTimestamp);
  // The master comes last, so that it hands over only once.
  const replicaVolume = volumes.find(({ pod }) => pod !== master);
  return terminating ?? replicaVolume ?? volumes[0];
}

async function replaceVolume(
  context: Context,
  { pod, claim }: MemberVolume,
  master: string | undefined,
  progress: Progress,
): Promise<void> {
  const { kubectl, release } = context;
  const { name, uid } = claim.metadata;
  const deleteClaimAndPod = async () => {
    progress(`deleting ${name}`);
    await kubectl.delete([`persistentvolumeclaim/${name}`], '--wait=false');
    await kubectl.delete([`pod/${pod}`]);
  };
  // If an interrupted run has deleted the PVC, Kubernetes may have replaced it by now.
  const stillExists = (await kubectl.get('persistentvolumeclaims', name))?.metadata.uid === uid;
  if (stillExists && pod === master) {
    // The master must keep its volume until another member is the master. The switchover may itself
    // delete the pod, which then comes back with the old PVC. So the pod is deleted in any case.
    const [successor] = release.memberNames.filter((member) => member !== master);
    await makeMaster(context, {
      to: successor,
      // Replacing the volumes must not stop halfway.
      acceptsLongPause: true,
      afterHandover: deleteClaimAndPod,
    });
  } else if (stillExists) {
    await deleteClaimAndPod();
  }
  await watchRollout(context, (text) => progress(`${name}: ${text}`), pod);
}
