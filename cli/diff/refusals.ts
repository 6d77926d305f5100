import type { Consequence } from './consequence';
import { type Difference, describe, differences } from './differences';
import { deletion } from './leftovers';
import { type Manifest, type Pair, type Spec, titleOf } from './manifest';

/**
 * The fields that Kubernetes changes in place, for kinds that also have immutable fields. For a StatefulSet, the API
 * server's error message lists them.
 */
const MUTABLE_FIELDS: { readonly [kind: string]: readonly string[] } = {
  StatefulSet: [
    'replicas',
    'ordinals',
    'template',
    'updateStrategy',
    'revisionHistoryLimit',
    'persistentVolumeClaimRetentionPolicy',
    'minReadySeconds',
  ],
  Job: [
    'parallelism',
    'backoffLimit',
    'activeDeadlineSeconds',
    'ttlSecondsAfterFinished',
    'suspend',
  ],
};

/** What Kubernetes refuses to change in place, and what to do instead. */
export function immutableChanges(pair: Pair): Consequence[] {
  const { after } = pair;
  const refused = refusedIn(pair);
  if (after.kind !== 'Job')
    return refused.map((difference) => ({
      what: `${titleOf(after)}: ${describe(difference)}`,
      advice: adviceOf(difference),
    }));
  if (refused.length === 0) return [];
  const advice = `delete it first, then it runs again: ${deletion(after.metadata.namespace, [`job/${after.metadata.name}`])}`;
  return [{ what: `${titleOf(after)}: ${refused.map(describe).join(', ')}`, advice }];
}

function refusedIn({ before, after }: Pair): Difference[] {
  const all = differences(immutableFields(before), immutableFields(after));
  // The cluster adds a status to claim templates, and defaults and labels to the pod of a Job.
  return all.filter((each) =>
    after.kind === 'Job' ? each.after !== undefined : !each.path.endsWith('.status'),
  );
}

function adviceOf({ path, before, after }: Difference): string {
  if (path.endsWith('.resources.requests.storage') && bytes(before) < bytes(after))
    return 'enlarge the claims, then replace the StatefulSet without its pods: docs/how-to/operate.md#change-the-size';
  return 'keep the old value, or make a release with another name and copy the data';
}

const SUFFIXES = ['Ki', 'Mi', 'Gi', 'Ti', 'Pi'];

/** The bytes of a volume, to compare two of them. */
function bytes(size: unknown): number {
  const [, digits, suffix] = /^([\d.]+)(.*)$/.exec(String(size)) ?? [];
  return Number(digits) * 1024 ** (SUFFIXES.indexOf(suffix) + 1);
}

/** The fields of an object that Kubernetes never changes. */
export function immutableFields({ kind, spec = {} }: Manifest): Spec {
  const mutable = MUTABLE_FIELDS[kind];
  return Object.fromEntries(
    Object.entries(spec).filter(([name]) => mutable !== undefined && !mutable.includes(name)),
  );
}

/** An object with the immutable fields of another one. */
export function withImmutableFields(object: Manifest, other: Manifest): Manifest {
  if (MUTABLE_FIELDS[object.kind] === undefined) return object;
  const mutable = Object.entries(object.spec ?? {}).filter(([name]) =>
    MUTABLE_FIELDS[object.kind].includes(name),
  );
  return { ...object, spec: { ...Object.fromEntries(mutable), ...immutableFields(other) } };
}
