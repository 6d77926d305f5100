import { withoutDuplicates } from '../lists';
import type { InputName, Mode } from './charts';
import { containsCredentials } from './credentials';
import type { Entry, Subject } from './entry';
import { hideKnownPasswords, listPasswords } from './known-passwords';
import { findSettings, SAME_BY_DEFAULT, type Setting } from './settings';
import { isEmpty, isInSection, type Path, setValueAt, type Tree, toPath, valueAt } from './tree';

/**
 * The state of one import: the release file so far, and the report's entries, which say what became
 * of each key of the chart's values. The functions in `props/` read settings from it, set props,
 * and report the settings that they leave out.
 *
 * A setting is one key of the chart, with its value and its rule. The rule may be just the name of
 * an input, which says what the key means in any chart. For example, Bitnami's `auth.enabled` and
 * its older `usePassword` both have the rule `'auth'`, so `read('auth')` finds either one.
 *
 * The methods accept `undefined` in place of a setting, and then add no entry. Callers can thus
 * pass the result of `read()` without checking it.
 */
export class Conversion {
  /** The content of the release file. */
  public readonly release: { [prop: string]: unknown } = {};
  /** The settings that are not empty and not in a disabled section, in order of precedence. */
  public readonly settings: readonly Setting[];
  /** What the user must do before applying the release. */
  public readonly steps: string[] = [];
  private entries: Entry[];
  private readonly settingsRead = new Set<Setting>();
  private readonly allPasswords: readonly string[];

  public constructor(
    public readonly mode: Mode,
    values: Tree,
  ) {
    const { settings, entries } = findSettings(mode, values);
    this.settings = settings;
    this.entries = entries;
    this.allPasswords = listPasswords(values);
  }

  /** The passwords in the values, except any that the names of the chart's objects give away. */
  public get passwords(): string[] {
    const names = `${this.get('name')} ${this.get('namespace')}`;
    return this.allPasswords.filter((password) => !names.includes(password));
  }

  /** Whether the chart has a key for an input, even if the values do not set it. */
  public hasInput(input: InputName): boolean {
    return Object.values(this.mode.keys).includes(input);
  }

