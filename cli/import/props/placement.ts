import type { Conversion, Setting } from '../conversion';
import { isEmpty, isOn, isTree, merge, type Tree, trees, valueAt } from '../tree';

const HOST = 'kubernetes.io/hostname';
/** The second form is the label before Kubernetes 1.17. */
const ZONE = /^(topology|failure-domain\.beta)\.kubernetes\.io\/zone$/;

/** Converts affinity and spread. Their selectors go, because they match the chart's pods. */
export function convertPlacement(conversion: Conversion): void {
  const [affinity, preset] = [conversion.one('affinity'), conversion.one('antiAffinity')];
  if (affinity) {
    convertAffinity(conversion, affinity);
    conversion.ignore(preset, `${affinity.key} takes precedence`);
  } else if (preset) {
    const isHard = isOn(preset.value) && preset.value !== 'soft';
    conversion.set('placement.antiAffinity', isHard ? 'REQUIRED' : 'PREFERRED', preset);
  }
  for (const setting of conversion.all('spread'))
    for (const { labelSelector, ...constraint } of listConstraints(setting.value)) {
      const strength = constraint.whenUnsatisfiable === 'DoNotSchedule' ? 'REQUIRED' : 'PREFERRED';
      if (ZONE.test(String(constraint.topologyKey)) && constraint.maxSkew === 1)
        conversion.set('placement.zoneSpread', strength, setting);
      else conversion.append('placement.topologySpreadConstraints', [constraint], setting);
    }
}

function convertAffinity(conversion: Conversion, setting: Setting): void {
  const { podAntiAffinity, ...others } = merge(setting.value);
  const [required, preferred] = ['required', 'preferred'].map((strength) =>
    trees(valueAt(podAntiAffinity, `${strength}DuringSchedulingIgnoredDuringExecution`)).map(
      (term) => String(valueAt(term.podAffinityTerm ?? term, 'topologyKey')),
    ),
  );
  const strength = required.includes(HOST) ? 'REQUIRED' : 'PREFERRED';
  conversion.set('placement.antiAffinity', strength, setting);
  if (required.some((key) => ZONE.test(key))) conversion.set('placement.zoneSpread', 'REQUIRED');
  if (!isEmpty(others)) conversion.set('placement.affinity', others, setting);
  if ([...required, ...preferred].some((key) => key !== HOST && !ZONE.test(key)))
    conversion.warn(
      setting,
      'members spread only over nodes and zones: set placement.topologySpreadConstraints',
    );
}

/** Accepts a list, or redis-ha's single constraint with its `enabled` key and defaults. */
function listConstraints(value: unknown): Tree[] {
  if (!isTree(value)) return trees(value);
  const constraint = {
    maxSkew: Number(value.maxSkew || 1),
    topologyKey: value.topologyKey || 'topology.kubernetes.io/zone',
    whenUnsatisfiable: value.whenUnsatisfiable || 'ScheduleAnyway',
  };
  return isOn(value.enabled) ? [constraint] : [];
}
