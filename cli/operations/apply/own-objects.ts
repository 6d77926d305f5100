// The user's own objects in a file: those that belong to no release. `apply` creates them with the
// first install, so that one command deploys a whole app. Of those that exist, it changes only the
// workloads whose connection changes (clients.ts).

import { memoize } from 'es-toolkit/function';
import { type Client, isConnected, listGeneratedKeys, type Phase, type Step } from '../../changes';
import {
  filterKind,
  findPodSpec,
  ignoreFailure,
  isAllowed,
  type Kubectl,
  type KubeObject,
  objectTitle,
  qualifiedTitle,
  subtractObjects,
} from '../../kube';
import { findMissingForChange, type RenderedRelease } from '../../release';
import { isNeededBy } from './skipped';

/** The user's objects that the apply of one release creates. */
export interface OwnObjects {
  /** Created before the release, which may need them, such as a PVC for its backups. */
  readonly prerequisites: readonly KubeObject[];
  /** Created last, because their pods need the release and its passwords. */
  readonly workloads: readonly KubeObject[];
  /** The existing workloads that get new connection settings, or are still getting them. */
  readonly clients: readonly Client[];
}

const isWorkload = (object: KubeObject): boolean => findPodSpec(object) !== undefined;

/** A Namespace belongs with the objects in it. */
const homeOf = ({ kind, metadata }: KubeObject): string | undefined =>
  kind === 'Namespace' ? metadata.name : metadata.namespace;

/**
 * The objects that do not exist, and that the user may create. Once a namespace has one of the
 * file's workloads, the app is deployed there, and only what a release needs is created: a new
 * object, such as a NetworkPolicy, could break a workload that `apply` does not update.
 */
export async function findCreatableObjects(
  kubectl: Kubectl,
  objects: readonly KubeObject[],
  releases: readonly RenderedRelease[],
): Promise<KubeObject[]> {
  const missing = await filterMissing(kubectl, objects);
  const deployedHomes = subtractObjects(objects, missing).filter(isWorkload).map(homeOf);
  const due = missing.filter(
    (object) =>
      !deployedHomes.includes(homeOf(object)) ||
      releases.some((release) => isNeededBy(release, object)),
  );
  const knownHomes = [
    ...releases.map(({ namespace }) => namespace),
    ...filterKind(objects, 'Namespace').map(homeOf),
  ];
  // Each question is a run of kubectl, and its answer holds for a whole kind in a namespace.
  const isCreatable = memoize(
    async (object: KubeObject) => {
      const hasHome =
        knownHomes.includes(homeOf(object)) ||
        !(await kubectl.isMissing('namespaces', object.metadata.namespace));
      return hasHome && mayCreate(kubectl, object);
    },
    {
      getCacheKey: ({ apiVersion, kind, metadata }) =>
        `${apiVersion} ${kind} ${metadata.namespace}`,
    },
  );
  const creatable: KubeObject[] = [];
  for (const object of due) {
    if (await isCreatable(object)) creatable.push(object);
  }
  return creatable;
}

/** An object that cannot be read, as without its CRD, does not count as missing. */
async function filterMissing(kubectl: Kubectl, objects: readonly KubeObject[]) {
  const read = (items: readonly KubeObject[]) =>
    kubectl.in(undefined).send(items, 'get', '--ignore-not-found').catch(ignoreFailure());
  const existing = await read(objects);
  if (existing) return subtractObjects(objects, existing);
  const missing: KubeObject[] = [];
  for (const object of objects) {
    if ((await read([object]))?.length === 0) missing.push(object);
  }
  return missing;
}

function mayCreate(kubectl: Kubectl, { apiVersion, kind, metadata }: KubeObject): Promise<boolean> {
  const group = apiVersion.includes('/') ? `.${apiVersion.split('/')[0]}` : '';
  return isAllowed(kubectl.in(metadata.namespace), `create ${kind.toLowerCase()}${group}`);
}

/** The share of one release: each object goes with the first or last release that it concerns. */
export function selectOwnObjects(
  release: RenderedRelease,
  allReleases: readonly RenderedRelease[],
  creatable: readonly KubeObject[],
  clients: readonly Client[],
): OwnObjects {
  const share = creatable.filter((object) => {
    const related = allReleases.filter(
      (candidate) => candidate.namespace === homeOf(object) || isConnected(object, candidate),
    );
    if (!isWorkload(object)) return release === (related.at(0) ?? allReleases.at(0));
    return release === (related.at(-1) ?? allReleases.at(-1));
  });
  const prerequisites = share.filter((object) => !isWorkload(object));
  const namespaces = filterKind(prerequisites, 'Namespace');
  return {
    prerequisites: [...namespaces, ...subtractObjects(prerequisites, namespaces)],
    workloads: share.filter(isWorkload),
    clients: clients.filter((client) => client.releases.includes(release)),
  };
}

export function ownObjectSteps(
  release: RenderedRelease,
  objects: readonly KubeObject[],
  phase: Phase,
): Step[] {
  if (objects.length === 0) return [];
  const titles = objects.map((object) =>
    homeOf(object) === release.namespace || object.kind === 'Namespace'
      ? objectTitle(object)
      : qualifiedTitle(object),
  );
  return [
    {
      id: 'create-others',
      phase,
      text: `Create your ${titles.join(', ')}.`,
      title: 'Creating your own objects',
      actions: [{ kind: 'apply-own', objects }],
    },
  ];
}

/**
 * Tells the user what the new workloads lack even after the apply, such as the copy of a password
 * that a client needs in another namespace than its release's.
 */
export async function listUnmetNeeds(
  kubectl: Kubectl,
  creatable: readonly KubeObject[],
  releases: readonly RenderedRelease[],
): Promise<string[]> {
  const objects = [...creatable, ...releases.flatMap((release) => release.objects)];
  const needs: string[] = [];
  for (const workload of creatable.filter(isWorkload)) {
    const { namespace } = workload.metadata;
    const secretKeys = releases
      .filter((release) => release.namespace === namespace)
      .flatMap(listGeneratedKeys);
    const synced = listSyncedSecrets(creatable.filter((object) => homeOf(object) === namespace));
    const provided = { objects, secretKeys };
    const missing = await findMissingForChange(kubectl.in(namespace), [workload], provided);
    for (const { kind, name, missingKeys } of missing) {
      if (kind === 'Secret' && synced.includes(name)) continue;
      const what = missingKeys ? `Add ${missingKeys.join(', ')} to` : 'Create';
      needs.push(`${what} the ${kind} ${name}, which ${qualifiedTitle(workload)} needs to start.`);
    }
  }
  return needs;
}

/** The Secrets that an operator makes from these objects. A generated one would be overwritten. */
export function listSyncedSecrets(objects: readonly KubeObject[]): string[] {
  return objects
    .filter(({ kind }) => ['ExternalSecret', 'SealedSecret'].includes(kind))
    .map((object) => {
      const { spec } = object as { spec?: { target?: { name?: string } } };
      return spec?.target?.name ?? object.metadata.name;
    });
}
