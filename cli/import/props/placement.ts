import { HOST_LABEL, ZONE_LABEL } from '../../../lib/internal';
import type { Conversion } from '../conversion';
import type { Setting } from '../settings';
import { isEmpty, isOn, isTree, type Tree, toTree, treesIn, valueAt } from '../tree';

/** The zone label, and its name before Kubernetes 1.17. */
const ZONE_LABELS = [ZONE_LABEL, 'failure-domain.beta.kubernetes.io/zone'];

/**
 * Converts affinity and topology spread constraints. Their label selectors are not copied, because
 * they match the chart's pods. The release adds its own.
 */
export function convertPlacement(conversion: Conversion): void {
  const affinity = conversion.read('affinity');
  const preset = conversion.read('antiAffinity');
  if (affinity) {
    convertAffinity(conversion, affinity);
    conversion.reportHarmless(preset, `${affinity.key} takes precedence`);
  } else if (preset) {
    // A preset is `hard` or `soft`, or in redis-ha true or false.
    const isHard = isOn(preset.value) && preset.value !== 'soft';
    conversion.set('placement.antiAffinity', isHard ? 'REQUIRED' : 'PREFERRED', preset);
  }
  for (const setting of conversion.readAll('topologySpread')) convertSpread(conversion, setting);
}

/** Turns pod anti-affinity into the release's own props, and copies the rest of the affinity. */
function convertAffinity(conversion: Conversion, setting: Setting): void {
  const { podAntiAffinity, ...otherAffinity } = toTree(setting.value);
  const requiredKeys = listTopologyKeys(podAntiAffinity, 'required');
  const preferredKeys = listTopologyKeys(podAntiAffinity, 'preferred');
  const strength = requiredKeys.includes(HOST_LABEL) ? 'REQUIRED' : 'PREFERRED';
  conversion.set('placement.antiAffinity', strength, setting);
  if (requiredKeys.some(isZoneLabel)) conversion.set('placement.zoneSpread', 'REQUIRED');
  if (!isEmpty(otherAffinity)) conversion.set('placement.affinity', otherAffinity, setting);
  const isOtherTopology = (key: string) => key !== HOST_LABEL && !isZoneLabel(key);
  if ([...requiredKeys, ...preferredKeys].some(isOtherTopology))
    conversion.reportDangerous(
      setting,
      'members spread only over nodes and zones: set placement.topologySpreadConstraints',
    );
}

function listTopologyKeys(podAntiAffinity: unknown, strength: 'required' | 'preferred'): string[] {
  const terms = valueAt(podAntiAffinity, `${strength}DuringSchedulingIgnoredDuringExecution`);
  // A preferred term has a weight, and the term itself under `podAffinityTerm`.
  return treesIn(terms).map((term) => String(valueAt(term.podAffinityTerm ?? term, 'topologyKey')));
}

function isZoneLabel(topologyKey: unknown): boolean {
  return ZONE_LABELS.includes(String(topologyKey));
}

/** An even spread over zones, with `maxSkew: 1`, has its own prop. Other constraints are copied. */
function convertSpread(conversion: Conversion, setting: Setting): void {
  // The label selector is dropped, because it matches the chart's pods.
  for (const { labelSelector, ...constraint } of listConstraints(setting.value)) {
    if (isZoneLabel(constraint.topologyKey) && constraint.maxSkew === 1) {
      const strength = constraint.whenUnsatisfiable === 'DoNotSchedule' ? 'REQUIRED' : 'PREFERRED';
      conversion.set('placement.zoneSpread', strength, setting);
    } else {
      conversion.append('placement.topologySpreadConstraints', [constraint], setting);
      // The release's default is such a constraint too, and Kubernetes accepts only one.
      const isDefault = !conversion.has('placement.antiAffinity');
      if (isDefault && isRequiredOverNodes(constraint))
        conversion.set('placement.antiAffinity', 'NONE', setting);
    }
  }
}

function isRequiredOverNodes({ topologyKey, whenUnsatisfiable }: Tree): boolean {
  return topologyKey === HOST_LABEL && whenUnsatisfiable === 'DoNotSchedule';
}

/** Most charts have a list. redis-ha has one constraint, with an `enabled` key and defaults. */
function listConstraints(value: unknown): Tree[] {
  if (!isTree(value)) return treesIn(value);
  if (!isOn(value.enabled)) return [];
  return [
    {
      maxSkew: Number(value.maxSkew || 1),
      topologyKey: value.topologyKey || ZONE_LABEL,
      whenUnsatisfiable: value.whenUnsatisfiable || 'ScheduleAnyway',
    },
  ];
}
