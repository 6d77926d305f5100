import { CommandError } from '../../errors';
import { findPodSpec, type KubeObject, type Resource, secretUses, unless } from '../../kube';
import { requestedSize } from '../../release';
import type { Context, Task } from './task';

const mountedClaims = (object: KubeObject) =>
  findPodSpec(object)?.volumes?.flatMap((each) => each.persistentVolumeClaim?.claimName ?? []) ??
  [];

/** The names that no object has, as far as the user may check. */
async function filterMissing({ kubectl }: Context, kind: Resource, names: readonly string[]) {
  const missing = [...new Set(names)].map((name) =>
    kubectl.get(kind, name).then((found) => (found ? undefined : name), unless('forbidden')),
  );
  return (await Promise.all(missing)).filter((name) => name !== undefined);
}

/** The task that creates the release's namespace, if that is missing. */
export async function namespaceTasks(context: Context, mayCreate: boolean): Promise<Task[]> {
  const { kubectl, release } = context;
  const [name] = await filterMissing(context, 'namespaces', [String(release.namespace)]);
  if (name === undefined) return [];
  if (!mayCreate)
    throw new CommandError(
      `${(await kubectl.target()).context} has no namespace ${name}; add --create-namespace to ` +
        'create it',
    );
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
  const { kubectl, release, force } = context;
  // The members' Secrets have their own tasks, and cert-manager creates the certificate.
  const known = secretUses(release.pod).map(({ name }) => name);
  const secrets = release.objects
    .flatMap((each) => secretUses(findPodSpec(each)))
    .filter(({ name, optional }) => !optional && !known.includes(name))
    .map(({ name }) => name);
  const [claims, [secret]] = await Promise.all([
    filterMissing(context, 'persistentvolumeclaims', release.objects.flatMap(mountedClaims)),
    filterMissing(context, 'secrets', secrets),
  ]);

  // An empty PVC suits new backups, but not a restore or a module. A member's volume has room for
  // several RDB files.
  const template = release.claimTemplate;
  const isForBackups = (name: string) =>
    template &&
    release.objects.every((each) => each.kind === 'CronJob' || !mountedClaims(each).includes(name));
  const claim = claims.find((name) => !isForBackups(name));
  const lack = secret ? `the Secret ${secret}` : claim && `the PVC ${claim}`;
  if (lack && !force)
    throw new CommandError(
      `${lack} does not exist in the namespace ${release.namespace}; create it first, or use ` +
        '--force',
    );

  return claims.filter(isForBackups).map((name) => {
    const spec = { ...template?.spec, accessModes: ['ReadWriteOnce'] };
    // It has no release label, so that it outlives the release.
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name }, spec };
    return {
      text:
        `Create the PVC ${name} for the backups: ${requestedSize(template)}, like a member's ` +
        'volume.',
      title: `Creating the PVC ${name}`,
      needs: ['create persistentvolumeclaims'],
      run: () => kubectl.run(['create', '--filename=-'], { input: JSON.stringify(claim) }),
    };
  });
}
