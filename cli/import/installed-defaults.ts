// Import knows a chart's defaults only for some versions. An installed release knows its own.

import type { Chart, Mode, VersionRange } from './charts';
import { isOffIfBlank } from './settings';
import { isEmpty, merge, type Tree, valueAt } from './tree';

/**
 * The chart's mode for these values.
 *
 * @param computed for an installed release, the user's values merged into the chart's
 */
export function selectMode(chart: Chart, range: VersionRange, given: Tree, computed?: Tree): Mode {
  if (computed === undefined) return chart.selectMode(range, given);
  return withInstalledDefaults(chart.selectMode(range, merge(computed, given)), computed, given);
}

/** Replaces the defaults that import knows, and those of the switches, with the installed ones. */
function withInstalledDefaults(mode: Mode, computed: Tree, given: Tree): Mode {
  const defaults = { ...mode.defaults };
  for (const [key, rule] of Object.entries(mode.keys)) {
    const isSwitch = rule === 'auth' || (typeof rule === 'object' && 'switches' in rule);
    if (!isSwitch && mode.defaults[key] === undefined) continue;
    // Where the user has set a key, the computed value is theirs.
    if (valueAt(given, key) !== undefined) continue;
    const value = valueAt(computed, key);
    if (value === undefined) continue;
    if (!isEmpty(value)) defaults[key] = value;
    else if (isOffIfBlank(key, rule)) defaults[key] = undefined;
  }
  return { ...mode, defaults };
}
