import { RELEASE_LABEL } from '../../lib/internal';
import type { Kubectl } from './kubectl';
import { isOfRelease, lastApplied, pairObjects } from './manifest';
import type { KubeObject } from './objects';

const APPLY = ['apply'];

/** The flags of an apply that takes fields from their other managers. */
export const SERVER_SIDE = ['--server-side', '--force-conflicts'];

/** The fields that a manager owns. */
type Fields = { readonly [field: string]: Fields | undefined };

/**
 * The kubectl command that also removes the fields that an object's manifest no longer has. A
 * client-side apply removes only those that an earlier client-side apply has recorded.
 */
function commandFor(live: KubeObject | undefined): string[] {
  if (live === undefined || !isOfRelease(live) || live.kind === 'Job') return APPLY;
  const installer = live.metadata.managedFields?.find(
    ({ operation, fieldsV1 }) =>
      operation === 'Apply' &&
      (fieldsV1 as Fields | undefined)?.['f:metadata']?.['f:labels']?.[`f:${RELEASE_LABEL}`],
  )?.manager;
  // For the manager `kubectl`, the API server keeps an existing record up to date.
  if (lastApplied(live) && (installer ?? 'kubectl') === 'kubectl') return APPLY;
  return installer ? ['apply', ...SERVER_SIDE, `--field-manager=${installer}`] : ['replace'];
}

/**
 * Writes manifests over the live objects, whichever tool has created those, and returns them as
 * the API server stored them.
 *
 * @param live the objects on the cluster, with their managed fields
 * @param replaced the live objects that keep none of their fields
 */
export async function write(
  kubectl: Kubectl,
  live: readonly KubeObject[],
  manifests: readonly KubeObject[],
  { isDryRun = false, replaced = [] as readonly KubeObject[] } = {},
): Promise<KubeObject[]> {
  // New objects go first, because a changed pod template may need them.
  const groups = new Map<string, { command: string[]; items: KubeObject[] }>([
    [APPLY.join(), { command: APPLY, items: [] }],
  ]);
  for (const each of manifests) {
    // `pairObjects` alone would also match the ConfigMap of an earlier revision.
    const namesakes = live.filter(({ metadata }) => metadata.name === each.metadata.name);
    const old = pairObjects(namesakes, [each])[0]?.before;
    const command = replaced.includes(old) ? ['replace'] : commandFor(old);
    const { items } = groups.get(command.join()) ?? { items: [] };
    // A load balancer's controller relies on its finalizer.
    const finalizers = command[0] === 'replace' && old.metadata.finalizers;
    const item = finalizers ? { ...each, metadata: { finalizers, ...each.metadata } } : each;
    groups.set(command.join(), { command, items: [...items, item] });
  }
  const stored: KubeObject[] = [];
  for (const { command, items } of groups.values()) {
    if (items.length === 0) continue;
    stored.push(...(await kubectl.send(items, ...command, ...(isDryRun ? DRY_RUN : []))));
  }
  // Record the manifests, so that a later `kubectl apply` can remove fields too.
  const unrecorded = manifests.filter((each) => !groups.get(APPLY.join())?.items.includes(each));
  if (!isDryRun && unrecorded.length > 0) await kubectl.apply(unrecorded);
  return stored;
}

const DRY_RUN = ['--dry-run=server'];
