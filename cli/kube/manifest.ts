// Names, selects and matches the objects of releases, in manifests or on a cluster.

import { COMPONENT_LABEL, RELEASE_LABEL } from '../../lib/internal';
import { filterKind, type KubeObject, type StatefulSet } from './objects';

/** The name of the release that an object belongs to. */
export const releaseName = (object: KubeObject | null) => object?.metadata?.labels?.[RELEASE_LABEL];

/** Whether an object belongs to a release of this library. */
export const hasReleaseLabel = (object: KubeObject | null) => releaseName(object) !== undefined;

/** The JSON that a client-side apply has recorded. A server-side apply adds no such record. */
export const lastApplied = ({ metadata }: KubeObject) =>
  metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'];

/** For example `StatefulSet redis`. */
export const objectTitle = ({ kind, metadata }: KubeObject) => `${kind} ${metadata.name}`;

/** For example `redis in shop`, or only `redis` if the namespace is unknown. */
export const qualify = (name: string | undefined, { metadata: { namespace } }: KubeObject) =>
  namespace === undefined ? `${name}` : `${name} in ${namespace}`;

/** For example `StatefulSet redis in shop`. */
export const qualifiedTitle = (object: KubeObject) => qualify(objectTitle(object), object);

/** For example `statefulset/redis`, as kubectl takes it. */
export const objectReference = ({ kind, metadata }: { kind: string; metadata: { name: string } }) =>
  `${kind.toLowerCase()}/${metadata.name}`;

/** For example `redis-0, redis-1`. */
export const objectNames = (objects: readonly KubeObject[]) =>
  objects.map(({ metadata }) => metadata.name).join(', ');

/** The suffix in `redis-config-1a2b3c4d`, an immutable ConfigMap that every change replaces. */
const HASH_SUFFIX = /-[0-9a-f]{8}$/;
const QUOTED_HASHED_NAME = /"([-.a-z0-9]+-[0-9a-f]{8})"/g;

/** Whether an object is a ConfigMap whose name ends with a hash of its content. */
export const isHashedConfigMap = ({ kind, metadata }: KubeObject) =>
  kind === 'ConfigMap' && HASH_SUFFIX.test(metadata.name);

/**
 * The objects that the last apply declared. Excludes the ConfigMaps of earlier revisions, and Jobs
 * created from the backup CronJob, whether on schedule or manually.
 */
export function filterDeclared(objects: readonly KubeObject[]): KubeObject[] {
  const applied = objects.filter((object) => !isJobFromCronJob(object));
  // The current ConfigMap is the one whose name occurs in the spec of a workload beside it.
  const users = new Map<string, KubeObject[]>();
  for (const object of applied) {
    const spec = 'spec' in object ? JSON.stringify(object.spec) : '';
    for (const [, name] of spec.matchAll(QUOTED_HASHED_NAME))
      users.set(name, [...(users.get(name) ?? []), object]);
  }
  const isInUse = (configMap: KubeObject) =>
    users.get(configMap.metadata.name)?.some((object) => inSameNamespace(object, configMap));
  return applied.filter((object) => !isHashedConfigMap(object) || isInUse(object));
}

function isJobFromCronJob({ kind, metadata }: KubeObject): boolean {
  if (kind !== 'Job') return false;
  return metadata.labels?.[COMPONENT_LABEL] === 'backup' || Boolean(metadata.ownerReferences);
}

/** An object before and after an apply. */
export interface Pair<T = KubeObject> {
  readonly before: T;
  readonly after: T;
}

/** Pairs the objects that are in both lists. They are matched by kind, namespace and name. */
export function pairObjects<T extends KubeObject>(
  before: readonly T[],
  after: readonly T[],
): Pair<T>[] {
  const findEarlier = indexObjects(before);
  const pairs: Pair<T>[] = [];
  for (const object of after) {
    const earlier = findEarlier(object);
    if (earlier !== undefined) pairs.push({ before: earlier, after: object });
  }
  return pairs;
}

/** Finds the same object in a list. Unlike `pairObjects`, this compares a ConfigMap's hash too. */
export function findByFullName<T extends KubeObject>(objects: readonly T[], wanted: T) {
  return objects.find(
    (object) => object.metadata.name === wanted.metadata.name && isSameObject(object, wanted),
  );
}

/** The objects of the first list that are not in the second one. */
export function subtractObjects<T extends KubeObject>(
  objects: readonly T[],
  excluded: readonly KubeObject[],
): T[] {
  const findExcluded = indexObjects(excluded);
  return objects.filter((object) => findExcluded(object) === undefined);
}

/** Returns a function that finds the same object among these, without reading all of them. */
function indexObjects<T extends KubeObject>(objects: readonly T[]) {
  const keyOf = (object: KubeObject) => `${object.kind}/${nameWithoutHash(object)}`;
  const byName = Map.groupBy(objects, keyOf);
  return (wanted: KubeObject): T | undefined =>
    byName.get(keyOf(wanted))?.find((candidate) => inSameNamespace(candidate, wanted));
}

/** The first StatefulSet of each release. A sharded release has one for each shard. */
export function firstStatefulSets(objects: readonly KubeObject[]): StatefulSet[] {
  const sets = filterKind(objects, 'StatefulSet');
  const firstOfRelease = (set: StatefulSet) => sets.find((first) => isSameRelease(set, first));
  return sets.filter((set) => set === firstOfRelease(set));
}

export function isSameRelease(a: KubeObject, b: KubeObject): boolean {
  return releaseName(a) === releaseName(b) && inSameNamespace(a, b);
}

/** Two ConfigMaps whose names differ only in their hash are revisions of the same object. */
function isSameObject(a: KubeObject, b: KubeObject): boolean {
  return a.kind === b.kind && nameWithoutHash(a) === nameWithoutHash(b) && inSameNamespace(a, b);
}

/** A manifest without a namespace gets one when it is applied, so it matches any namespace. */
function inSameNamespace(a: KubeObject, b: KubeObject): boolean {
  if (!a.metadata.namespace || !b.metadata.namespace) return true;
  return a.metadata.namespace === b.metadata.namespace;
}

function nameWithoutHash({ kind, metadata }: KubeObject): string {
  return kind === 'ConfigMap' ? metadata.name.replace(HASH_SUFFIX, '') : metadata.name;
}

/** A StatefulSet's pod names: `podNames('redis', 1, 3)` is `redis-1` and `redis-2`. */
export const podNames = (name: string, from: number, to: number) =>
  Array.from({ length: Math.max(0, to - from) }, (_, index) => `${name}-${from + index}`);

export function findByName<T extends KubeObject>(
  objects: readonly T[],
  name: string | undefined,
): T | undefined {
  return objects.find(({ metadata }) => metadata.name === name);
}

/** Orders `redis-2` before `redis-10`. */
export const compareNames = (left: string, right: string): number =>
  left.localeCompare(right, 'en', { numeric: true });
