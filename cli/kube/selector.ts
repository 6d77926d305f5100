import type { k8s } from '../../lib';
import type { KubeObject, StatefulSet } from './objects';

type Labels = Record<string, string>;

/** Whether a label selector matches these labels. */
export function selects(selector: k8s.LabelSelector, labels: Labels): boolean {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every((requirement) => satisfies(labels[requirement.key], requirement))
  );
}

/** `Gt` and `Lt` occur only in the selectors for nodes. */
function satisfies(
  value: string | undefined,
  { operator, values = [] }: k8s.LabelSelectorRequirement,
): boolean {
  if (value === undefined) return operator === 'NotIn' || operator === 'DoesNotExist';
  switch (operator) {
    case 'In':
      return values.includes(value);
    case 'NotIn':
      return !values.includes(value);
    case 'Gt':
      return Number(value) > Number(values[0]);
    case 'Lt':
      return Number(value) < Number(values[0]);
    default:
      return operator === 'Exists';
  }
}

/** The labels that the selectors of all these StatefulSets have in common. */
export function sharedSelectorLabels(sets: readonly StatefulSet[]): Labels {
  const selectors = sets.map(({ spec }) => spec.selector.matchLabels ?? {});
  const shared = Object.entries(selectors[0]).filter(([key, value]) =>
    selectors.every((selector) => selector[key] === value),
  );
  return Object.fromEntries(shared);
}

/** Labels as kubectl takes them for a selector: `app=web,tier=front`. */
export const formatSelector = (labels: Labels): string =>
  Object.entries(labels)
    .map(([key, value]) => `${key}=${value}`)
    .join(',');

/** Selects a workload's pods. It ignores `matchExpressions`, so it may select more. */
export function podSelector(workload: KubeObject): string {
  const { spec } = workload as { spec?: { selector?: k8s.LabelSelector } };
  return formatSelector(spec?.selector?.matchLabels ?? {});
}
