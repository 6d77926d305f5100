import type { k8s } from '../../lib';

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
