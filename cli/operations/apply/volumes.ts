import { CommandError } from '../../errors';
import { type Json, KubectlError, unless } from '../../kube/kubectl';
import { bytes, type Facts, isOfRelease, podNames } from '../diff';
import { awaitWhole, makeMaster } from './members';
import { masterName, watchRollout } from './rollout';
import { type Context, EXEC, type Task } from './task';

/** The requested size of a PVC or claim template. */
export const sizeOf = (claim: Json): string => claim?.spec.resources.requests.storage;

const claimName = ({ claimTemplate }: Facts, pod: string) =>
  `${claimTemplate?.metadata.name}-${pod}`;

/** The members' PVCs, by pod name. */
export function claimsOf(release: Facts, objects: readonly Json[]): Map<string, Json> {
  return new Map(
    podNames(release.name, 0, release.members).flatMap((pod) =>
      objects
        .filter(({ kind }) => kind === 'PersistentVolumeClaim')
        .filter(({ metadata }) => metadata.name === claimName(release, pod))
        .map((claim) => [pod, claim] as const),
    ),
  );
}

/** The PVCs of all members that a release has ever had. */
export const keptClaimsOf = ({ name }: Facts, objects: readonly Json[]): Json[] =>
  objects.filter(
    ({ kind, metadata }) =>
      kind === 'PersistentVolumeClaim' && metadata.name.replace(/-\d+$/, '') === `data-${name}`,
  );

/**
 * The tasks that resize the PVCs: `expand` runs before the apply, and `replace` after the rollout.
 * Both depend only on the PVCs, so a later apply resumes an interrupted one.
 */
export async function volumeTasks(
  context: Context,
  claims: ReadonlyMap<string, Json>,
): Promise<{ expand: Task[]; replace: Task[] }> {
  const { kubectl, release, terminal } = context;
  const size = sizeOf(release.claimTemplate);
  const small = [...claims].filter(
    ([, claim]) => claim.status?.phase === 'Bound' && bytes(sizeOf(claim)) < bytes(size),
  );
  const patch = JSON.stringify({ spec: { resources: { requests: { storage: size } } } });
  const resize = ({ metadata }: Json, ...flags: string[]) =>
    kubectl.run(['patch', 'persistentvolumeclaim', metadata.name, `--patch=${patch}`, ...flags]);
  // A server-side dry run works even if the user cannot read StorageClasses.
  const isExpandable = await Promise.all(
    small.map(([, claim]) =>
      resize(claim, '--dry-run=server').then(
        () => !claim.metadata.deletionTimestamp,
        (error) => {
          if (error instanceof KubectlError && /support resize/.test(error.stderr)) return false;
          throw error;
        },
      ),
    ),
  );
  const expandable = small.filter((_, index) => isExpandable[index]).map(([, claim]) => claim);
  const fixed = small.filter((_, index) => !isExpandable[index]);
  if (fixed.length > 0) await checkReplaceable(context, fixed[0][1]);

  const names = (list: Json[]) => list.map(({ metadata }) => metadata.name).join(', ');
  const expand: Task = {
    text: `Expand ${names(expandable)} to ${size}.`,
    run: () =>
      terminal.step(`Expanding the volumes to ${size}`, async () => {
        for (const claim of expandable) await resize(claim);
      }),
  };
  const replace: Task = {
    text: `Replace ${names(fixed.map(([, claim]) => claim))} with volumes of ${size}, because their StorageClass cannot expand them. One replica at a time loses its PVC and copies the data from the master, and only while all other members are in sync.`,
    needs: [EXEC, 'delete pods', 'delete persistentvolumeclaims'],
    run: () => replaceVolumes(context, new Map(fixed)),
  };
  return {
    expand: expandable.length > 0 ? [expand] : [],
    replace: fixed.length > 0 ? [replace] : [],
  };
}

