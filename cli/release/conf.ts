/** Directives whose lines add up. For any other, the last line wins. */
const CUMULATIVE = /^(loadmodule |rename-command |save ["']?\d)/;

/** Directives whose first argument is a keyword that selects what they set. */
const WITH_KEYWORD = /^\S+ [a-z][a-z-]* (?=\S)/;

/** The part of a line that says what it sets, such as `maxmemory ` or `NAME=`. */
export const settingName = (line: string) =>
  (WITH_KEYWORD.exec(line) ?? /^[^ =]*[ =]?/.exec(line))?.[0] ?? '';

/** The lines of a file, without comments and indentation. */
export const codeLines = (text = '') =>
  text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));

/** A server's configuration file. */
export class Conf {
  /** The lines that take effect. The user's directives come last, and override the defaults. */
  readonly lines: readonly string[];

  constructor(text?: string) {
    this.lines = codeLines(text).filter(
      (line, index, all) =>
        CUMULATIVE.test(line) ||
        !all.slice(index + 1).some((later) => settingName(later) === settingName(line)),
    );
  }

  /** The arguments of each line with one of these directives, without quotes. */
  values(...names: string[]): string[] {
    return this.lines
      .filter((line) => names.includes(line.split(' ')[0]))
      .map((line) => line.replaceAll(/^\S+ |["']/g, ''));
  }

  /** The value that the server uses for a directive with these names. */
  value(...names: string[]): string | undefined {
    return this.values(...names).at(-1);
  }

  /** A number, which may have a unit such as `mb`; undefined if it is not set. */
  number(...names: string[]): number | undefined {
    const [, digits, prefix, binary] =
      /^(\d+)([kmg]?)(b?)$/i.exec(this.value(...names) ?? '') ?? [];
    const power = prefix ? 'kmg'.indexOf(prefix.toLowerCase()) + 1 : 0;
    return digits ? Number(digits) * (binary ? 1024 : 1000) ** power : undefined;
  }

  get hasSnapshots(): boolean {
    return /\d/.test(this.value('save') ?? '');
  }

  /** The file that a server loads when it starts. */
  get persistence(): 'aof' | 'rdb' | 'none' {
    if (this.value('appendonly')?.toLowerCase() === 'yes') return 'aof';
    return this.hasSnapshots ? 'rdb' : 'none';
  }
}
