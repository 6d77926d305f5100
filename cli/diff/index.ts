import type { Consequence } from './consequence';
import { oneWay, unreadableData } from './data';
import { describe, differences } from './differences';
import { leftovers } from './leftovers';
import {
  current,
  isOfRelease,
  type Manifest,
  type Pair,
  pairsOf,
  titleOf,
  without,
} from './manifest';
import { replacedPods, scaledPods } from './pods';
import { immutableChanges, immutableFields } from './refusals';
import { foreignObjects, notTakenOver } from './takeover';

export type { Consequence } from './consequence';
export { isOfRelease, type Manifest, pairsOf, without } from './manifest';
export { withImmutableFields } from './refusals';

/** What an apply of changed manifests does to installed releases. */
export interface Changes {
  /** Changes that Kubernetes refuses, and data that the new server cannot read. */
  readonly impossible: readonly Consequence[];
  readonly pods: readonly Consequence[];
  /** Objects that stay although the manifests no longer have them. */
  readonly left: readonly Consequence[];
  readonly others: readonly Consequence[];
}

/**
 * Compares the objects of releases before and after a change.
 *
 * @param installed the manifests that were applied last, or the objects of the cluster, with those of others that have the same names
 * @param after the manifests that will be applied
 */
export function changesOf(installed: readonly Manifest[], after: readonly Manifest[]): Changes {
  const before = current(installed);
  const pairs = pairsOf(before.filter(isOfRelease), after);
  const workloads = pairs.filter(
    ({ after: { kind } }) => kind === 'StatefulSet' || kind === 'Deployment',
  );
  const added = without(after, before);
  return {
    impossible: [...pairs.flatMap(immutableChanges), ...pairs.flatMap(unreadableData)],
    pods: [
      ...workloads.flatMap((pair) => [...replacedPods(pair, pairs), ...scaledPods(pair)]),
      ...pairs.flatMap(oneWay),
      ...pairs.flatMap(notTakenOver),
    ],
    left: leftovers(without(before, after), pairs),
    others: [
      ...foreignObjects(before, after),
      ...pairs.flatMap(otherChanges),
      ...(added.length > 0 ? [{ what: `new: ${added.map(titleOf).join(', ')}` }] : []),
    ],
  };
}

/** Changes that replace no pod. */
function otherChanges({ before, after }: Pair): Consequence[] {
  const changes = differences(remainder(before), remainder(after)).map(describe);
  return changes.length === 0 ? [] : [{ what: `${titleOf(after)}: ${changes.join(', ')}` }];
}

/** An object without what the other parts tell, and without what only the cluster writes. */
function remainder(object: Manifest): object {
  const { metadata, spec } = object;
  const covered = ['template', 'replicas', ...Object.keys(immutableFields(object))];
  const { 'app.kubernetes.io/version': _, ...labels } = metadata.labels ?? {};
  const annotations = Object.entries(metadata.annotations ?? {}).filter(
    ([name]) => !/^(kubectl|deployment)\.kubernetes\.io\//.test(name),
  );
  return {
    labels,
    annotations: Object.fromEntries(annotations),
    spec: Object.fromEntries(
      Object.entries(spec ?? {}).filter(([name]) => !covered.includes(name)),
    ),
  };
}
