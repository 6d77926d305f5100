import { RELEASE_LABEL } from '../../lib/internal';
/** An object of Kubernetes as YAML has it, with the fields that a comparison reads. */
export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly labels?: { readonly [key: string]: string };
    readonly annotations?: { readonly [key: string]: string };
  };
  /** The content of a ConfigMap. */
  readonly data?: { readonly [key: string]: string };
  readonly spec?: Spec;
}

/** The fields of a StatefulSet or a Deployment, and any others. */
export interface Spec {
  readonly replicas?: number;
  readonly template?: unknown;
  readonly volumeClaimTemplates?: readonly { readonly metadata: { readonly name: string } }[];
  readonly persistentVolumeClaimRetentionPolicy?: { readonly whenScaled?: string };
  readonly [field: string]: unknown;
}

/** Whether an object belongs to a release of this library. */
export function isOfRelease(object: Manifest | null): boolean {
  return object?.metadata?.labels?.[RELEASE_LABEL] !== undefined;
}

/** `StatefulSet redis` */
export const titleOf = ({ kind, metadata }: Manifest) => `${kind} ${metadata.name}`;

/** The end of the name of a ConfigMap whose every change is a new object. */
const HASH = /-[0-9a-f]{8}$/;

/** The release of a ConfigMap. */
export const releaseOf = ({ metadata }: Manifest) =>
  metadata.name.replace(HASH, '').replace(/-config$/, '');

/** Objects without the ConfigMaps of earlier versions, which stay on the cluster and which the workloads no longer use. */
export function current(objects: readonly Manifest[]): Manifest[] {
  const pods = JSON.stringify(objects.map(({ spec }) => spec?.template));
  return objects.filter(
    ({ kind, metadata: { name } }) =>
      kind !== 'ConfigMap' || !HASH.test(name) || pods.includes(`"${name}"`),
  );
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

/** A manifest without a namespace gets one when it is applied. */
function isSame(one: Manifest, other: Manifest): boolean {
  const [{ namespace: oneNamespace }, { namespace: otherNamespace }] = [
    one.metadata,
    other.metadata,
  ];
  return (
    one.kind === other.kind &&
    lastingName(one) === lastingName(other) &&
    (oneNamespace === otherNamespace || oneNamespace === undefined || otherNamespace === undefined)
  );
}

const lastingName = ({ kind, metadata: { name } }: Manifest) =>
  kind === 'ConfigMap' ? name.replace(HASH, '') : name;
