// The objects that a release refers to but does not define, such as its namespace and PVCs.

import {
  type Changes,
  listChangedWorkloads,
  listGeneratedKeys,
  namespaceStep,
  type Step,
} from '../../changes';
import { guide } from '../../command-lines';
import { CommandError, NeedsAttentionError } from '../../errors';
import type { KubeObject } from '../../kube';
import { describeMissingObject, findMissingForChange, isNeededByMembers } from '../../release';
import type { Context } from './context';
import { listSyncedSecrets } from './own-objects';

/** The step that creates the release's namespace, if that is missing. */
export async function namespaceSteps(context: Context, mayCreate: boolean): Promise<Step[]> {
  const { kubectl, release } = context;
  const name = String(release.namespace);
  if (!(await kubectl.isMissing('namespaces', name))) return [];
  if (mayCreate) return [namespaceStep(name)];
  const cluster = (await kubectl.target()).context;
  throw new CommandError(
    `${cluster} has no namespace ${name}; add --create-namespace to create it`,
  );
}

/**
 * Checks that the pods which this change starts have all that they need, before any pod is stopped.
 *
 * @param created the objects that this apply creates first
 * @throws CommandError if anything else is missing
 */
export async function checkReferences(
  { kubectl, release, force }: Context,
  changes: Changes,
  created: readonly KubeObject[],
): Promise<void> {
  const missing = await findMissingForChange(kubectl, listChangedWorkloads(changes, release), {
    objects: [...release.objects, ...created],
    secretKeys: listGeneratedKeys(release),
  });
  const synced = listSyncedSecrets(created);
  const obstacles = missing.filter(({ kind, name }) => kind !== 'Secret' || !synced.includes(name));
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
