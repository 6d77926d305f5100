// Replaces the volumes of one member after another. Each copies the data from the master.

import { CommandError } from '../../errors';
import { findByName, isReady } from '../../kube';
import { claimName, readWarning, releaseSelector } from '../../release';
import type { Progress } from '../../terminal';
import type { MemberVolume } from '../../topology';
import { waitFor } from '../../wait';
import type { Context } from './context';
import { findMaster, makeMaster, readCurrentStatus, waitUntilHealthy } from './members';
import { watchRollout } from './rollout';

const CLAIM_SECONDS = 60;

/** @param volumes in the order of the members */
export async function replaceVolumes(
  context: Context,
  volumes: readonly MemberVolume[],
  progress: Progress,
): Promise<void> {
  const stuck = volumes.filter(({ isStuck }) => isStuck);
  for (const volume of stuck) await deleteStuckVolume(context, volume, progress);
  for (const { pod } of stuck) await watchRollout(context, progress, pod);
  let remaining = volumes.filter(({ isStuck }) => !isStuck);
  while (remaining.length > 0) {
    const missing = await listMissingPods(context);
    const next = await replaceNextVolume(context, remaining, missing, progress);
    remaining = remaining.filter((volume) => volume !== next);
  }
}

/** Empty unless a majority of the members is ready, and no other pod exists. */
async function listMissingPods({ kubectl, release }: Context): Promise<string[]> {
  const pods = release.filterPods(await kubectl.list('pods', releaseSelector(release.name)));
  if (!pods.every(isReady) || pods.length <= release.members / 2) return [];
  return release.memberNames.filter((name) => !findByName(pods, name));
}

async function replaceNextVolume(
  context: Context,
  volumes: readonly MemberVolume[],
  missing: readonly string[],
  progress: Progress,
): Promise<MemberVolume> {
  const { memberNames } = context.release;
  const blocker = volumes.find(({ isOnEmptyDir }) => isOnEmptyDir);
  if (blocker) await waitForClaim(context, blocker.pod);
  const isBlocked = (pod: string) =>
    blocker !== undefined && memberNames.indexOf(pod) > memberNames.indexOf(blocker.pod);
  // Such a pod returns only after this step. If the blocker is the master, it hands over as it stops.
  if (blocker && missing.length > 0 && missing.every(isBlocked)) {
    await deleteVolume(context, blocker, progress);
    await watchRollout(context, progress, blocker.pod);
    return blocker;
  }
  for (const pod of missing) await watchRollout(context, progress, pod);
  const master = findMaster(context, await waitUntilHealthy(context));
  const next = chooseNextVolume(volumes, master);
  await replaceVolume(context, next, master, progress);
  return next;
}

/** The controller creates the PVC while the old pod still runs, unless a quota forbids that. */
async function waitForClaim({ kubectl, release }: Context, pod: string): Promise<void> {
  const name = claimName(pod);
  if (await waitFor(CLAIM_SECONDS, () => kubectl.get('persistentvolumeclaims', name))) return;
  const set = await kubectl.get('statefulsets.apps', release.group);
  const warning = set && (await readWarning(kubectl, set.metadata.uid));
  throw new CommandError(
    `${pod} keeps its emptyDir, because ${name} was not created: ${warning ?? 'see the events of its StatefulSet'}`,
  );
}

/** The member may have started since the plan was made. */
async function deleteStuckVolume(
  context: Context,
  volume: MemberVolume,
  progress: Progress,
): Promise<void> {
  const claim = await context.kubectl.get('persistentvolumeclaims', claimName(volume.pod));
  if (claim?.status?.phase === 'Bound') {
    const master = findMaster(context, await readCurrentStatus(context));
    if (master === undefined || master === volume.pod)
      throw new CommandError(`no other member is the master, so ${volume.pod} keeps its volume`);
  }
  await deleteVolume(context, volume, progress);
}

function chooseNextVolume(volumes: readonly MemberVolume[], master?: string): MemberVolume {
  // The controller fails at the first pod that lacks the PVC of the template, and may then create no
  // later one (Kubernetes 1.37, processReplica in pkg/controller/statefulset/stateful_set_control.go).
  const firstOnEmptyDir = volumes.find(({ isOnEmptyDir }) => isOnEmptyDir);
  // A PVC that an interrupted run deleted disappears with its pod, so it must go next.
  const terminating = volumes.find(({ claim }) => claim?.metadata.deletionTimestamp);
  // The master comes last, so that it hands over only once.
  const lastReplica = volumes.filter(({ pod }) => pod !== master).at(-1);
  return firstOnEmptyDir ?? terminating ?? lastReplica ?? volumes[0];
}

async function replaceVolume(
  context: Context,
  volume: MemberVolume,
  master: string | undefined,
  progress: Progress,
): Promise<void> {
  const { pod } = volume;
  if (pod === master) {
    // The master must keep its volume until another member is the master. The switchover may itself
    // delete the pod, which then comes back with the old PVC. So the pod is deleted in any case.
    const [successor] = context.release.memberNames.filter((member) => member !== master);
    await makeMaster(context, {
      to: successor,
      // Replacing the volumes must not stop halfway.
      acceptsLongPause: true,
      afterHandover: () => deleteVolume(context, volume, progress),
    });
  } else {
    await deleteVolume(context, volume, progress);
  }
  await watchRollout(context, (text) => progress(`${pod}: ${text}`), pod);
}

async function deleteVolume(
  { kubectl }: Context,
  { pod, claim, isOnEmptyDir }: MemberVolume,
  progress: Progress,
): Promise<void> {
  progress(`deleting the volume of ${pod}`);
  const { name = '', uid } = claim?.metadata ?? {};
  // If an interrupted run has deleted the PVC, Kubernetes may have replaced it by now.
  const stillExists =
    claim && (await kubectl.get('persistentvolumeclaims', name))?.metadata.uid === uid;
  if (stillExists) await kubectl.delete([`persistentvolumeclaim/${name}`], '--wait=false');
  if (stillExists || isOnEmptyDir) await kubectl.delete([`pod/${pod}`]);
}
