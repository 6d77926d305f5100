import type { Setting } from '../conversion';
import { isTree } from '../tree';

/** A redis.conf or sentinel.conf directive, as a part of the setting that it comes from. */
export interface Line extends Setting {
  readonly part: string;
  /** The name in its current spelling, so that a later line replaces an earlier one. */
  readonly name: string;
  /** The arguments in redis.conf syntax. */
  readonly args: string;
}

/** Parses directives from redis.conf text, a list of lines, or a map. */
export function parseLines(setting: Setting): Line[] {
  const { value } = setting;
  // In Helm, null removes a key from a map.
  const lines = isTree(value)
    ? Object.entries(value).flatMap(([name, all]) =>
        [all ?? []].flat().map((args) => `${name} ${args}`),
      )
    : [value].flat().join('\n').split('\n');
  return lines.filter((line) => !/^\s*(#|$)/.test(line)).map((line) => parseLine(setting, line));
}

/** Parses server flags such as `--maxmemory 400mb`, in one list element or several. */
export function parseFlags(setting: Setting): Line[] {
  return [setting.value]
    .flat()
    .join(' ')
    .split(/(?:^|\s)--(?=[a-z])/)
    .filter((flag) => flag.trim() !== '')
    .map((flag) => parseLine(setting, flag));
}

export function parseLine(setting: Setting, line: string): Line {
  // The report prints the name, and what follows an equals sign may be a password.
  const [, part, args] = /^\s*["']?([\w.-]*)["'=:]?(.*)$/s.exec(line) ?? [];
  const name = part.toLowerCase().replace('slave', 'replica');
  return { ...setting, part, name, args: args.trim() };
}
