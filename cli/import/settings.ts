// The first step of an import: matches the values against the chart's table of keys, adds the
// chart's defaults, and sets aside what has no effect.

import { isHarmless, isSwitch, type Keys, type Mode, type Rule } from './charts';
import type { Entry } from './entry';
import {
  isEmpty,
  isOn,
  isTree,
  type Leaf,
  leaves,
  merge,
  nest,
  type Path,
  type Tree,
} from './tree';

/** A key of a chart's table, with its value from the values or from the chart's defaults. */
export interface Setting {
  readonly key: string;
  readonly rule: Rule;
  readonly value: unknown;
  readonly isChartDefault?: boolean;
}

export const SAME_BY_DEFAULT = 'the release does the same by default';
const UNKNOWN_KEY =
  'import does not know this key in this version of the chart: check its spelling and level';
const RESTATED_DEFAULT = "a value that restates the chart's default counts as unset";

/** The inputs for which a blank value is off, instead of the chart's default. */
const OFF_IF_BLANK: readonly Rule[] = ['policy', 'openPolicy', 'openMetrics'];

/** Returns the settings that have an effect, in the table's order, and entries for the rest. */
export function findSettings(mode: Mode, values: Tree): { settings: Setting[]; entries: Entry[] } {
  const { valuesByKey, entries } = groupByKey(mode, values);
  const candidates = Object.keys(mode.keys).flatMap((key) => settingsOfKey(mode, key, valuesByKey));
  const offToggles = candidates.filter(disablesSection);
  const settings: Setting[] = [];
  for (const setting of candidates) {
    const { key, isChartDefault } = setting;
    const offToggle = offToggles.find((toggle) => controls(toggle.key, key));
    if (isEmpty(setting.value)) {
      entries.push({ key, isChartDefault, outcome: 'harmless', why: SAME_BY_DEFAULT });
    } else if (offToggle) {
      const why = `${offToggle.key} is not true`;
      entries.push({ key, isChartDefault, outcome: 'harmless', why });
    } else {
      settings.push(setting);
    }
  }
  return { settings, entries };
}

/** Assigns each leaf to the longest key of the table that covers it, and reports the others. */
function groupByKey(
  mode: Mode,
  values: Tree,
): { valuesByKey: Map<string, unknown>; entries: Entry[] } {
  const valuesByKey = new Map<string, unknown>();
  const entries: Entry[] = [];
  for (const leaf of leaves(values)) {
    const { path, value } = leaf;
    const prefixes = listPrefixes(path);
    const key = prefixes.filter((prefix) => Object.hasOwn(mode.keys, prefix)).at(-1);
    if (key === undefined) {
      if (!isEmpty(value)) entries.push(reportUnknownKey(mode.keys, path));
    } else if (!isHarmless(mode.keys[key]) && isBoilerplate(mode, leaf)) {
      entries.push({ key: path.join('.'), outcome: 'adjusted', why: RESTATED_DEFAULT });
    } else if (key === prefixes.at(-1)) {
      valuesByKey.set(key, value);
    } else {
      const pathBelowKey = path.slice(prefixes.indexOf(key) + 1);
      valuesByKey.set(key, merge(valuesByKey.get(key), nest(pathBelowKey, value)));
    }
  }
  return { valuesByKey, entries };
}

/** `['a', 'b', 'c']` has the prefixes `a`, `a.b` and `a.b.c`. */
function listPrefixes(path: Path): string[] {
  // Helm does not split a key at its dots, so a key that contains one must match no rule.
  const escaped = path.map((key) => key.replaceAll('.', '\\.'));
  return escaped.map((_, index) => escaped.slice(0, index + 1).join('.'));
}

/** Names the outermost unknown key, so that a misspelled section is reported only once. */
function reportUnknownKey(keys: Keys, path: Path): Entry {
  const isKnownSection = (prefix: string) =>
    Object.keys(keys).some((key) => key.startsWith(`${prefix}.`));
  const outermost = listPrefixes(path).find((prefix) => !isKnownSection(prefix));
  return { key: outermost ?? path.join('.'), outcome: 'dangerous', why: UNKNOWN_KEY };
}

/** Whether a leaf only repeats one of the defaults in `Mode.boilerplate`. */
function isBoilerplate({ boilerplate = {} }: Mode, { path, value }: Leaf): boolean {
  const key = path.join('.');
  return Object.entries(boilerplate).some(([suffix, defaultValue]) => {
    const isSameKey = key === suffix || key.endsWith(`.${suffix}`);
    return isSameKey && String(value) === String(defaultValue);
  });
}

/** Up to two settings: what the chart's default contributes, and then the user's value. */
function settingsOfKey(
  mode: Mode,
  key: string,
  valuesByKey: ReadonlyMap<string, unknown>,
): Setting[] {
  const rule = mode.keys[key];
  const isGiven = valuesByKey.has(key);
  const meansOff = isGiven && OFF_IF_BLANK.includes(rule) && isEmpty(valuesByKey.get(key));
  const value = meansOff ? false : valuesByKey.get(key);
  const implicitDefault = isSwitch(rule) ? false : undefined;
  const fromChart = remainingDefault(rule, mode.defaults[key] ?? implicitDefault, value);

  const settings: Setting[] = [];
  if (fromChart !== undefined) settings.push({ key, rule, value: fromChart, isChartDefault: true });
  if (isGiven) settings.push({ key, rule, value });
  return settings;
}

/** The part of a chart's default that the user's value does not override. */
function remainingDefault(rule: Rule, chartDefault: unknown, value: unknown): unknown {
  const isBlank = value === null || value === '';
  // A blank configuration removes the chart's directives.
  if (isBlank && rule === 'redisConf') return undefined;
  if (isBlank || value === undefined) return chartDefault;
  if (!isTree(chartDefault) || !isTree(value)) return undefined;
  const remaining = Object.entries(chartDefault).filter(([key]) => !Object.hasOwn(value, key));
  return Object.fromEntries(remaining);
}

/** Whether a setting is an `enabled: false` that makes the chart skip the rest of its section. */
function disablesSection({ key, rule, value }: Setting): boolean {
  // Without persistence or a password, a chart still reads other keys of those sections.
  if (rule === 'persistence' || rule === 'auth') return false;
  return key.endsWith('.enabled') && !isEmpty(value) && !isOn(value);
}

/** `metrics.enabled` controls every other key that begins with `metrics.`. */
function controls(toggle: string, key: string): boolean {
  const sectionPrefix = toggle.replace(/enabled$/, '');
  return key !== toggle && key.startsWith(sectionPrefix);
}
