// The fields that the API server does not let an apply change.

import { DATA_VOLUME } from '../../lib/internal';
import { type KubeObject, lastApplied, type Pair, parseQuantity } from '../kube';
import { requestedSize } from '../release';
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
  const mutableFields = MUTABLE_FIELDS.get(kind);
  return mutableFields !== undefined && !mutableFields.includes(field);
}

export const pickFields = (fields: object | undefined, isKept: (name: string) => boolean) =>
  Object.fromEntries(Object.entries(fields ?? {}).filter(([name]) => isKept(name)));

const specOf = (object: KubeObject) => ('spec' in object ? object.spec : {});

const mutableSpec = (object: KubeObject) =>
  pickFields(specOf(object), (field) => !isImmutable(object, field));

const immutableSpec = (object: KubeObject) =>
  pickFields(specOf(object), (field) => isImmutable(object, field));

/** The size of each volume. NaN unless the object is a StatefulSet with a PVC template. */
function volumeBytes(object: KubeObject): number {
  if (object.kind !== 'StatefulSet') return Number.NaN;
  return parseQuantity(requestedSize(object.spec.volumeClaimTemplates?.[0]));
}

/** By how many bytes a StatefulSet's volumes grow. Negative if they shrink, and 0 without PVCs. */
export function volumeGrowth(before: KubeObject, after: KubeObject): number {
  const growth = volumeBytes(after) - volumeBytes(before);
  return Number.isNaN(growth) ? 0 : growth;
}

/** Whether a manifest changes the PVC template of a live StatefulSet, which has more defaults. */
export function changesClaimTemplate(live: KubeObject, manifest: KubeObject): boolean {
  if (live.kind !== 'StatefulSet' || manifest.kind !== 'StatefulSet') return false;
  const [old, wanted] = [live, manifest].map(({ spec }) => {
    const { metadata, spec: claim } = spec.volumeClaimTemplates?.[0] ?? {};
    const { labels = {}, annotations = {} } = metadata ?? {};
    return { labels, annotations, modes: claim?.accessModes, class: claim?.storageClassName };
  });
  return volumeGrowth(live, manifest) !== 0 || differences(old, wanted).length > 0;
}

/** A copy of an object that has the immutable fields of `source`. */
export function withImmutableFields<T extends KubeObject>(object: T, source: T): T {
  if (!('spec' in object)) return object;
  return { ...object, spec: { ...mutableSpec(object), ...immutableSpec(source) } };
}

/** A copy of a StatefulSet whose pods have the emptyDir for data that `source` has, or none. */
export function withDataVolume(object: KubeObject, source: KubeObject): KubeObject {
  if (object.kind !== 'StatefulSet' || source.kind !== 'StatefulSet') return object;
  const { template } = object.spec;
  const { volumes: own = [] } = template.spec;
  const { volumes: theirs = [] } = source.spec.template.spec;
  const isData = ({ name }: { name: string }) => name === DATA_VOLUME;
  if (own.some(isData) === theirs.some(isData)) return object;
  // At another position, it would look like a new pod template.
  const volumes = own
    .filter((volume) => !isData(volume))
    .toSpliced(theirs.findIndex(isData), 0, ...theirs.filter(isData));
  const spec = { ...object.spec, template: { ...template, spec: { ...template.spec, volumes } } };
  return { ...object, spec };
}

/** The changes to an object that the API server rejects. */
export function immutableChanges({ before, after }: Pair): Difference[] {
  if (after.kind === 'Job') return jobChanges(before, after);
  // The API server adds a status to a PVC template.
  return compareImmutableFields(before, after).filter(({ path }) => !path.endsWith('.status'));
}

/**
 * The API server adds defaults and labels to a Job. So that they do not show up as changes, this
 * compares with the last applied manifest, if kubectl has recorded one.
 */
function jobChanges(before: KubeObject, after: KubeObject): Difference[] {
  const record = lastApplied(before);
  const baseline: KubeObject = record ? JSON.parse(record) : before;
  const changes = compareImmutableFields(baseline, after);
  // Only the API server sets a UID, so a baseline that has one came from there.
  const hasServerDefaults = baseline.metadata.uid !== undefined;
  if (!hasServerDefaults) return changes;
  // A field that the new manifest lacks may be one of those defaults, so ignore all removals.
  return changes.filter((change) => change.after !== undefined);
}

function compareImmutableFields(before: KubeObject, after: KubeObject): Difference[] {
  const changes = differences(immutableSpec(before), immutableSpec(after));
  return changes.filter((change) => !isSameQuantity(change));
}

/** The path of a quantity, such as `resources.requests.storage` or `emptyDir.sizeLimit`. */
const QUANTITY_PATH = /\.(requests|limits)\.[\w-]+$|\.sizeLimit$/;

/** Whether only the notation differs, as in `1Gi` and `1024Mi`. */
const isSameQuantity = ({ path, before, after }: Difference) =>
  QUANTITY_PATH.test(path) && parseQuantity(before) === parseQuantity(after);
