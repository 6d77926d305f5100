import type { InputName, Rule, VersionRange } from './charts';
import type { Entry } from './entry';
import { isEmpty, isTree, type Leaf, leavesOf, type Path, put, type Tree, valueAt } from './tree';

/**
 * A chart value that one rule covers, including nested keys. It comes from the file or a default.
 */
export interface ChartValue {
  /** The key as the chart has it. */
  readonly key: string;
  readonly rule: Rule;
  readonly value: unknown;
  /** The leaf keys, each with its full name in the file and its path under the rule's key. */
  readonly leaves: readonly { readonly key: string; readonly below: Path }[];
  /** Whether the value is a chart default rather than from the file. */
  readonly isChartDefault: boolean;
}

/** An entry without its key. */
export type EntryDetails = Omit<Entry, 'key' | 'isChartDefault' | 'prop'> & {
  readonly prop?: PropPath;
};

/** A prop's path in a release file, as a list or a dotted string. */
export type PropPath = string | Path;

/** A release file under construction, and the outcome for each chart value. */
export class Translation {
  /** The content of the release file. */
  public readonly release: { [prop: string]: unknown } = {};
  /** The values that have a rule, in the order of the chart's table. */
  public readonly chartValues: readonly ChartValue[];
  /** The outcome for each value. */
  public entries: Entry[] = [];
  /** The steps that the user must take before applying the release. */
  public readonly steps: string[] = [];
  /** The values that the chart does not have, each with its key in the file. */
  public readonly unknownValues: (Leaf & { readonly key: string })[] = [];

  /**
   * @param range the keys of the chart and its defaults
   * @param values the values of the chart
   * @param inFile the whole key in the file for a path in the values
   * @param unknown the entry for a key that the chart does not have
   */
  public constructor(
    private readonly range: VersionRange,
    values: Tree,
    inFile: (path: Path) => string,
    unknown: (path: Path) => EntryDetails,
  ) {
    const found = new Map<string, { path: Path; leaves: ChartValue['leaves'] }>();
    for (const { path, value } of Object.keys(values).length > 0 ? leavesOf(values) : []) {
      const ruled = path
        .map((_, index) => path.slice(0, path.length - index))
        .find((each) => Object.hasOwn(range.keys, each.join('.')));
      if (ruled?.some((step) => step.includes('.'))) {
        this.addEntry(inFile(path), { outcome: 'dangerous', why: DOTTED });
      } else if (ruled) {
        const key = ruled.join('.');
        const leaf = { key: inFile(path), below: path.slice(ruled.length) };
        found.set(key, { path: ruled, leaves: [...(found.get(key)?.leaves ?? []), leaf] });
      } else {
        const isGroup = Object.keys(range.keys).some((key) => key.startsWith(`${path.join('.')}.`));
        const details: EntryDetails =
          isGroup && isEmpty(value) ? { outcome: 'default' } : unknown(path);
        this.addEntry(inFile(path), details);
        if (details.outcome === 'without effect')
          this.unknownValues.push({ key: inFile(path), path, value });
      }
    }
    this.chartValues = Object.entries(range.keys).flatMap(([key, rule]) => {
      const { path, leaves } = found.get(key) ?? {};
      const value = path && effective(rule, valueAt(values, path));
      const inValues = leaves && { key, rule, value, leaves, isChartDefault: false };
      const missing = missingDefaults(range.defaults[key], inValues?.value);
      return [
        ...(inValues ? [inValues] : []),
        ...(missing === undefined
          ? []
          : [{ key, rule, value: missing, leaves: [{ key, below: [] }], isChartDefault: true }]),
      ];
    });
  }

  /** Whether the chart has a key for an input, set or not. */
  public hasInput(input: InputName): boolean {
    return Object.values(this.range.keys).includes(input);
  }

  /** An input's values. Empty ones are reported and omitted. */
  public all(input: InputName): ChartValue[] {
    return this.nonEmpty(this.chartValues.filter(({ rule }) => rule === input));
  }

