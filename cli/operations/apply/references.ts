// The objects that a release refers to but does not define, such as its namespace and PVCs.

import { type Changes, listChangedWorkloads, listGeneratedKeys } from '../../changes';
import { guide } from '../../command-lines';
import { CommandError, NeedsAttentionError } from '../../errors';
import { filterKind, type KubeObject, mountedClaims } from '../../kube';
import {
  describeMissingObject,
  findMissingForChange,
  isNeededByMembers,
  type MissingObject,
  type RenderedRelease,
  requestedSize,
} from '../../release';
import { hasNamespace, listSyncedSecrets } from './own-objects';
import type { Context, Task } from './task';

/** The task that creates the release's namespace, if that is missing. */
export async function namespaceTasks(context: Context, mayCreate: boolean): Promise<Task[]> {
  const { kubectl, release } = context;
  const name = String(release.namespace);
  if (await hasNamespace(kubectl, name)) return [];
  if (!mayCreate) {
    const cluster = (await kubectl.target()).context;
    throw new CommandError(
      `${cluster} has no namespace ${name}; add --create-namespace to create it`,
    );
  }
  const run = () => kubectl.run(['create', 'namespace', name]);
  return [{ text: `Create the namespace ${name}.`, title: 'Creating the namespace', run }];
}

/**
 * Checks that the pods which this change starts have all that they need, before any pod is stopped.
 * Returns the task that creates a PVC for backups.
 *
 * @param ownObjects the user's objects that this apply creates first
 * @throws CommandError if anything else is missing
 */
export async function referenceTasks(
  context: Context,
  changes: Changes,
  ownObjects: readonly KubeObject[],
): Promise<Task[]> {
  const { kubectl, release } = context;
  const provided = {
    objects: [...release.objects, ...ownObjects],
    secretKeys: listGeneratedKeys(release),
  };
  const [missing, missingForBackups] = await Promise.all([
    findMissingForChange(kubectl, listChangedWorkloads(changes, release), provided),
    // Even if the CronJob is unchanged, so that a deleted PVC comes back.
    findMissingForChange(kubectl, filterKind(release.objects, 'CronJob'), provided),
  ]);
  const synced = listSyncedSecrets(ownObjects);
  const obstacles = missing
    .filter(({ kind, name }) => kind !== 'Secret' || !synced.includes(name))
    .filter((object) => !canCreateClaim(release, object));
  checkNoObstacles(context, obstacles);
  const backupClaims = missingForBackups.filter((object) => canCreateClaim(release, object));
  return backupClaims.map(({ name }) => backupClaimTask(context, name));
}

function checkNoObstacles({ release, force }: Context, obstacles: readonly MissingObject[]): void {
  if (obstacles.length === 0) return;
  // A change of auth or TLS stops all members at once, and none would return without the object.
  const canForce = !obstacles.some(isNeededByMembers);
  if (force && canForce) return;
  const fix = canForce
    ? 'Correct the name, create the object first, or use --force.'
    : 'Correct the name, or create the object first.';
  throw new NeedsAttentionError(
    `nothing was changed for ${release.name} in the namespace ${release.namespace}, because ` +
      `${obstacles.map(describeMissingObject).join('; ')}.\n` +
      `${fix} Help: ${guide('troubleshooting/an-object-is-missing')}`,
  );
}

/**
 * Whether a new, empty PVC would do. It does if only the backup CronJob mounts it, but not if a
 * restore or a module must read from it. The members must also have a PVC template, because the new
 * PVC copies its size and StorageClass.
 */
function canCreateClaim({ claimTemplate, objects }: RenderedRelease, missing: MissingObject) {
  if (missing.kind !== 'PersistentVolumeClaim' || claimTemplate === undefined) return false;
  const workloads = objects.filter((object) => mountedClaims(object).includes(missing.name));
  return workloads.every(({ kind }) => kind === 'CronJob');
}

/** The PVC is as large as a member's volume, which has room for several RDB files. */
function backupClaimTask({ kubectl, release: { claimTemplate } }: Context, name: string): Task {
  const spec = { ...claimTemplate?.spec, accessModes: ['ReadWriteOnce'] };
  // It has no release label, so that it outlives the release.
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name }, spec };
  const size = requestedSize(claimTemplate);
  return {
    text: `Create the PVC ${name} for the backups: ${size}, like a member's volume.`,
    title: `Creating the PVC ${name}`,
    needs: ['create persistentvolumeclaims'],
    run: () => kubectl.run(['create', '--filename=-'], { input: JSON.stringify(claim) }),
  };
}
