import type { Keys, VersionRange } from './charts';
import { ineffective } from './charts/rule';
import { isOn } from './switch';
import { isEmpty, type Tree, valueAt } from './tree';

/**
 * Marks the settings below each disabled section as having no effect, as in the chart. Sections
 * whose `enabled` key is a named input, and `tls`, are left to the code that reads them.
 */
export function withoutDisabledSections(range: VersionRange, values: Tree): VersionRange {
  const at = (key: string) => valueAt(values, key.split('.'));
  const all = Object.entries(range.keys);
  const toggles = all.flatMap(([key, rule]) => {
    if (!key.endsWith('.enabled') || key === 'tls.enabled' || typeof rule === 'string') return [];
    const isSwitch = 'switches' in rule;
    const value = isEmpty(at(key)) ? (range.defaults[key] ?? !isSwitch) : at(key);
    return isOn(value) ? [] : [key];
  });
  const toggleOf = (key: string) =>
    toggles.find((toggle) => key !== toggle && key.startsWith(toggle.replace(/enabled$/, '')));
  const keys: Keys = Object.fromEntries(
    all.map(([key, rule]) => {
      const toggle = toggleOf(key);
      const isHarmless =
        typeof rule === 'object' && 'omitted' in rule && rule.omitted !== 'dangerous';
      return [key, toggle && !isHarmless ? ineffective(`${toggle} is not true`) : rule];
    }),
  );
  // The default of a toggle that sets no prop is of no use in the report.
  const isOnlyToggle = (key: string) => toggles.includes(key) && 'omitted' in Object(keys[key]);
  const defaults = Object.entries(range.defaults).filter(
    ([key]) => !toggleOf(key) && !isOnlyToggle(key),
  );
  return { ...range, keys, defaults: Object.fromEntries(defaults) };
}