  /** An input's effective value: the first in the table. The others are reported. */
  public one(input: InputName): ChartValue | undefined {
    return this.first(this.all(input));
  }

  /** The values that are not empty. The others are reported. */
  public nonEmpty(chartValues: readonly ChartValue[]): ChartValue[] {
    for (const each of chartValues)
      if (isEmpty(each.value)) this.addEntries(each, { outcome: 'default' });
    return chartValues.filter(({ value }) => !isEmpty(value));
  }

  /** The first value. The others are reported. */
  public first([first, ...others]: readonly ChartValue[]): ChartValue | undefined {
    for (const each of others) {
      if (JSON.stringify(each.value) === JSON.stringify(first.value))
        this.addEntries(each, {
          outcome: 'taken over',
          why: `the value is the same as ${first.key}`,
        });
      else if (lastKeys(each) === lastKeys(first))
        this.addEntries(each, {
          outcome: 'not possible',
          why: `the release has one setting for both keys, and uses ${first.key}`,
        });
      else
        this.addEntries(each, { outcome: 'without effect', why: `${first.key} takes precedence` });
    }
    return first;
  }

  /** Records an outcome for each of a value's keys. */
  public addEntries(chartValue: ChartValue | undefined, details: EntryDetails): undefined {
    for (const { key } of chartValue?.leaves ?? [])
      this.addEntry(key, details, chartValue?.isChartDefault);
  }

  /** Records an outcome for one key. */
  public addEntry(key: string, { prop, ...details }: EntryDetails, isChartDefault = false): void {
    this.entries.push({
      key,
      ...details,
      prop: prop === undefined ? undefined : stepsOf(prop),
      isChartDefault,
    });
  }

  /** Adds an entry for a part of the values that a prop comes from. */
  public addPart(prop: PropPath, details: EntryDetails): void {
    const from = this.entries.filter((entry) => isBelow(entry, prop));
    for (const key of new Set(from.map((entry) => entry.key))) this.addEntry(key, details);
  }

  /**
   * Reports that an element of a list is omitted. If each element has its own entries, as users do,
   * those of this element are replaced. Otherwise, the values of the list get one more entry.
   */
  public omitElement(list: Path, index: number, details: EntryDetails): void {
    const parts = [
      ...new Set(
        this.entries.filter((entry) => isBelow(entry, list)).flatMap(({ part }) => part ?? []),
      ),
    ];
    const elements = this.get(list) as unknown[];
    if (parts.length !== elements.length)
      this.addPart(list, { part: `element ${index + 1}`, ...details });
    else
      this.entries = this.entries.map((entry) =>
        entry.part === parts[index] ? { ...entry, ...details, prop: undefined } : entry,
      );
    this.set(
      list,
      elements.filter((_, at) => at !== index),
    );
  }

  /** Adds a step, once. */
  public addStep(text: string): void {
    if (!this.steps.includes(text)) this.steps.push(text);
  }

  /** Reassigns a prop's entries to another prop. */
  public move(prop: PropPath, to: PropPath): void {
    this.updateEntries(prop, { prop: stepsOf(to) });
  }

  /** The value of a prop. */
  public get(prop: PropPath): unknown {
    return valueAt(this.release, stepsOf(prop));
  }

  /** Sets a prop, and reports the values that it comes from. */
  public set(prop: PropPath, value: unknown, ...from: readonly (ChartValue | undefined)[]): void {
    put(this.release, stepsOf(prop), value);
    for (const each of from) this.addEntries(each, { outcome: 'taken over', prop });
  }

  /**
   * Removes a prop with everything below it, and updates the entries of the values that it came
   * from.
   */
  public drop(prop: PropPath, details: Pick<EntryDetails, 'outcome' | 'why'>): void {
    put(this.release, stepsOf(prop), undefined);
    this.updateEntries(prop, { ...details, prop: undefined });
  }

