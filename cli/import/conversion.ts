import type { InputName, Mode } from './charts';
import { hasCredentials, listPasswords } from './credentials';
import type { Entry, Subject } from './entry';
import { findSettings, SAME_BY_DEFAULT, type Setting } from './settings';
import { isInSection, type Path, put, type Tree, toPath, valueAt } from './tree';

/**
 * A release file under construction, and the outcome for each key of the values. The functions in
 * `props/` read settings from it, set props, and say why they leave a setting out.
 *
 * A method that takes an undefined subject records no outcome, so callers can pass it a setting
 * that the values may not have.
 */
export class Conversion {
  /** The content of the release file. */
  public readonly release: { [prop: string]: unknown } = {};
  /** The settings that are not empty and not in a disabled section, in the table's order. */
  public readonly settings: readonly Setting[];
  /** What the user must do before applying the release. */
  public readonly steps: string[] = [];
  private entries: Entry[];
  private readonly settingsRead = new Set<Setting>();
  private readonly passwords: readonly string[];

  public constructor(
    public readonly mode: Mode,
    values: Tree,
  ) {
    const { settings, entries } = findSettings(mode, values);
    this.settings = settings;
    this.entries = entries;
    this.passwords = listPasswords(values);
  }

  /** Whether the chart has a key for an input, set or not. */
  public hasInput(input: InputName): boolean {
    return Object.values(this.mode.keys).includes(input);
  }

  /** Reads the settings of some inputs. A setting that nothing reads is reported as dangerous. */
  public readAll(...inputs: InputName[]): Setting[] {
    const settings = inputs.flatMap((input) => this.settings.filter(({ rule }) => rule === input));
    for (const setting of settings) this.settingsRead.add(setting);
    return settings;
  }

  /** Reads the setting that decides an input. If several keys set the input, the first one wins. */
  public read(input: InputName): Setting | undefined {
    const [winner, ...losers] = this.readAll(input);
    for (const loser of losers) this.reportOverridden(loser, winner);
    return winner;
  }

  /** Records that a setting has no effect, because another one decides the same prop. */
  public reportOverridden(loser: Setting, winner: Setting): void {
    // A chart applies both `master.x` and `replica.x`, each to its own pods, so one of them is lost
    // in a release. Of any other two keys, the chart too uses only one.
    const isForOtherRole = withoutRole(loser.key) === withoutRole(winner.key);
    if (JSON.stringify(loser.value) === JSON.stringify(winner.value))
      this.ignore(loser, `the value is the same as ${winner.key}`);
    else if (isForOtherRole && !loser.isChartDefault)
      this.warn(loser, `all members get the value of ${winner.key}`);
    else this.ignore(loser, `${winner.key} takes precedence`);
  }

  /** The current value of a prop. */
  public get(prop: Path | string): unknown {
    return valueAt(this.release, prop);
  }

  /** Sets a prop, and records the keys that it comes from. */
  public set(prop: Path | string, value: unknown, ...sources: (Subject | undefined)[]): void {
    const path = toPath(prop);
    put(this.release, path, value);
    for (const source of sources) this.record(source, { outcome: 'converted', prop: path });
  }

  /** Sets a prop to keep a behavior of the chart that no key decides. */
  public setDefault(prop: Path | string, value: unknown): void {
    this.set(prop, value, { key: '', isChartDefault: true });
  }

  /** Adds elements to a prop that is a list, without duplicates. */
  public append(prop: string, elements: readonly unknown[], source: Subject): void {
    if (elements.length === 0) return;
    const existing = (this.get(prop) ?? []) as unknown[];
    this.set(prop, withoutDuplicates([...existing, ...elements]), source);
  }

  /** Removes a prop that the chart would not have used. The keys that set it become harmless. */
  public drop(prop: string, why: string): void {
    put(this.release, toPath(prop), undefined);
    this.entries = this.entries.map((entry) => {
      const isDropped = entry.prop !== undefined && isInSection(entry.prop.join('.'), prop);
      return isDropped ? { ...entry, outcome: 'harmless', prop: undefined, why } : entry;
    });
  }

  /** Replaces a prop's value, and tells the user. Undefined selects the release's default. */
  public adjust(prop: string, value: string | number | undefined, reason: string): void {
    const before = this.get(prop) ?? 'none';
    const after = value ?? 'the default';
    put(this.release, toPath(prop), value);
    // Such an entry would put the comment "As in the chart" on the new value.
    const isFromChartDefault = (entry: Entry) =>
      entry.isChartDefault && entry.prop?.join('.') === prop;
    this.entries = this.entries.filter((entry) => !isFromChartDefault(entry));
    const why = `${after} instead of ${before}, because ${reason}`;
    this.record({ key: prop }, { outcome: 'adjusted', why });
  }

  /** Leaves out a setting that had an effect in the chart, and tells the user. */
  public omit(subject: Subject, why: string): void {
    this.record(subject, { outcome: 'adjusted', why });
  }

  /** Leaves out a setting as harmless. Only the verbose report lists it. */
  public ignore(subject: Subject | undefined, why: string): void {
    this.record(subject, { outcome: 'harmless', why });
  }

  /** Reports a setting as dangerous, so that the user must resolve or accept it. */
  public warn(subject: Subject | undefined, why: string): void {
    this.record(subject, { outcome: 'dangerous', why });
  }

  /** Whether a named part of a setting, such as a variable or a directive, contains a password. */
  public containsPassword(name: string, value: unknown): boolean {
    return hasCredentials(value, this.passwords, name);
  }

  /** Reports that a part of a setting is not copied, because it contains a password. */
  public warnOfPassword({ key }: Subject, part: string): void {
    this.warn({ key, part }, 'this contains a password, and is not copied: use a Secret');
  }

  /** Gives an outcome to each of the user's keys that has none yet, and returns all entries. */
  public finish(): Entry[] {
    for (const setting of this.settings) {
      if (setting.isChartDefault || this.hasOutcome(setting.key)) continue;
      if (this.settingsRead.has(setting)) this.ignore(setting, SAME_BY_DEFAULT);
      else this.warn(setting, 'import does not convert this key with these values');
    }
    return withoutDuplicates(this.entries);
  }

  private hasOutcome(key: string): boolean {
    return this.entries.some((entry) => entry.key === key && !entry.isChartDefault);
  }

  private record(subject: Subject | undefined, result: Omit<Entry, keyof Subject>): void {
    if (subject === undefined) return;
    const { key, part, isChartDefault } = subject;
    this.entries.push({ key, part, isChartDefault, ...result });
  }
}

/** `master.resourcesPreset` becomes `resourcesPreset`. */
function withoutRole(key: string): string {
  return key.replace(/^\w+\./, '');
}

/** Compares the elements by their content. */
function withoutDuplicates<T>(elements: readonly T[]): T[] {
  const byContent = new Map(elements.map((element) => [JSON.stringify(element), element]));
  return [...byContent.values()];
}
