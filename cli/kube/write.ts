// Writes manifests so that a field that was removed from a manifest is also removed from the live
// object. A plain `kubectl apply` removes only the fields that an earlier client-side apply has
// recorded. So an object that another tool has created needs a server-side apply or a `replace`.

import { needsServerSideApply, RELEASE_LABEL } from '../../lib/internal';
import type { Kubectl } from './kubectl';
import { findByFullName, hasReleaseLabel, lastApplied } from './manifest';
import type { KubeObject } from './objects';

const APPLY = ['apply'];
const REPLACE = ['replace'];

/** The flags of an apply that takes fields from their other managers. */
export const SERVER_SIDE = ['--server-side', '--force-conflicts'];
const SERVER_SIDE_APPLY = ['apply', ...SERVER_SIDE];

/** The fields that a field manager owns: `{ 'f:metadata': { 'f:labels': { 'f:app': {} } } }`. */
type Fields = { readonly [field: string]: Fields | undefined };

/** The manifests that one kubectl command writes. */
interface Batch {
  readonly command: readonly string[];
  readonly items: KubeObject[];
}

/**
 * Writes manifests over the live objects, whichever tool has created those, and returns them as
 * the API server stored them.
 *
 * @param live the objects on the cluster, with their managed fields
 * @param options.replaced the live objects to overwrite with `replace`, whoever has created them
 * @param options.applyFlags more flags for a plain apply
 */
export async function writeManifests(
  kubectl: Kubectl,
  live: readonly KubeObject[],
  manifests: readonly KubeObject[],
  {
    isDryRun = false,
    replaced = [],
    applyFlags = [],
  }: { isDryRun?: boolean; replaced?: readonly KubeObject[]; applyFlags?: readonly string[] } = {},
): Promise<KubeObject[]> {
  const batches = planBatches(live, manifests, replaced);
  const flags = isDryRun ? ['--dry-run=server'] : [];
  const stored: KubeObject[] = [];
  for (const { command, items } of batches) {
    const words = [...command, ...flags, ...(command === APPLY ? applyFlags : [])];
    stored.push(...(await kubectl.send(items, ...words)));
  }
  // Only a plain apply records a manifest in the last-applied annotation. Run one for the other
  // objects too, so that a later `kubectl apply` can remove their fields.
  const recorded = batches.find(({ command }) => command === APPLY)?.items ?? [];
  const unrecorded = manifests.filter(
    (manifest) => !recorded.includes(manifest) && !needsServerSideApply(manifest),
  );
  if (!isDryRun) await kubectl.apply(unrecorded);
  return stored;
}

/** Groups manifests by the command that writes them, in the order in which to write them. */
function planBatches(
  live: readonly KubeObject[],
  manifests: readonly KubeObject[],
  replaced: readonly KubeObject[],
): Batch[] {
  const largeConfigMaps: Batch = { command: SERVER_SIDE_APPLY, items: [] };
  const batches: Batch[] = [{ command: APPLY, items: [] }];
  for (const manifest of manifests) {
    const existing = findByFullName(live, manifest);
    const usualCommand = chooseCommand(existing, replaced);
    const isTooLarge = usualCommand === APPLY && needsServerSideApply(manifest);
    if (isTooLarge && manifest.kind === 'ConfigMap') {
      largeConfigMaps.items.push(manifest);
      continue;
    }
    const command = isTooLarge ? SERVER_SIDE_APPLY : usualCommand;
    const item = command === REPLACE ? withFinalizers(manifest, existing) : manifest;
    const batch = batches.find((candidate) => candidate.command.join() === command.join());
    if (batch) batch.items.push(item);
    else batches.push({ command, items: [item] });
  }
  // The first two create the objects that a changed pod template may need.
  return [largeConfigMaps, ...batches];
}

function chooseCommand(
  existing: KubeObject | undefined,
  replaced: readonly KubeObject[],
): readonly string[] {
  if (existing === undefined) return APPLY;
  if (replaced.includes(existing)) return REPLACE;
  if (existing.kind === 'Job') return APPLY;

  const installer = findServerSideInstaller(existing);
  if (!hasReleaseLabel(existing) && installer === undefined) return APPLY;
  // A plain apply relies on the last-applied annotation. A server-side apply keeps that up to date
  // only if its field manager is `kubectl`.
  const isAnnotationCurrent = installer === undefined || installer === 'kubectl';
  if (lastApplied(existing) && isAnnotationCurrent) return APPLY;
  // An apply in the installer's name removes the fields that it owns and the manifest lacks.
  return installer ? ['apply', ...SERVER_SIDE, `--field-manager=${installer}`] : REPLACE;
}

/**
 * The tool that installed an object with a server-side apply, such as `argocd-controller`. It is
 * the field manager that owns the release's label, or the containers of the user's workload.
 */
function findServerSideInstaller(object: KubeObject): string | undefined {
  const entry = object.metadata.managedFields?.find(({ operation, fieldsV1 }) => {
    const labels = (fieldsV1 as Fields | undefined)?.['f:metadata']?.['f:labels'];
    const ownsContainers = JSON.stringify(fieldsV1 ?? {}).includes('"f:image"');
    const isOwner = hasReleaseLabel(object)
      ? labels?.[`f:${RELEASE_LABEL}`] !== undefined
      : ownsContainers;
    return operation === 'Apply' && isOwner;
  });
  return entry?.manager;
}

/** Keeps the live object's finalizers, such as a load balancer's, which `replace` would drop. */
function withFinalizers(manifest: KubeObject, existing: KubeObject | undefined): KubeObject {
  const finalizers = existing?.metadata.finalizers;
  if (!finalizers) return manifest;
  return { ...manifest, metadata: { finalizers, ...manifest.metadata } };
}
