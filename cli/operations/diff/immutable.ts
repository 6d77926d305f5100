import { bytes, filterKind, type KubeObject, lastApplied, type Pair } from '../../kube';
import { requestedSize } from '../../release';
import { type Difference, differences } from './differences';

/** The fields that Kubernetes updates in place, for kinds whose other fields are immutable. */
const MUTABLE_FIELDS = new Map([
  [
    'StatefulSet',
    [
      'replicas',
      'ordinals',
      'template',
      'updateStrategy',
      'revisionHistoryLimit',
      'persistentVolumeClaimRetentionPolicy',
      'minReadySeconds',
    ],
  ],
  [
    'Job',
    ['parallelism', 'backoffLimit', 'activeDeadlineSeconds', 'ttlSecondsAfterFinished', 'suspend'],
  ],
]);

function isImmutable({ kind }: KubeObject, field: string): boolean {
  if (kind === 'Deployment') return field === 'selector';
  return MUTABLE_FIELDS.get(kind)?.includes(field) === false;
}

export const pickFields = (fields: object | undefined, isKept: (name: string) => boolean) =>
  Object.fromEntries(Object.entries(fields ?? {}).filter(([name]) => isKept(name)));

const specFields = (object: KubeObject, immutable: boolean) =>
  pickFields(
    'spec' in object ? object.spec : {},
    (name) => isImmutable(object, name) === immutable,
  );

/** By how many bytes a StatefulSet's volumes grow or shrink. Either needs a new StatefulSet. */
export function sizeChange(before: KubeObject, after: KubeObject): number {
  const [old, next] = filterKind([before, after], 'StatefulSet').map(({ spec }) =>
    bytes(requestedSize(spec.volumeClaimTemplates?.[0])),
  );
  return next - old || 0;
}

/** Copies another object's immutable fields onto an object. */
export function withImmutableFields<T extends KubeObject>(object: T, other: T): T {
  if (!('spec' in object)) return object;
  return { ...object, spec: { ...specFields(object, false), ...specFields(other, true) } };
}

/** The changes to an object that the API server rejects. */
export function immutableChanges({ before, after }: Pair): Difference[] {
  // The API server adds defaults and labels to a Job, and a status to a PVC template.
  const record = after.kind === 'Job' && lastApplied(before);
  const applied: KubeObject = record ? JSON.parse(record) : before;
  return differences(specFields(applied, true), specFields(after, true)).filter((each) => {
    const isQuantity = /\.(requests|limits)\.[\w-]+$|\.sizeLimit$/.test(each.path);
    if (isQuantity && bytes(each.before) === bytes(each.after)) return false;
    if (after.kind === 'Job') return applied.metadata.uid === undefined || each.after !== undefined;
    return !each.path.endsWith('.status');
  });
}
