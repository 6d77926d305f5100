import type { k8s } from '../../lib';

type Labels = Record<string, string>;

/** Whether a label selector matches these labels. */
export function selects(selector: k8s.LabelSelector, labels: Labels): boolean {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every((requirement) => meetsRequirement(labels, requirement))
  );
}

function meetsRequirement(labels: Labels, requirement: k8s.LabelSelectorRequirement): boolean {
  const { key, operator, values = [] } = requirement;
  switch (operator) {
    case 'In':
      return values.includes(labels[key]);
    case 'NotIn':
      return !values.includes(labels[key]);
    case 'Exists':
      return key in labels;
    default: // DoesNotExist
      return !(key in labels);
  }
}
