// The first step of an import. Each supported chart has a table with a rule for each of its keys
// (see charts/rule.ts). This file matches the values against that table, adds the chart's defaults,
// and sets aside the keys that have no effect.

import { isHarmless, type Keys, type Mode, type Rule } from './charts';
import type { Entry, Subject } from './entry';
import { isEmpty, isOn, isTree, type Leaf, leaves, type Path, setValueAt, type Tree } from './tree';

/** A key of a chart, its rule, and its value, which is either the user's or the chart's default. */
export interface Setting extends Subject {
  readonly rule: Rule;
  readonly value: unknown;
}

export const SAME_BY_DEFAULT = 'the release does the same by default';
const UNKNOWN_KEY =
  'import does not know this key in this version of the chart: check its spelling and level';
const BLANK_ARCHITECTURE =
  'a blank selects neither mode, so check the members: write standalone or replication';
const RESTATED_DEFAULT = "the chart's own default counts as unset";

/** The inputs that are booleans, although their keys need not end in `enabled`. */
const BOOLEAN_INPUTS: readonly Rule[] = [
  'auth',
  'sentinelAuth',
  'sentinelPasswordEnabled',
  'tlsRequireClientCert',
];

/** The inputs that a template leaves out if they are blank. */
const OPTIONAL_INPUTS: readonly Rule[] = ['redisConf', 'disabledCommands', 'antiAffinity'];

export function isBoolean(key: string, rule: Rule): boolean {
  if (typeof rule === 'object' && 'type' in rule && rule.type === 'flag') return true;
  return (
    key.endsWith('.enabled') || key.endsWith('.allowExternal') || BOOLEAN_INPUTS.includes(rule)
  );
}

/**
 * In Helm, a null or blank value removes the chart's default, and so turns its feature off. For the
 * other keys, such as a name or a size, the template has a fallback, or the chart does not install.
 */
export function isOffIfBlank(key: string, rule: Rule): boolean {
  const isDirective = typeof rule === 'object' && 'directive' in rule;
  return isBoolean(key, rule) || isDirective || OPTIONAL_INPUTS.includes(rule);
}

/** Returns the settings that have an effect, in the table's order, and entries for the others. */
export function findSettings(mode: Mode, values: Tree): { settings: Setting[]; entries: Entry[] } {
  const { valuesByKey, entries } = groupByKey(mode, values);
  const candidates = Object.keys(mode.keys).flatMap((key) => settingsOfKey(mode, key, valuesByKey));
  const disabledToggles = candidates.filter(disablesSection);
  const settings: Setting[] = [];
  for (const setting of candidates) {
    const { key, isChartDefault } = setting;
    const disabledToggle = disabledToggles.find((toggle) => isControlledBy(key, toggle.key));
    const leaveOut = (reason: string) =>
      entries.push({ key, isChartDefault, outcome: 'harmless', reason });
    if (isEmpty(setting.value)) leaveOut(SAME_BY_DEFAULT);
    else if (disabledToggle) leaveOut(`${disabledToggle.key} is not true`);
    else settings.push(setting);
  }
  return { settings, entries };
}

/**
 * Assigns each leaf of the values to the most specific key of the table that contains it: the leaf
 * `podLabels.team` belongs to `podLabels`. A leaf that is unknown, or that only repeats a default,
 * gets a report entry instead.
 */
function groupByKey(
  mode: Mode,
  values: Tree,
): { valuesByKey: Map<string, unknown>; entries: Entry[] } {
  const valuesByKey = {};
  const entries: Entry[] = [];
  for (const leaf of leaves(values)) {
    const { path, value } = leaf;
    const prefixes = listPrefixes(path);
    const knownPrefixes = prefixes.filter((prefix) => Object.hasOwn(mode.keys, prefix));
    const key = knownPrefixes.at(-1);

    if (key === undefined) {
      if (!isEmpty(value)) entries.push(unknownKeyEntry(mode.keys, path));
    } else if (key === 'architecture' && isEmpty(value)) {
      entries.push({ key, outcome: 'dangerous', reason: BLANK_ARCHITECTURE });
    } else if (!isHarmless(mode.keys[key]) && isBoilerplate(mode, leaf)) {
      entries.push({ key: path.join('.'), outcome: 'adjusted', reason: RESTATED_DEFAULT });
    } else {
      const pathBelowKey = path.slice(prefixes.indexOf(key) + 1);
      setValueAt(valuesByKey, [key, ...pathBelowKey], value);
    }
  }
  return { valuesByKey: new Map(Object.entries(valuesByKey)), entries };
}

