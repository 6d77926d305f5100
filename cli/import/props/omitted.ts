import type { Omitted, Rule } from '../charts';
import { isOff } from '../switch';
import type { Translation } from '../translation';
import { isEmpty, isTree, valueAt } from '../tree';

/** Reports each value that is not carried over, with the reason. */
export function omitted(translation: Translation): void {
  for (const chartValue of translation.chartValues) {
    if (!isOmitted(chartValue.rule)) continue;
    const { omitted: outcome, why } = chartValue.rule;
    const isNothing = outcome === 'without effect' ? isEmpty : isEmptyOrOff;
    const isWholeValueEmpty = isNothing(chartValue.value);
    for (const { key, below } of chartValue.leaves)
      translation.addEntry(
        key,
        isWholeValueEmpty || isNothing(valueAt(chartValue.value, below))
          ? { outcome: 'default' }
          : { outcome, why },
      );
  }
}

function isOmitted(rule: Rule): rule is Omitted {
  return typeof rule === 'object' && 'omitted' in rule;
}

/** Whether a value asks for nothing: it is empty or switched off. */
function isEmptyOrOff(value: unknown): boolean {
  if (isTree(value))
    return (
      isEmpty(value) ||
      isOff(value.enabled) ||
      isOff(value.create) ||
      Object.values(value).every(isEmptyOrOff)
    );
  return (
    isEmpty(value) || isOff(value) || ['None', 'auto', 'ClusterIP', 0].includes(value as string)
  );
}
