import { RELEASE_LABEL } from '../../lib/internal';
import { COMPONENT_LABEL, filterKind, type KubeObject } from './objects';

/** The name of the release that an object belongs to. */
export const releaseName = (object: KubeObject | null) => object?.metadata?.labels?.[RELEASE_LABEL];

/** Whether an object belongs to a release of this library. */
export const isOfRelease = (object: KubeObject | null) => releaseName(object) !== undefined;

/** The JSON that a client-side apply has recorded. A server-side apply adds no such record. */
export const lastApplied = ({ metadata }: KubeObject) =>
  metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'];

/** `StatefulSet redis` */
export const objectTitle = ({ kind, metadata }: KubeObject) => `${kind} ${metadata.name}`;

/** `statefulset/redis`, as kubectl takes it. */
export const objectReference = ({ kind, metadata }: KubeObject) =>
  `${kind.toLowerCase()}/${metadata.name}`;

/** `redis-0, redis-1` */
export const objectNames = (objects: readonly KubeObject[]) =>
  objects.map(({ metadata }) => metadata.name).join(', ');

/** The name suffix of an immutable ConfigMap, which is replaced on every change. */
const HASH = /-[0-9a-f]{8}$/;

export const isVersioned = ({ kind, metadata }: KubeObject) =>
  kind === 'ConfigMap' && HASH.test(metadata.name);

/**
 * The objects that the last apply declared. Excludes the ConfigMaps of earlier revisions, and Jobs
 * created from the backup CronJob, whether on schedule or manually.
 */
export function declared(objects: readonly KubeObject[]): KubeObject[] {
  const own = objects.filter(
    (each) =>
      each.kind !== 'Job' ||
      (each.metadata.labels?.[COMPONENT_LABEL] !== 'backup' && !each.metadata.ownerReferences),
  );
  const specs = JSON.stringify(own.map((each) => 'spec' in each && each.spec));
  return own.filter((each) => !isVersioned(each) || specs.includes(`"${each.metadata.name}"`));
}

/** An object before and after an apply. */
export interface Pair<T = KubeObject> {
  readonly before: T;
  readonly after: T;
}

/** The objects that exist before and after, by kind, namespace and name. */
export function pairObjects<T extends KubeObject>(before: readonly T[], after: readonly T[]) {
  return after.flatMap((each): Pair<T>[] => {
    const other = before.find((candidate) => isSame(candidate, each));
    return other === undefined ? [] : [{ before: other, after: each }];
  });
}

/** The objects of the first list that are not in the second one. */
export function without<T extends KubeObject>(
  objects: readonly T[],
  others: readonly KubeObject[],
) {
  return objects.filter((each) => !others.some((other) => isSame(each, other)));
}

/** A manifest without a namespace gets one when it is applied, so it matches any namespace. */
function inSameNamespace({ metadata: one }: KubeObject, { metadata: other }: KubeObject) {
  return !one.namespace || !other.namespace || one.namespace === other.namespace;
}

export const isSameRelease = (one: KubeObject, other: KubeObject) =>
  releaseName(one) === releaseName(other) && inSameNamespace(one, other);

/** The first StatefulSet of each release. */
export const firstSets = (objects: readonly KubeObject[]) =>
  filterKind(objects, 'StatefulSet').filter(
    (set, index, all) => all.findIndex((other) => isSameRelease(set, other)) === index,
  );

const isSame = (one: KubeObject, other: KubeObject) =>
  one.kind === other.kind && lastingName(one) === lastingName(other) && inSameNamespace(one, other);

const lastingName = ({ kind, metadata: { name } }: KubeObject) =>
  kind === 'ConfigMap' ? name.replace(HASH, '') : name;

/** A StatefulSet's pod names, from ordinal `from` up to but excluding `to`. */
export const podNames = (name: string, from: number, to: number) =>
  Array.from({ length: Math.max(0, to - from) }, (_, index) => `${name}-${from + index}`);
