import { bytes } from '../../kube';
import { lastApplied, type Manifest, type Pair, type Spec } from '../../kube/manifest';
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

function isImmutable({ kind }: Manifest, field: string): boolean {
  if (kind === 'Deployment') return field === 'selector';
  return MUTABLE_FIELDS.get(kind)?.includes(field) === false;
}

const fieldsOf = (object: Manifest, immutable: boolean): Spec =>
  Object.fromEntries(
    Object.entries(object.spec ?? {}).filter(([name]) => isImmutable(object, name) === immutable),
  );

/** Copies another object's immutable fields onto an object. */
export function withImmutableFields(object: Manifest, other: Manifest): Manifest {
  if (object.spec === undefined) return object;
  return { ...object, spec: { ...fieldsOf(object, false), ...fieldsOf(other, true) } };
}

/** The changes to an object that the API server rejects. */
export function immutableChanges({ before, after }: Pair): Difference[] {
  const applied = after.kind === 'Job' ? asApplied(before) : before;
  return differences(fieldsOf(applied, true), fieldsOf(after, true)).filter((each) => {
    const isQuantity = /\.(requests|limits)\.[\w-]+$|\.sizeLimit$/.test(each.path);
    if (isQuantity && bytes(each.before) === bytes(each.after)) return false;
    // The API server adds defaults and labels to a Job, and a status to a PVC template.
    if (after.kind === 'Job') return applied.metadata.uid === undefined || each.after !== undefined;
    return !each.path.endsWith('.status');
  });
}

/** An object as kubectl last applied it, if there is a record of that. */
function asApplied(object: Manifest): Manifest {
  const json = lastApplied(object);
  return json === undefined ? object : JSON.parse(json);
}

export { bytes };
