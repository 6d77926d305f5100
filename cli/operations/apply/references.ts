import { CommandError } from '../../errors';
import { type Json, unless } from '../../kube/kubectl';
import { findPodSpec, secretUses } from '../../kube/secrets';
import type { Manifest } from '../diff';
import type { Context, Task } from './task';

const claimsIn = (object: Manifest): string[] =>
  (findPodSpec(object)?.volumes ?? []).flatMap(
    ({ persistentVolumeClaim }: Json) => persistentVolumeClaim?.claimName ?? [],
  );

/**
 * Checks the PVCs and Secrets that the release uses but does not define. Without them a backup
 * stays pending, which no rollout would show. Returns the task that creates a PVC for backups.
 *
 * @throws CommandError if anything else is missing
 */
export async function referenceTasks(context: Context): Promise<Task[]> {
  const { kubectl, release, terminal, force } = context;
  const missing = async (kind: 'secrets' | 'persistentvolumeclaims', names: readonly string[]) => {
    const isMissing = (name: string) =>
      kubectl.get(kind, name).then((found) => found === undefined, unless('forbidden'));
    const unique = [...new Set(names)];
    const answers = await Promise.all(unique.map(isMissing));
    return unique.filter((_, index) => answers[index]);
  };
  // The members' Secrets have their own tasks, and cert-manager creates the certificate.
  const known = secretUses(findPodSpec(release.statefulSet)).map(({ name }) => name);
  const [claims, [secret]] = await Promise.all([
    missing('persistentvolumeclaims', release.objects.flatMap(claimsIn)),
    missing(
      'secrets',
      release.objects
        .flatMap((each) => secretUses(findPodSpec(each)))
        .filter(({ name, optional }) => !optional && !known.includes(name))
        .map(({ name }) => name),
    ),
  ]);

  // An empty PVC suits new backups, but not a restore or a module. A member's volume has room for
  // several RDB files.
  const spec = release.claimTemplate?.spec;
  const isForBackups = (name: string) =>
    spec &&
    release.objects.every((each) => each.kind === 'CronJob' || !claimsIn(each).includes(name));
  const claim = claims.find((name) => !isForBackups(name));
  const lack = secret ? `the Secret ${secret}` : claim && `the PVC ${claim}`;
  if (lack && !force)
    throw new CommandError(
      `${lack} does not exist in the namespace ${release.namespace}; create it first, or use --force`,
    );

  return claims.filter(isForBackups).map((name) => {
    // It has no release label, so that it outlives the release.
    const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name } };
    const input = JSON.stringify({ ...claim, spec: { ...spec, accessModes: ['ReadWriteOnce'] } });
    return {
      text: `Create the PVC ${name} for the backups: ${spec.resources.requests.storage}, like a member's volume.`,
      needs: ['create persistentvolumeclaims'],
      run: () =>
        terminal.step(`Creating the PVC ${name}`, () =>
          kubectl.run(['create', '--filename=-'], { input }),
        ),
    };
  });
}
