import type { InputName, Mode, Rule } from './charts';
import { hasCredentials, listPasswords } from './credentials';
import {
  isEmpty,
  isOn,
  isTree,
  leaves,
  merge,
  nest,
  type Path,
  put,
  type Tree,
  toPath,
  valueAt,
} from './tree';

/** A key of a chart's table, with its value from the values or from the chart's defaults. */
export interface Setting {
  readonly key: string;
  readonly rule: Rule;
  readonly value: unknown;
  readonly isChartDefault?: boolean;
}

/** What became of a key. An adjusted one had one safe answer; a dangerous one needs a decision. */
export interface Entry {
  readonly key: string;
  /** A part of the value with its own outcome, such as a redis.conf directive. */
  readonly part?: string;
  readonly outcome: 'converted' | 'adjusted' | 'harmless' | 'dangerous' | 'accepted';
  /** The prop that a converted key sets. */
  readonly prop?: Path;
  /** The reason, and what to do instead. */
  readonly why?: string;
  readonly isChartDefault?: boolean;
}

/** The key, or the part of its value, that an entry is about. */
type Subject = Pick<Entry, 'key' | 'part' | 'isChartDefault'>;

const UNKNOWN =
  'import does not know this key in this version of the chart: check its spelling and level';
const STOCK = "a value that restates the chart's default counts as unset";
const SAME = 'the release does the same by default';

/** The inputs for which a blank value is off, instead of the chart's default. */
const OFF_IF_BLANK: readonly Rule[] = ['policy', 'openPolicy', 'openMetrics'];

/** A release file under construction, and the outcome for each key of the values. */
export class Conversion {
  /** The content of the release file. */
  public readonly release: { [prop: string]: unknown } = {};
  /** The settings that are not empty and not in a disabled section, in the table's order. */
  public readonly settings: Setting[] = [];
  /** What the user must do before applying the release. */
  public readonly steps: string[] = [];
  private entries: Entry[] = [];
  private readonly read = new Set<Setting>();
  private readonly passwords: readonly string[];

  public constructor(
    public readonly mode: Mode,
    values: Tree,
  ) {
    this.passwords = listPasswords(values);
    const given = this.groupByKey(values);
    const all = Object.entries(mode.keys).flatMap(([key, rule]): Setting[] => {
      const blank = given.has(key) && OFF_IF_BLANK.includes(rule) && isEmpty(given.get(key));
      const value = blank ? false : given.get(key);
      const isSwitch = typeof rule === 'object' && 'switches' in rule;
      const preset = missingDefault(
        rule,
        mode.defaults[key] ?? (isSwitch ? false : undefined),
        value,
      );
      return [
        ...(preset === undefined ? [] : [{ key, rule, value: preset, isChartDefault: true }]),
        ...(given.has(key) ? [{ key, rule, value }] : []),
      ];
    });
    const toggles = all.filter(disablesSection).map(({ key }) => key);
    for (const setting of all) {
      const toggle = toggles.find(
        (key) => key !== setting.key && setting.key.startsWith(key.replace(/enabled$/, '')),
      );
      if (isEmpty(setting.value)) this.ignore(setting, SAME);
      else if (toggle) this.ignore(setting, `${toggle} is not true`);
      else this.settings.push(setting);
    }
  }

  /** Assigns each leaf to the longest key of the table that covers it, and reports the others. */
  private groupByKey(values: Tree): Map<string, unknown> {
    const keys = Object.keys(this.mode.keys);
    const given = new Map<string, unknown>();
    for (const { path, value } of leaves(values)) {
      // Helm does not split a key at its dots, so such a key must match no rule.
      const escaped = path.map((step) => step.replaceAll('.', '\\.'));
      const prefixes = path.map((_, index) => escaped.slice(0, index + 1).join('.'));
      const key = prefixes.filter((prefix) => keys.includes(prefix)).pop();
      if (key !== undefined && this.isStock(key, path, value)) {
        this.omit({ key: path.join('.') }, STOCK);
      } else if (key !== undefined) {
        const below = path.slice(prefixes.indexOf(key) + 1);
        given.set(key, below.length > 0 ? merge(given.get(key), nest(below, value)) : value);
      } else if (!isEmpty(value)) {
        const unknown = prefixes.find((each) => !keys.some((one) => one.startsWith(`${each}.`)));
        this.warn({ key: unknown ?? path.join('.') }, UNKNOWN);
      }
    }
    return given;
  }

  private isStock(key: string, path: Path, value: unknown): boolean {
    const isUnread = 'harmless' in Object(this.mode.keys[key]);
    return (
      !isUnread &&
      Object.entries(this.mode.stock ?? {}).some(
        ([end, stock]) => `.${path.join('.')}`.endsWith(`.${end}`) && `${stock}` === `${value}`,
      )
    );
  }

  /** Whether the chart has a key for an input, set or not. */
  public hasInput(input: InputName): boolean {
    return Object.values(this.mode.keys).includes(input);
  }

  /** Reads the settings of some inputs. A setting that nothing reads is reported as dangerous. */
  public all(...inputs: InputName[]): Setting[] {
    const found = inputs.flatMap((input) => this.settings.filter(({ rule }) => rule === input));
    for (const setting of found) this.read.add(setting);
    return found;
  }