  /** Returns the settings whose rule is one of these input names, and marks them as read. */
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
    const hasSameValue = JSON.stringify(loser.value) === JSON.stringify(winner.value);
    // Keys that differ only in their first segment, such as `master.resourcesPreset` and
    // `replica.resourcesPreset`, are taken to apply to different pods, so a release loses one of
    // them. For any other pair of keys, the chart itself uses only one, and nothing is lost.
    const areForDifferentPods = withoutFirstSegment(loser.key) === withoutFirstSegment(winner.key);
    if (hasSameValue) {
      this.reportHarmless(loser, `the value is the same as ${winner.key}`);
    } else if (areForDifferentPods && !loser.isChartDefault) {
      this.reportDangerous(loser, `all members get the value of ${winner.key}`);
    } else {
      this.reportHarmless(loser, `${winner.key} takes precedence`);
    }
  }

  /** The current value of a prop. */
  public get(prop: Path | string): unknown {
    return valueAt(this.release, prop);
  }

  public has(prop: Path | string): boolean {
    return this.get(prop) !== undefined;
  }

  public removeIfEmpty(prop: string): void {
    if (isEmpty(this.get(prop))) this.set(prop, undefined);
  }

  /** Sets a prop, and reports the keys that it comes from as converted. Undefined removes it. */
  public set(prop: Path | string, value: unknown, ...sources: (Subject | undefined)[]): void {
    const path = toPath(prop);
    setValueAt(this.release, path, value);
    for (const source of sources) this.record(source, { outcome: 'converted', prop: path });
  }

  /** Sets a prop to keep a default behavior of the chart, which the values do not mention. */
  public setDefault(prop: Path | string, value: unknown): void {
    // No key stands for this behavior, so the entry's key is empty. The entry only serves to put
    // the comment "As in the chart" above the prop in the release file.
    this.set(prop, value, { key: '', isChartDefault: true });
  }

  /** Adds elements to a prop that is a list, without duplicates. */
  public append(prop: string, elements: readonly unknown[], source: Subject): void {
    if (elements.length === 0) return;
    const existing = (this.get(prop) ?? []) as unknown[];
    this.set(prop, withoutDuplicates([...existing, ...elements]), source);
  }

  /** The keys that have set a prop, a part of it, or its section. At least the prop itself. */
  public listSources(prop: Path): Subject[] {
    const name = prop.join('.');
    const sources = this.entries.filter((entry) => {
      const other = entry.prop?.join('.');
      if (other === undefined || entry.isChartDefault) return false;
      return isInSection(name, other) || isInSection(other, name);
    });
    return sources.length > 0 ? sources : [{ key: name }];
  }

  /** Removes a prop that has no effect. The keys that set it become harmless. */
  public removeUnusedProp(prop: Path | string, reason: string): void {
    const path = toPath(prop);
    setValueAt(this.release, path, undefined);
    this.entries = this.entries.map((entry) => {
      const isRemoved =
        entry.prop !== undefined && isInSection(entry.prop.join('.'), path.join('.'));
      return isRemoved ? { ...entry, outcome: 'harmless', prop: undefined, reason } : entry;
    });
  }

  /** Replaces a prop's value, and tells the user. Undefined selects the release's default. */
  public adjustProp(prop: string, value: string | number | undefined, reason: string): void {
    const before = this.get(prop) ?? 'none';
    const after = value ?? 'the default';
    setValueAt(this.release, toPath(prop), value);
    // For each entry of a chart's default, `formatReleaseFile` writes the comment "As in the chart"
    // above the prop. That is untrue of the new value, so remove the entry.
    const isFromChartDefault = (entry: Entry) =>
      entry.isChartDefault && entry.prop?.join('.') === prop;
    this.entries = this.entries.filter((entry) => !isFromChartDefault(entry));
    const change = `${after} instead of ${before}, because ${reason}`;
    this.reportAdjusted({ key: prop }, change);
  }

  /** Reports that a setting is left out although it had an effect. The user need not decide. */
  public reportAdjusted(subject: Subject, reason: string): void {
    this.record(subject, { outcome: 'adjusted', reason });
  }

  /** Reports that a setting is left out, and nothing is lost. Only the verbose report lists it. */
  public reportHarmless(subject: Subject | undefined, reason: string): void {
    this.record(subject, { outcome: 'harmless', reason });
  }

  /** Reports a setting as dangerous, so that the user must resolve or accept it. */
  public reportDangerous(subject: Subject | undefined, reason: string): void {
    this.record(subject, { outcome: 'dangerous', reason });
  }

  /** Whether a named part of a setting, such as a variable or a directive, contains a password. */
  public containsPassword(name: string, value: unknown): boolean {
    return containsCredentials(value, this.allPasswords, name);
  }

  /** Reports that a part of a setting is not copied, because it contains a password. */
  public reportPassword({ key }: Subject, part: string): void {
    this.reportDangerous(
      { key, part },
      'this contains a password, and is not copied: use a Secret',
    );
  }

  /** Adds an entry for each of the user's keys that has none yet, and returns all entries. */
  public finish(): Entry[] {
    for (const setting of this.settings) {
      if (setting.isChartDefault || this.hasEntry(setting.key)) continue;
      // If a function read the setting and found nothing to set or report, the release's default
      // already matches it, as for `auth.enabled: true`. An unread one was never considered.
      if (this.settingsRead.has(setting)) this.reportHarmless(setting, SAME_BY_DEFAULT);
      else this.reportDangerous(setting, 'import does not convert this key with these values');
    }
    return withoutDuplicates(this.entries.map((entry) => this.withoutPasswords(entry)));
  }

  /** A password may stand where a key or a directive's name belongs. */
  private withoutPasswords({ key, part, prop, reason, ...rest }: Entry): Entry {
    const hide = (text: string) => hideKnownPasswords(text, this.passwords);
    const texts = { key: hide(key), part: part && hide(part), reason: reason && hide(reason) };
    return { ...rest, ...texts, prop: prop?.map(hide) };
  }

  private hasEntry(key: string): boolean {
    return this.entries.some((entry) => entry.key === key && !entry.isChartDefault);
  }

  private record(subject: Subject | undefined, result: Omit<Entry, keyof Subject>): void {
    if (subject === undefined) return;
    const { key, part, isChartDefault } = subject;
    this.entries.push({ key, part, isChartDefault, ...result });
  }
}

/** `master.resourcesPreset` becomes `resourcesPreset`. */
function withoutFirstSegment(key: string): string {
  return key.replace(/^\w+\./, '');
}
