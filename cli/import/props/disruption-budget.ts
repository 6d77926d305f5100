import { DISRUPTION_BUDGET } from '../charts';
import type { Conversion } from '../conversion';
import type { Setting } from '../settings';
import { valueAt } from '../tree';

export function turnsOffBudget({ rule, value }: Setting): boolean {
  const toggle = valueAt(value, 'create') ?? valueAt(value, 'enabled');
  return rule === DISRUPTION_BUDGET && toggle === false;
}

/** A release with replicas always has a PodDisruptionBudget, whatever the values say. */
export function reportAddedBudget(conversion: Conversion): void {
  const hasReplicas = (conversion.get('members') ?? conversion.get('membersPerShard')) !== 1;
  for (const setting of conversion.settings.filter(turnsOffBudget)) {
    if (hasReplicas)
      conversion.reportAdjusted(
        setting,
        'the release has a PodDisruptionBudget although the values turn it off, so a drain ' +
          'evicts one member at a time',
      );
    else conversion.reportHarmless(setting, 'a server without replicas has no PodDisruptionBudget');
  }
}