  /** Reads the setting that decides an input. */
  public one(input: InputName): Setting | undefined {
    return this.first(this.all(input));
  }

  /** The first of several settings for one prop. Those that differ from it are reported. */
  public first([first, ...others]: readonly Setting[]): Setting | undefined {
    // Two roles, such as master and replica, both apply. Any other pair has a precedence.
    const withoutRole = ({ key }: Setting) => key.replace(/^\w+\./, '');
    for (const other of others)
      if (JSON.stringify(other.value) === JSON.stringify(first.value))
        this.ignore(other, `the value is the same as ${first.key}`);
      else if (withoutRole(other) === withoutRole(first) && !other.isChartDefault)
        this.warn(other, `all members get the value of ${first.key}`);
      else this.ignore(other, `${first.key} takes precedence`);
    return first;
  }

  public get(prop: Path | string): unknown {
    return valueAt(this.release, prop);
  }

  /** Sets a prop, and records the keys that it comes from. */
  public set(prop: Path | string, value: unknown, ...from: (Subject | undefined)[]): void {
    put(this.release, toPath(prop), value);
    for (const subject of from) this.record(subject, { outcome: 'converted', prop: toPath(prop) });
  }

  /** Sets a prop to keep a behavior of the chart that no key decides. */
  public setDefault(prop: Path | string, value: unknown): void {
    this.set(prop, value, { key: '', isChartDefault: true });
  }

  /** Adds elements to a prop that is a list. */
  public append(prop: string, elements: readonly unknown[], from: Subject): void {
    const all = [...((this.get(prop) ?? []) as unknown[]), ...elements];
    const unique = new Map(all.map((element) => [JSON.stringify(element), element]));
    if (elements.length > 0) this.set(prop, [...unique.values()], from);
  }

  /** Removes a prop that the chart would not have used, with everything below it. */
  public drop(prop: string, why: string): void {
    put(this.release, toPath(prop), undefined);
    this.entries = this.entries.map((entry) =>
      `${entry.prop?.join('.')}.`.startsWith(`${prop}.`)
        ? { ...entry, outcome: 'harmless', prop: undefined, why }
        : entry,
    );
  }

  /** Replaces a prop's value, and tells the user. Undefined selects the release's default. */
  public adjust(prop: string, value: string | number | undefined, reason: string): void {
    const change = `${value ?? 'the default'} instead of ${this.get(prop) ?? 'none'}`;
    put(this.release, toPath(prop), value);
    // The file must no longer say that this value is the chart's.
    this.entries = this.entries.filter(
      (entry) => !(entry.isChartDefault && entry.prop?.join('.') === prop),
    );
    this.record({ key: prop }, { outcome: 'adjusted', why: `${change}, because ${reason}` });
  }

  /** Leaves out a setting that had an effect in the chart, and tells the user. */
  public omit(subject: Subject, why: string): void {
    this.record(subject, { outcome: 'adjusted', why });
  }

  public ignore(subject: Subject | undefined, why: string): void {
    this.record(subject, { outcome: 'harmless', why });
  }

  public warn(subject: Subject | undefined, why: string): void {
    this.record(subject, { outcome: 'dangerous', why });
  }

  /** Whether a part of a setting may be copied. One that contains a password is reported. */
  public mayCopy({ key }: Subject, part: string, value: unknown): boolean {
    const isSecret = hasCredentials(value, this.passwords, part);
    if (isSecret)
      this.warn({ key, part }, 'this contains a password, and is not copied: use a Secret');
    return !isSecret;
  }

  /** Ends the conversion. A key without an outcome was not converted, so it is dangerous. */
  public finish(): Entry[] {
    for (const setting of this.settings) {
      if (setting.isChartDefault) continue;
      if (this.entries.some((entry) => entry.key === setting.key && !entry.isChartDefault))
        continue;
      if (this.read.has(setting)) this.ignore(setting, SAME);
      else this.warn(setting, 'import does not convert this key with these values');
    }
    return [...new Map(this.entries.map((entry) => [JSON.stringify(entry), entry])).values()];
  }

  private record(subject: Subject | undefined, outcome: Omit<Entry, keyof Subject>): void {
    if (subject === undefined) return;
    const { key, part, isChartDefault } = subject;
    this.entries.push({ key, part, isChartDefault, ...outcome });
  }
}

/** Without persistence or a password, a chart still reads other keys of those sections. */
function disablesSection({ key, rule, value }: Setting): boolean {
  const isOff = !isEmpty(value) && !isOn(value);
  return isOff && key.endsWith('.enabled') && rule !== 'persistence' && rule !== 'auth';
}

/** What a chart adds: its whole default for a blank value, or the keys that a map lacks. */
function missingDefault(rule: Rule, preset: unknown, given: unknown): unknown {
  // A blank configuration removes the chart's directives.
  if (given === null || given === '') return rule === 'redisConf' ? undefined : preset;
  if (given === undefined) return preset;
  if (!isTree(preset) || !isTree(given)) return undefined;
  return Object.fromEntries(Object.entries(preset).filter(([key]) => !Object.hasOwn(given, key)));
}