/** `['a', 'b', 'c']` has the prefixes `a`, `a.b` and `a.b.c`. */
function listPrefixes(path: Path): string[] {
  // Helm does not split a key at its dots: the single key `auth.enabled: false` does not disable
  // auth. Escape such dots, so that the key matches no rule.
  const escaped = path.map((key) => key.replaceAll('.', '\\.'));
  return escaped.map((_, index) => escaped.slice(0, index + 1).join('.'));
}

/**
 * The entry names the outermost unknown key, so that a misspelled section appears only once:
 * `metrcs` for both `metrcs.enabled` and `metrcs.port`.
 */
function unknownKeyEntry(keys: Keys, path: Path): Entry {
  const isKnownSection = (prefix: string) =>
    Object.keys(keys).some((key) => key.startsWith(`${prefix}.`));
  const outermost = listPrefixes(path).find((prefix) => !isKnownSection(prefix));
  return { key: outermost ?? path.join('.'), outcome: 'dangerous', reason: UNKNOWN_KEY };
}

/** Whether a leaf only repeats one of the defaults in `Mode.boilerplate`. */
function isBoilerplate({ boilerplate = {} }: Mode, { path, value }: Leaf): boolean {
  const key = path.join('.');
  return Object.entries(boilerplate).some(([suffix, defaultValue]) => {
    const isSameKey = key === suffix || key.endsWith(`.${suffix}`);
    return isSameKey && String(value) === String(defaultValue);
  });
}

/**
 * Up to two settings: what is left of the chart's default, and then the user's value. If the
 * default is `{ a: 1, b: 2 }` and the user has `{ b: 3 }`, their values are `{ a: 1 }` and
 * `{ b: 3 }`.
 */
function settingsOfKey(
  mode: Mode,
  key: string,
  valuesByKey: ReadonlyMap<string, unknown>,
): Setting[] {
  const rule = mode.keys[key];
  const isGiven = valuesByKey.has(key);
  const value = isGiven ? readBlank(key, rule, valuesByKey.get(key)) : undefined;
  // A switch is off unless the chart has another default for it.
  const isSwitch = typeof rule === 'object' && 'switches' in rule;
  const implicitDefault = isSwitch ? false : undefined;
  const chartDefault = mode.defaults[key] ?? implicitDefault;
  const fromChart = remainingDefault(chartDefault, value, isOffIfBlank(key, rule));

  const settings: Setting[] = [];
  if (fromChart !== undefined) settings.push({ key, rule, value: fromChart, isChartDefault: true });
  if (isGiven) settings.push({ key, rule, value });
  return settings;
}

/** What a blank value means if it has an effect of its own. Any other value stays as it is. */
function readBlank(key: string, rule: Rule, value: unknown): unknown {
  if (!isEmpty(value)) return value;
  if (isBoolean(key, rule)) return false;
  // Kubernetes runs one pod unless a StatefulSet says otherwise.
  if (rule === 'members') return 1;
  const isSave = typeof rule === 'object' && 'directive' in rule && rule.directive === 'save';
  return isSave ? '""' : value;
}

/** The part of a chart's default that the user's value does not override. */
function remainingDefault(chartDefault: unknown, value: unknown, blankIsOff: boolean): unknown {
  const isBlank = value === null || value === '';
  if (isBlank && blankIsOff) return undefined;
  if (isBlank || value === undefined) return chartDefault;
  // Helm merges two maps key by key. Any other value replaces the whole default.
  if (!isTree(chartDefault) || !isTree(value)) return undefined;
  const remaining = Object.entries(chartDefault).filter(([key]) => !Object.hasOwn(value, key));
  return Object.fromEntries(remaining);
}

/** Whether a setting is an `enabled: false` that makes the chart skip the rest of its section. */
function disablesSection({ key, rule, value }: Setting): boolean {
  // A chart reads some keys of these two sections even if they are disabled. For example,
  // `persistence.sizeLimit` is for the emptyDir that it then uses.
  if (rule === 'persistence' || rule === 'auth') return false;
  return key.endsWith('.enabled') && !isEmpty(value) && !isOn(value);
}

/** `metrics.enabled` controls every other key that begins with `metrics.`. */
function isControlledBy(key: string, toggle: string): boolean {
  const sectionPrefix = toggle.replace(/enabled$/, '');
  return key !== toggle && key.startsWith(sectionPrefix);
}
