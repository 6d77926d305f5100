import type { k8s } from '../../../lib';

/** Whether a label selector matches these labels. */
export function selects(selector: k8s.LabelSelector, labels: Record<string, string>): boolean {
  const { matchLabels = {}, matchExpressions = [] } = selector;
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values = [] }) => {
      const matches = operator.endsWith('In') ? values.includes(labels[key]) : key in labels;
      return matches === ['In', 'Exists'].includes(operator);
    })
  );
}
