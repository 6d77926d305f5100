import {
  declared,
  isOfRelease,
  type Manifest,
  pairsOf,
  referenceOf,
  without,
} from '../../kube/manifest';
import { type Effect, objectEffects, podEffects } from './effects';
import { type Plan, plansOf } from './plan';
import type { Cluster } from './rendered-release';

export {
  declared,
  isOfRelease,
  isVersioned,
  lastApplied,
  type Manifest,
  pairsOf,
  podNames,
  referenceOf,
  releaseOf,
  without,
} from '../../kube/manifest';
export { differences } from './differences';
export { replacesPods } from './findings';
export { bytes, withImmutableFields } from './immutable';
export { mergedPlan, type Plan } from './plan';
export { type Cluster, Facts, isSameKey, type SecretKey } from './rendered-release';
export { type Action, STEPS, type Step, stepsOf } from './steps';
export { propsOf, type Row, stopsAll, TABLE } from './table';
export { keptServiceFields } from './takeover';
export { summaryOf, textOf } from './text';

/** The effects of applying changed manifests to installed releases. */
export interface Changes {
  readonly plans: readonly Plan[];
  readonly pods: readonly Effect[];
  readonly objects: readonly Effect[];
  readonly added: readonly Manifest[];
  /** Objects of another owner, such as a Helm chart, that the manifests overwrite. */
  readonly taken: readonly Manifest[];
  /** Objects that are no longer in the manifests, but that no step deletes. */
  readonly left: readonly Manifest[];
}

/**
 * Compares the objects of releases before and after a change.
 *
 * @param installed the last applied manifests, or the objects on the cluster, including
 * those of other owners that have the same names
 * @param after the manifests that will be applied
 */
export function changesOf(
  installed: readonly Manifest[],
  after: readonly Manifest[],
  cluster?: Cluster,
): Changes {
  const before = declared(installed);
  const own = before.filter(isOfRelease);
  const pairs = pairsOf(own, after);
  const plans = plansOf(own, after, cluster);
  const deleted = plans
    .flatMap(({ steps }) => steps.flatMap(({ actions }) => actions))
    .flatMap((action) => (action.kind === 'delete' ? action.objects : []));
  return {
    plans,
    pods: pairs.flatMap((pair) => podEffects(pair, pairs)),
    objects: pairs.flatMap((pair) => objectEffects(pair, pairs)),
    added: without(after, before),
    taken: pairsOf(without(before, own), after).map((pair) => pair.after),
    left: without(own, after).filter((each) => !deleted.includes(referenceOf(each))),
  };
}
