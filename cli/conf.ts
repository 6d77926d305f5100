// Parses redis.conf, and other files whose lines each set one thing.

import { parseRedisSize } from '../lib/internal';

const DEFAULT_DATABASES = 16;

/** Directives whose lines add up, such as `save 900 1`. For any other, the last line wins. */
const CUMULATIVE_DIRECTIVE = /^(loadmodule |rename-command |save ["']?\d)/;

/**
 * A directive and a keyword that selects what it sets: the first two words of
 * `client-output-buffer-limit replica 256mb 64mb 60`.
 */
const NAME_WITH_KEYWORD = /^\S+ [a-z][a-z-]* (?=\S)/;

/** A line up to and including its first space or equals sign. */
const NAME = /^[^ =]*[ =]?/;

/**
 * The part of a line that says what it sets, with the separator: `maxmemory ` for `maxmemory 1gb`,
 * and `PORT=` for `PORT=6379`.
 */
export function settingName(line: string): string {
  const match = NAME_WITH_KEYWORD.exec(line) ?? NAME.exec(line);
  return match?.[0] ?? '';
}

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
    const lines = codeLines(text);
    const names = lines.map(settingName);
    const isLastOfName = (index: number) => names.lastIndexOf(names[index]) === index;
    this.lines = lines.filter(
      (line, index) => CUMULATIVE_DIRECTIVE.test(line) || isLastOfName(index),
    );
  }

  /**
   * The arguments of each line with one of these directives, without quotes. For the lines `save
   * 900 1` and `save 60 100`, `values('save')` is `['900 1', '60 100']`.
   */
  values(...names: string[]): string[] {
    return this.lines
      .filter((line) => names.includes(line.split(' ')[0]))
      .map((line) => line.replace(/^\S+ /, ''))
      .map((args) => args.replaceAll(/["']/g, ''));
  }

  /** The value that the server uses for a directive. Pass several names if it has aliases. */
  value(...names: string[]): string | undefined {
    return this.values(...names).at(-1);
  }

  /** A number, which may have a unit such as `mb`; undefined if it is not set. */
  number(...names: string[]): number | undefined {
    const size = parseRedisSize(this.value(...names) ?? '');
    return size === undefined ? undefined : Number(size);
  }

  get databases(): number {
    return this.number('databases') ?? DEFAULT_DATABASES;
  }

  /** `save 900 1` turns snapshots on, and `save ""` turns them off. */
  get hasSnapshots(): boolean {
    return /\d/.test(this.value('save') ?? '');
  }

  /** The file that a server loads when it starts. */
  get persistence(): 'aof' | 'rdb' | 'none' {
    if (this.value('appendonly')?.toLowerCase() === 'yes') return 'aof';
    return this.hasSnapshots ? 'rdb' : 'none';
  }
}
