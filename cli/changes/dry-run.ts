// Reads the objects that are on the cluster, and what an apply would make of them.

import { isDeepStrictEqual } from 'node:util';
import { mapAsync } from 'es-toolkit/array';
import { guide } from '../command-lines';
import { NeedsAttentionError } from '../errors';
import {
  filterKind,
  firstStatefulSets,
  ignoreFailure,
  type Kubectl,
  KubectlError,
  type KubeObject,
  lastApplied,
  type Pair,
  pairObjects,
  type Resource,
  releaseName,
  subtractObjects,
  writeManifests,
} from '../kube';
import { checkKeptConfigMaps } from '../manifests';
import { listSupportedKinds, releaseSelector } from '../release';
import { differences } from './differences';
import { changesClaimTemplate, withDataVolume, withImmutableFields } from './immutable';
import { compare } from './plan';
import { formatObstacles, paragraphs } from './preview';

const SHOW_MANAGED_FIELDS = '--show-managed-fields';

/**
 * Without these flags, kubectl parses the API's schema again for each object, which is most of its
 * CPU time. With them, it can fail on a change to a field that its version does not know.
 */
const WITHOUT_SCHEMA = ['--validate=ignore', '--openapi-patch=false'];

/**
 * Reads the live objects of the releases in the manifests, and any objects of other owners that
 * the manifests would overwrite.
 *
 * @throws CommandError if a manifest would replace an object that it must not take over, or
 *   a ConfigMap's files were edited
 */
export async function readInstalled(kubectl: Kubectl, manifests: readonly KubeObject[]) {
  const kinds = await listSupportedKinds(kubectl);
  const labeled = await listOfReleases(kubectl, kinds, manifests, SHOW_MANAGED_FIELDS);
  // Look up the rest by name: objects in other namespaces, and those of other owners.
  const named = await kubectl
    .in(undefined)
    .send(subtractObjects(manifests, labeled), 'get', '--ignore-not-found', SHOW_MANAGED_FIELDS);
  const installed = [...labeled, ...named];
  for (const pair of pairObjects(installed, manifests)) checkOwner(pair);
  checkKeptConfigMaps(installed, manifests);
  return installed;
}

/**
 * The live objects that have the label of a release in the manifests. It looks only in a release's
 * own namespace, because in others, the label may belong to another release of the same name.
 */
export async function listOfReleases(
  kubectl: Kubectl,
  kinds: readonly Exclude<Resource, 'controllerrevisions.apps'>[],
  manifests: readonly KubeObject[],
  ...flags: string[]
): Promise<KubeObject[]> {
  const byNamespace = Map.groupBy(
    firstStatefulSets(manifests),
    ({ metadata }) => metadata.namespace,
  );
  const lists = await mapAsync([...byNamespace], ([namespace, sets]) => {
    const selector = releaseSelector(...sets.map((set) => String(releaseName(set))));
    return kubectl.in(namespace).list(kinds, selector, ...flags);
  });
  return lists.flat();
}

/** @throws CommandError if the manifest must not replace the installed object */
function checkOwner({ before, after }: Pair): void {
  const owner = releaseName(before);
  const { name } = before.metadata;
  // A migration can take over the Services of a Helm chart, but never its StatefulSet.
  if (owner === undefined && before.kind === 'StatefulSet')
    throw new NeedsAttentionError(
      `another tool created the StatefulSet ${name}; choose another name (import does so ` +
        `with --names new), and see ${guide('move-your-data')}`,
    );
  // Synth also checks for name conflicts, but only among the releases that it renders together.
  if (owner !== undefined && owner !== releaseName(after))
    throw new NeedsAttentionError(
      `the ${before.kind} ${name} belongs to the release ${owner}, and ${releaseName(after)} ` +
        'would replace it; choose another name',
    );
}

