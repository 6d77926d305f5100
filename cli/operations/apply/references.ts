// The objects that a release refers to but does not define: its namespace, PVCs and Secrets.

import { CommandError } from '../../errors';
import { findPodSpec, KubectlError, mountedClaims, type Resource, secretUses } from '../../kube';
import { filterAsync } from '../../lists';
import { type RenderedRelease, requestedSize } from '../../release';
import type { Context, Task } from './task';

/** If the user may not read the object, this assumes that it exists. */
async function isMissing({ kubectl }: Context, kind: Resource, name: string): Promise<boolean> {
  try {
    return (await kubectl.get(kind, name)) === undefined;
  } catch (error) {
    if (error instanceof KubectlError && error.failure === 'forbidden') return false;
    throw error;
  }
}

async function filterMissing(context: Context, kind: Resource, names: readonly string[]) {
  return filterAsync([...new Set(names)], (name) => isMissing(context, kind, name));
}

/** The task that creates the release's namespace, if that is missing. */
export async function namespaceTasks(context: Context, mayCreate: boolean): Promise<Task[]> {
  const { kubectl, release } = context;
  const name = String(release.namespace);
  if (!(await isMissing(context, 'namespaces', name))) return [];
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
 * Checks the PVCs and Secrets that the release uses but does not define. Without them a backup
 * stays pending, which no rollout would show. Returns the task that creates a PVC for backups.
 *
 * @throws CommandError if anything else is missing
 */
export async function referenceTasks(context: Context): Promise<Task[]> {
  const { release, force } = context;
  const [missingClaims, missingSecrets] = await Promise.all([
    filterMissing(context, 'persistentvolumeclaims', release.objects.flatMap(mountedClaims)),
    filterMissing(context, 'secrets', nonMemberSecrets(release)),
  ]);
  const backupClaims = missingClaims.filter((name) => canCreateClaim(release, name));
  const otherClaims = missingClaims.filter((name) => !canCreateClaim(release, name));

  const refusal = (object: string) =>
    new CommandError(
      `${object} does not exist in the namespace ${release.namespace}; create it first, or use ` +
        '--force',
    );
  if (missingSecrets.length > 0 && !force) throw refusal(`the Secret ${missingSecrets[0]}`);
  if (otherClaims.length > 0 && !force) throw refusal(`the PVC ${otherClaims[0]}`);
  return backupClaims.map((name) => backupClaimTask(context, name));
}

/**
 * The Secrets that no member uses but another pod requires, such as a backup's credentials for its
 * bucket. `secretTasks` checks those of the members.
 */
function nonMemberSecrets({ pod, objects }: RenderedRelease): string[] {
  const memberSecrets = secretUses(pod).map(({ name }) => name);
  return objects
    .flatMap((object) => secretUses(findPodSpec(object)))
    .filter(({ name, optional }) => !optional && !memberSecrets.includes(name))
    .map(({ name }) => name);
}

/**
 * Whether a new, empty PVC would do. It does if only the backup CronJob mounts it, but not if a
 * restore or a module must read from it. The members must also have a PVC template, because the new
 * PVC copies its size and StorageClass.
 */
function canCreateClaim({ claimTemplate, objects }: RenderedRelease, name: string): boolean {
  const workloads = objects.filter((object) => mountedClaims(object).includes(name));
  return claimTemplate !== undefined && workloads.every(({ kind }) => kind === 'CronJob');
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
