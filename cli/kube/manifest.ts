import type { ObjectMeta } from 'kubernetes-types/meta/v1';
import { RELEASE_LABEL } from '../../lib/internal';

/** A Kubernetes object, with the fields that a comparison reads. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ObjectMeta & { readonly name: string };
  /** The content of a ConfigMap. */
  readonly data?: { readonly [key: string]: string };
  readonly spec?: Spec;
  readonly status?: object & {
    readonly currentRevision?: string;
    readonly updateRevision?: string;
    readonly replicas?: number;
    readonly updatedReplicas?: number;
  };
}

/** The spec of any kind of object. */
// biome-ignore lint/suspicious/noExplicitAny: manifests are read by path, and any field may be absent
export type Spec = { readonly [field: string]: any };

/** The name of the release that an object belongs to. */
export const releaseOf = (object: Manifest | null) => object?.metadata?.labels?.[RELEASE_LABEL];

/** Whether an object belongs to a release of this library. */
export const isOfRelease = (object: Manifest | null) => releaseOf(object) !== undefined;

const componentOf = ({ metadata }: Manifest) => metadata.labels?.['app.kubernetes.io/component'];

/** The JSON that a client-side apply has recorded. A server-side apply adds no such record. */
export const lastApplied = ({ metadata }: Manifest) =>
  metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'];

/** `StatefulSet redis` */
export const titleOf = ({ kind, metadata }: Manifest) => `${kind} ${metadata.name}`;

/** `statefulset/redis`, as kubectl takes it. */
export const referenceOf = ({ kind, metadata }: Manifest) =>
  `${kind.toLowerCase()}/${metadata.name}`;

/** The name suffix of an immutable ConfigMap, which is replaced on every change. */
const HASH = /-[0-9a-f]{8}$/;

export const isVersioned = ({ kind, metadata }: Manifest) =>
  kind === 'ConfigMap' && HASH.test(metadata.name);

/**
 * The objects that the last apply declared. Excludes the ConfigMaps of earlier revisions, and Jobs
 * created from the backup CronJob, whether on schedule or manually.
 */
export function declared(objects: readonly Manifest[]): Manifest[] {
  const own = objects.filter(
    (each) =>
      each.kind !== 'Job' ||
      (componentOf(each) !== 'backup' && each.metadata.ownerReferences === undefined),
  );
  const specs = JSON.stringify(own.map(({ spec }) => spec));
  return own.filter((each) => !isVersioned(each) || specs.includes(`"${each.metadata.name}"`));
}

/** An object before and after an apply. */
export interface Pair {
  readonly before: Manifest;
  readonly after: Manifest;
}

/** The objects that exist before and after, by kind, namespace and name. */
export function pairsOf(before: readonly Manifest[], after: readonly Manifest[]): Pair[] {
  return after.flatMap((each) => {
    const other = before.find((candidate) => isSame(candidate, each));
    return other === undefined ? [] : [{ before: other, after: each }];
  });
}

/** The objects of the first list that are not in the second one. */
export function without(objects: readonly Manifest[], others: readonly Manifest[]): Manifest[] {
  return objects.filter((each) => !others.some((other) => isSame(each, other)));
}

/** A manifest without a namespace gets one when it is applied, so it matches any namespace. */
export function inSameNamespace({ metadata: one }: Manifest, { metadata: other }: Manifest) {
  return !one.namespace || !other.namespace || one.namespace === other.namespace;
}

const isSame = (one: Manifest, other: Manifest) =>
  one.kind === other.kind && lastingName(one) === lastingName(other) && inSameNamespace(one, other);

const lastingName = ({ kind, metadata: { name } }: Manifest) =>
  kind === 'ConfigMap' ? name.replace(HASH, '') : name;

/** A StatefulSet's pod names, from ordinal `from` up to but excluding `to`. */
export const podNames = (name: string, from: number, to: number) =>
  Array.from({ length: Math.max(0, to - from) }, (_, index) => `${name}-${from + index}`);

/** A workload's desired replica count. */
export const replicasOf = ({ spec }: Manifest): number => spec?.replicas ?? 1;