/** The manifests after a server-side dry run, which gives them the defaults of live objects. */
export async function dryRun(
  kubectl: Kubectl,
  installed: readonly KubeObject[],
  manifests: readonly KubeObject[],
  { isValidated = true } = {},
): Promise<KubeObject[]> {
  const pairs = pairObjects(installed, manifests);
  // If the API server rejects one change, kubectl prints no objects at all. So the dry run keeps
  // the installed values of immutable fields, and the result gets the new values back. For example,
  // if the volumes grow from 1Gi to 2Gi, the dry run sends 1Gi, and this function returns 2Gi.
  const liveObjects = new Map(pairs.map(({ before, after }) => [after, before]));
  const acceptableManifests = manifests.map((manifest) =>
    withFixedFields(manifest, liveObjects.get(manifest) ?? manifest),
  );
  // A new PVC template recreates the StatefulSet, so the dry run must replace it too. The new one
  // lacks fields that an apply would keep, such as the annotation from `kubectl rollout restart`.
  // Losing such a field replaces the pods, and the comparison has to show that.
  const replaced = pairs
    .filter(({ before, after }) => changesClaimTemplate(before, after))
    .map(({ before }) => before);
  // The schema finds no fault in a manifest that has been applied before.
  const needsSchema =
    isValidated && (pairs.length < manifests.length || !pairs.every(wasLastApplied));
  const stored = await writeManifests(kubectl.in(undefined), installed, acceptableManifests, {
    isDryRun: true,
    replaced,
    applyFlags: needsSchema ? [] : WITHOUT_SCHEMA,
  }).catch((error) => explainRefusal(error, installed, manifests));
  return pairObjects(manifests, stored).map(({ before: manifest, after: result }) =>
    withFixedFields(result, manifest),
  );
}

function wasLastApplied({ before, after }: Pair): boolean {
  // kubectl records an object without annotations with an empty map of them.
  const recorded = { ...after, metadata: { annotations: {}, ...after.metadata } };
  return isDeepStrictEqual(JSON.parse(lastApplied(before) ?? 'null'), recorded);
}

/** Without a PVC template, the pods need an emptyDir in its place. */
const withFixedFields = (object: KubeObject, source: KubeObject): KubeObject =>
  withDataVolume(withImmutableFields(object, source), source);

/** Puts our advice before the reasons of the API server, if the table of changes has any. */
function explainRefusal(
  error: unknown,
  installed: readonly KubeObject[],
  manifests: readonly KubeObject[],
): never {
  if (!(error instanceof KubectlError) || error.failure !== 'invalid') throw error;
  // Only the last applied manifests compare with new ones, which lack the API server's defaults.
  if (!filterKind(installed, 'StatefulSet').every(lastApplied)) throw error;
  const applied = installed.map((object) => JSON.parse(lastApplied(object) ?? 'null') ?? object);
  const plans = compare(applied, manifests).plans.filter(({ verdict }) => verdict === 'impossible');
  if (plans.length === 0) throw error;
  throw new NeedsAttentionError(paragraphs(...plans.map(formatObstacles), error.message));
}

/** Those of the user's objects that are on the cluster, as they are and after an apply. */
export async function dryRunOthers<T extends KubeObject>(
  kubectl: Kubectl,
  manifests: readonly T[],
  options?: Parameters<typeof dryRun>[3],
) {
  const installed = await kubectl
    .in(undefined)
    .send(manifests, 'get', SHOW_MANAGED_FIELDS, '--ignore-not-found');
  const existing = pairObjects(installed, manifests).map(({ after }) => after);
  const applied = await dryRun(kubectl, installed, existing, options);
  // A pair has two objects of the same kind as its manifest.
  return pairObjects(installed, applied) as Pair<T>[];
}

/** The fields that differ between two readings of an object that nobody has edited. */
const VOLATILE_FIELD = /^(status|metadata\.(managedFields|resourceVersion))\b/;

/** Those of the user's objects that an apply would create or change. All, if that is unknown. */
export async function filterUnapplied(kubectl: Kubectl, manifests: readonly KubeObject[]) {
  const reading = dryRunOthers(kubectl, manifests, { isValidated: false });
  const pairs = (await reading.catch(ignoreFailure())) ?? [];
  const isCurrent = ({ before, after }: Pair) =>
    differences(before, after).every(({ path }) => VOLATILE_FIELD.test(path));
  const current = pairs.filter(isCurrent).map(({ after }) => after);
  return subtractObjects(manifests, current);
}