async function checkReplaceable({ kubectl, release }: Context, claim: Json): Promise<void> {
  const name = claim.spec.storageClassName;
  const storageClass =
    name && (await kubectl.get('storageclasses', name).catch(unless('forbidden')));
  const obstacle =
    release.members === 1
      ? 'has the only copy of the data'
      : release.follows
        ? `belongs to a ${release.follows}, which has no master to copy from`
        : !name || storageClass?.provisioner === 'kubernetes.io/no-provisioner'
          ? 'has no provisioner that could replace it'
          : undefined;
  if (obstacle)
    throw new CommandError(
      `${claim.metadata.name} cannot be expanded, and ${obstacle}; keep the storage size at ${sizeOf(claim)}, or copy the data to a second release`,
      2,
    );
}

async function replaceVolumes(context: Context, claims: Map<string, Json>): Promise<void> {
  const { kubectl, release, terminal, seconds } = context;
  const members = podNames(release.name, 0, release.members);
  // A PVC that an interrupted run deleted disappears with its pod, so it must go next.
  const isDoomed = (pod: string) => Number(Boolean(claims.get(pod).metadata.deletionTimestamp));
  const left = [...claims.keys()].reverse().sort((one, other) => isDoomed(other) - isDoomed(one));
  while (left.length > 0) {
    const title = `Replacing volume ${claims.size - left.length + 1} of ${claims.size}`;
    await terminal.step(title, async (progress) => {
      const master = masterName(await awaitWhole(context));
      const pod = left.find((each) => isDoomed(each) || each !== master) ?? left[0];
      if (pod === master) {
        const next = members.find((each) => each !== master) as string;
        progress(`making ${next} the master`);
        await makeMaster(context, next);
      }
      const { name, uid } = claims.get(pod).metadata;
      // The rollout may have finished what an interrupted run started.
      if ((await kubectl.get('persistentvolumeclaims', name))?.metadata.uid === uid) {
        progress(`deleting ${name}`);
        await kubectl.delete([`persistentvolumeclaim/${name}`], '--wait=false');
        await kubectl.delete([`pod/${pod}`]);
      }
      await watchRollout(kubectl, release.name, seconds, progress);
      left.splice(left.indexOf(pod), 1);
    });
  }
}

/**
 * An install on the PVCs that an uninstall has kept. Nothing records the settings that wrote them.
 *
 * @throws CommandError if the install would overwrite their data, or start from only some copies
 */
export function reuseTasks({ release }: Context, objects: readonly Json[]): Task[] {
  const kept = keptClaimsOf(release, objects).map(({ metadata }): string => metadata.name);
  if (kept.length === 0) return [];
  const used = [...claimsOf(release, objects).values()].map(({ metadata }) => metadata.name);
  const unused = kept.filter((name) => !used.includes(name)).sort();
  const danger = release.follows
    ? `a ${release.follows} would overwrite their data; install with the earlier settings, or run uninstall --delete-data first`
    : unused.length > 0 &&
      `this file does not use all of them, so it could lose the newest data; install with the earlier settings, or, if ${unused.join(' and ')} held no master when the release stopped, delete only those`;
  const names = kept.sort().join(', ');
  if (danger) throw new CommandError(`an earlier install left ${names}, and ${danger}`, 2);
  const text = `The release starts with the data on ${names}. Check that the engine, memory and persistence settings match those that wrote it.`;
  return [{ text, isPrerequisite: true }];
}

/** A StatefulSet finds its PVCs by name, so it also adopts those that a chart has left behind. */
export async function foreignClaimTasks({ kubectl, release }: Context): Promise<Task[]> {
  const all = await kubectl.list('persistentvolumeclaims');
  const names = [...claimsOf(release, all).values()]
    .filter((claim) => !isOfRelease(claim))
    .map(({ metadata }) => metadata.name);
  if (names.length === 0) return [];
  const text = `Check that you do not need the data on ${names.join(', ')}. The release did not create them, but it will use them and may overwrite them. To keep them, choose another name.`;
  return [{ text, isPrerequisite: true }];
}
