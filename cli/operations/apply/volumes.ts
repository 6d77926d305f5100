import { ownLine } from '../../command';
import { CommandError } from '../../errors';
import {
  bytes,
  type Claim,
  isOfRelease,
  KubectlError,
  type KubeObject,
  objectNames,
  unless,
} from '../../kube';
import { claimName, compareWithKeptData, hasHistory, requestedSize } from '../../release';
import type { Progress } from '../../terminal';
import { EXEC } from '../../topology';
import { resizePatch } from '../diff';
import { findMaster, makeMaster, waitUntilHealthy } from './members';
import { watchRollout } from './rollout';
import { type Context, prerequisite, type Task } from './task';

/**
 * The tasks that resize the PVCs: `expand` runs before the apply, and `replace` after the rollout.
 * Both depend only on the PVCs, so a later apply resumes an interrupted one.
 */
export async function volumeTasks(context: Context, claims: readonly Claim[]) {
  const { kubectl, release } = context;
  const size = requestedSize(release.claimTemplate);
  const small = claims.filter(
    (claim) => claim.status?.phase === 'Bound' && bytes(requestedSize(claim)) < bytes(size),
  );
  const resize = ({ metadata }: Claim, ...flags: string[]) =>
    kubectl.run(['patch', 'pvc', metadata.name, resizePatch(size), ...flags]);
  // A server-side dry run works even if the user cannot read StorageClasses.
  const isExpandable = await Promise.all(
    small.map((claim) =>
      resize(claim, '--dry-run=server').then(
        () => !claim.metadata.deletionTimestamp,
        (error) => {
          if (error instanceof KubectlError && /support resize/.test(error.stderr)) return false;
          throw error;
        },
      ),
    ),
  );
  const expandable = small.filter((_, index) => isExpandable[index]);
  const fixed = small.filter((_, index) => !isExpandable[index]);
  if (fixed.length > 0) await checkReplaceable(context, fixed[0]);

  const expand: Task = {
    text: `Expand ${objectNames(expandable)} to ${size}.`,
    title: `Expanding the volumes to ${size}`,
    run: async () => {
      for (const claim of expandable) await resize(claim);
    },
  };
  const replace: Task = {
    text:
      `Replace ${objectNames(fixed)} with volumes of ${size}, because their StorageClass cannot ` +
      'expand them. One replica at a time loses its PVC and copies the data from the master, and ' +
      'only while all other members are in sync.',
    title: 'Replacing the volumes',
    needs: [EXEC, 'delete pods', 'delete persistentvolumeclaims'],
    run: (progress) => replaceVolumes(context, fixed, progress),
  };
  return {
    expand: expandable.length > 0 ? [expand] : [],
    replace: fixed.length > 0 ? [replace] : [],
    replacesAll: fixed.length === release.members,
  };
}

async function checkReplaceable({ kubectl, release }: Context, claim: Claim): Promise<void> {
  const { source } = release.descriptor;
  const name = claim.spec.storageClassName;
  const storageClass = name
    ? await kubectl.get('storageclasses', name).catch(unless('forbidden'))
    : undefined;
  const obstacle = [
    release.members === 1 && 'has the only copy of the data',
    source && `belongs to a ${source}, which has no master to copy from`,
    (!name || storageClass?.provisioner === 'kubernetes.io/no-provisioner') &&
      'has no provisioner that could replace it',
  ].find(Boolean);
  if (obstacle)
    throw new CommandError(
      `${claim.metadata.name} cannot be expanded, and ${obstacle}; keep the storage size at ` +
        `${requestedSize(claim)}, or copy the data to a second release`,
      2,
    );
}

async function replaceVolumes(context: Context, claims: readonly Claim[], progress: Progress) {
  const { kubectl, release } = context;
  let left = release.memberNames.reverse().flatMap((pod) => {
    const claim = claims.find(({ metadata }) => metadata.name === claimName(pod));
    return claim ? [{ ...claim.metadata, pod }] : [];
  });
  while (left.length > 0) {
    const master = findMaster(context, await waitUntilHealthy(context));
    // A PVC that an interrupted run deleted disappears with its pod, so it must go next.
    const { pod, name, uid } =
      left.find((each) => each.deletionTimestamp) ??
      left.find((each) => each.pod !== master) ??
      left[0];
    const replace = async () => {
      progress(`deleting ${name}`);
      await kubectl.delete([`persistentvolumeclaim/${name}`], '--wait=false');
      await kubectl.delete([`pod/${pod}`]);
    };
    const [next] = release.memberNames.filter((each) => each !== master);
    // The rollout may have finished what an interrupted run started.
    const isOld = (await kubectl.get('persistentvolumeclaims', name))?.metadata.uid === uid;
    // The master keeps its volume until it has handed over. Its pod is then still stopping, unless
    // this machine is slow, in which case the new pod is replaced too.
    if (isOld) await (pod === master ? makeMaster(context, next, replace) : replace());
    await watchRollout(context, (text) => progress(`${name}: ${text}`), pod);
    left = left.filter((each) => each.pod !== pod);
  }
}

/**
 * An install on kept PVCs. Only `uninstall` records the settings that wrote them.
 *
 * @throws CommandError if the install would overwrite their data, start from only some copies,
 * or might not load them
 */
export async function reuseTasks(
  context: Context,
  objects: readonly KubeObject[],
): Promise<Task[]> {
  const { kubectl, release, force } = context;
  const { groups } = release;
  const { source } = release.descriptor;
  const kept = release.filterAllClaims(objects);
  if (kept.length === 0) return [];
  const names = objectNames(kept);
  const unused = objectNames(kept.filter((claim) => !groups.some((each) => each.usesClaim(claim))));
  const danger = source
    ? `a ${source} would overwrite their data; install with the earlier settings, or run ` +
      'uninstall --delete-data first'
    : unused &&
      'this file does not use all of them, so it could lose the newest data; install with the ' +
        `earlier settings, or, if ${unused} held no master when the release stopped, delete only ` +
        'those';
  if (danger) throw new CommandError(`an earlier install left ${names}, and ${danger}`, 2);
  const mismatches = kept.map((claim) => compareWithKeptData(release, claim));
  const settings = [...new Set(mismatches.flatMap((each) => each ?? []))].join('; ');
  if (settings && !force) {
    const history = ownLine(release.namespace, 'history', release.name);
    const hint = (await hasHistory(kubectl, release.name))
      ? `. \`${history}\` has the earlier files`
      : '';
    throw new CommandError(
      `the data on ${names} was written with other settings (${settings}). Install with those, ` +
        `and change them afterward${hint}`,
      2,
    );
  }
  if (!mismatches.includes(undefined)) return [];
  return [
    prerequisite(
      `Nothing records the settings that wrote ${names}. ` +
        'Check that this file has the same engine, persistence and memory as the earlier one.',
    ),
  ];
}

/** A StatefulSet finds its PVCs by name, so it also adopts those that a chart has left behind. */
export async function foreignClaimTasks({ kubectl, release }: Context): Promise<Task[]> {
  const all = await kubectl.list('persistentvolumeclaims');
  const used = release.groups.flatMap((group) => all.filter((claim) => group.usesClaim(claim)));
  const names = objectNames(used.filter((claim) => !isOfRelease(claim)));
  if (names === '') return [];
  return [
    prerequisite(
      `Check that you do not need the data on ${names}. The release did not create them, but ` +
        'it will use them and may overwrite them. To keep them, choose another name.',
    ),
  ];
}