  /**
   * Changes a prop to a value that works, and updates the entries of the values that it came from.
   *
   * @param cause the prop whose values are the reason, if it is another one
   */
  public change(prop: PropPath, value: unknown, why: string, cause: PropPath = prop): void {
    put(this.release, stepsOf(prop), value);
    const isOther = stepsOf(cause).some((step, index) => step !== stepsOf(prop)[index]);
    if (isOther) this.updateEntries(cause, { why: `${why}, so ${propText(prop)} is ${value}` });
    this.updateEntries(prop, { outcome: 'changed', why });
  }

  /**
   * Ends the translation: a value whose prop was removed gets the outcome `default`, and each value
   * without an entry gets one.
   */
  public end(): void {
    const reported = new Set(this.entries.map(({ key }) => key));
    const open = this.chartValues.filter(
      ({ isChartDefault, leaves }) =>
        !isChartDefault && leaves.some(({ key }) => !reported.has(key)),
    );
    for (const each of open)
      this.addEntries(each, { outcome: 'without effect', why: 'other values override this key' });
    const isGone = ({ outcome, prop }: Entry) =>
      outcome === 'taken over' && prop !== undefined && this.get(prop) === undefined;
    // A value that is dangerous as a whole needs no milder entry.
    const id = ({ key, part }: Entry) => JSON.stringify([key, part]);
    const dangers = new Set(this.entries.filter(({ outcome }) => outcome === 'dangerous').map(id));
    const unique = new Map(this.entries.map((entry) => [JSON.stringify(entry, FIELDS), entry]));
    const needed = [...unique.values()].filter(
      (entry) => entry.outcome === 'dangerous' || entry.prop || !dangers.has(id(entry)),
    );
    this.entries = needed.map((entry) =>
      isGone(entry) ? { ...entry, outcome: 'default', prop: undefined } : entry,
    );
  }

  private updateEntries(
    prop: PropPath,
    details: Partial<Pick<Entry, 'outcome' | 'why' | 'prop'>>,
  ): void {
    this.entries = this.entries.map((entry) =>
      isBelow(entry, prop) ? { ...entry, ...details } : entry,
    );
  }
}

/** Such a key may also have been copied from `--set`, where it does have an effect. */
const DOTTED =
  'Helm ignores a key with dots in a values file, and so does import: if the setting should ' +
  'apply, write it as nested keys, and import again';

/** In Helm, a blank value removes the default, so a blank `allowExternal` closes the policy. */
function effective(rule: Rule, value: unknown): unknown {
  return (rule === 'openPolicy' || rule === 'openMetrics') && isEmpty(value) ? false : value;
}

/** The fields that tell entries apart, in a fixed order. */
const FIELDS = ['key', 'part', 'outcome', 'prop', 'why', 'isChartDefault'];

function isBelow(entry: Entry, prop: PropPath): boolean {
  return entry.prop !== undefined && stepsOf(prop).every((step, at) => entry.prop?.[at] === step);
}

/**
 * The key without its section: of `master.persistence.size` and `replica.persistence.size`, it is
 * the same.
 */
function lastKeys({ key }: ChartValue): string {
  return key.replace(/^\w+\./, '');
}

/** Formats a prop path as in error messages: `redisConfig['rename-command KEYS']`. */
export function propText(prop: PropPath): string {
  return stepsOf(prop).reduce((path, step) => {
    if (!/^[a-zA-Z]\w*$/.test(step)) return `${path}['${step}']`;
    return path === '' ? step : `${path}.${step}`;
  }, '');
}

function stepsOf(prop: PropPath): Path {
  return typeof prop === 'string' ? prop.split('.') : prop;
}

/**
 * The defaults that a chart adds: the whole default if the value is missing or empty; for a map,
 * the keys that it lacks.
 */
function missingDefaults(standard: unknown, given: unknown): unknown {
  // In Helm, null removes a whole map of defaults.
  if (given === null && isTree(standard)) return undefined;
  if (given === undefined || given === null || given === '') return standard;
  if (!isTree(standard) || !isTree(given)) return undefined;
  const others = Object.entries(standard).filter(([key]) => !Object.hasOwn(given, key));
  return others.length > 0 ? Object.fromEntries(others) : undefined;
}
