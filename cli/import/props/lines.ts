// Parses directives, which charts take as the text of a file, a list, a map or command-line flags.

import type { Setting } from '../settings';
import { isTree, toList } from '../tree';

/** A redis.conf or sentinel.conf directive, as a part of the setting that it comes from. */
export interface Line extends Setting {
  /** The name as the user wrote it, for the report. */
  readonly part: string;
  /** The name in lowercase and with `replica` for `slave`, so that two spellings are the same. */
  readonly name: string;
  /** The arguments in redis.conf syntax. */
  readonly args: string;
}

/** The dashes that begin each flag in `--maxmemory 400mb --appendonly yes`. */
const FLAG_START = /(?:^|\s)--(?=[a-z])/;

/**
 * A name and its arguments: `maxmemory 400mb`, `"maxmemory" 400mb` or `requirepass=hunter2`. The
 * name ends at an equals sign, because the report prints it and the rest may be a password.
 */
const NAME_AND_ARGS = /^\s*["']?([\w.-]*)["'=:]?(.*)$/s;

/** Parses directives from redis.conf text, a list of lines, or a map. */
export function parseLines(setting: Setting): Line[] {
  return splitIntoLines(setting.value)
    .filter((line) => !isBlankOrComment(line))
    .map((line) => parseLine(setting, line));
}

function splitIntoLines(value: unknown): string[] {
  if (!isTree(value)) return toList(value).join('\n').split('\n');
  // In a map, a list repeats the directive: `save: [900 1, 60 100]` is two lines. Null is none.
  return Object.entries(value).flatMap(([name, occurrences]) =>
    toList(occurrences ?? []).map((args) => `${name} ${args}`),
  );
}

function isBlankOrComment(line: string): boolean {
  const text = line.trim();
  return text === '' || text.startsWith('#');
}

/** Parses server flags such as `--maxmemory 400mb`, in one list element or several. */
export function parseFlags(setting: Setting): Line[] {
  return toList(setting.value)
    .join(' ')
    .split(FLAG_START)
    .filter((flag) => flag.trim() !== '')
    .map((flag) => parseLine(setting, flag));
}

/** Parses one directive, such as `maxmemory 400mb`. */
export function parseLine(setting: Setting, line: string): Line {
  const [, writtenName, args] = NAME_AND_ARGS.exec(line) ?? [];
  const name = writtenName.toLowerCase().replace('slave', 'replica');
  return { ...setting, part: writtenName, name, args: args.trim() };
}
