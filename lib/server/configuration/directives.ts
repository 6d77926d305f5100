import { firstRepeated, refuse } from '../../core';

/** One config file line: a directive name and its arguments in redis.conf syntax. */
export interface Directive {
  /** The name, lowercased and in its current spelling. */
  readonly name: string;
  /** The arguments, quoted where necessary. */
  readonly text: string;
}

/** Directives as users write them in props. */
export interface UserDirectives {
  readonly [directive: string]: string | number | boolean;
}

// Repeatable directives, whose first argument selects the setting.
const REPEATABLE = new Set([
  'client-output-buffer-limit',
  'loadmodule',
  'rename-command',
  'sentinel',
]);

// Control characters: everything below the space character, and DEL.
const CONTROL = /[^ -~\u0080-\u{10ffff}]/gu;

/** Converts a prop value to redis.conf syntax: `true` becomes `yes`. */
export function written(value: string | number | boolean): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return String(value);
}

/** Formats a directive as a config file line. */
export function line(directive: Directive): string {
  return directive.text === '' ? directive.name : `${directive.name} ${directive.text}`;
}

/** Parses a config file line. Returns undefined for an empty line. */
export function parseLine(text: string): Directive | undefined {
  const [, name, rest] = /^(\S+) ?(.*)$/.exec(text) ?? [];
  return name === undefined ? undefined : { name, text: rest };
}

/**
 * Splits arguments as the server does (sds.c, sdssplitargs): spaces separate arguments, escapes
 * work in double quotes, and only \' works in single quotes.
 *
 * @returns the arguments, or undefined if quotes are unbalanced or a closing quote is not followed
 * by a space
 */
export function splitArguments(text: string): string[] | undefined {
  const args: string[] = [];
  let rest = text.replace(/^ +/, '');
  while (rest !== '') {
    let argument = '';
    while (rest !== '' && rest[0] !== ' ') {
      const match =
        /^"((?:[^"\\]|\\.)*)"(?= |$)|^'((?:\\'|\\(?!')|[^'\\])*)'(?= |$)|^[^ "']/su.exec(rest);
      if (!match) return undefined;
      if (match[1] !== undefined)
        argument += match[1].replace(/\\(x[0-9a-fA-F]{2}|.)/gsu, (_, code: string) =>
          decodeEscape(code),
        );
      else if (match[2] !== undefined) argument += match[2].replaceAll("\\'", "'");
      else argument += match[0];
      rest = rest.slice(match[0].length);
    }
    args.push(argument);
    rest = rest.replace(/^ +/, '');
  }
  return args;
}

function decodeEscape(code: string): string {
  if (code.length === 3) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
  return { n: '\n', r: '\r', t: '\t', b: '\b', a: '\x07' }[code] ?? code;
}

/**
 * Parses a directive from props. The key is the name, plus the first argument of a repeatable
 * directive (`client-output-buffer-limit pubsub`); the value is in redis.conf syntax. The old
 * spelling `slave` becomes `replica`, and an empty value becomes `""`.
 *
 * @throws if the key is not a valid name, or the value has line breaks, control characters,
 * placeholders or unbalanced quotes
 */
export function parseDirective(
  prop: string,
  key: string,
  value: string,
): { directive: Directive; args: string[] } {
  const path = `${prop}['${key}']`;
  if ((key + value).search(CONTROL) >= 0) {
    refuse({
      prop: path,
      reason:
        'contains a line break or control character, which would start another directive or ' +
        'end the file',
      got: value,
      allowed: 'one line of text',
      fix: 'write each directive under its own key, and control characters as escapes in double quotes',
    });
  }
  if (/@[A-Z_]+@/.test(key + value)) {
    refuse({
      prop: path,
      reason: 'contains a placeholder that the scripts replace when a member starts',
      got: value,
      allowed: 'text without placeholders like @MASTER@',
      fix: 'leave the placeholder out, or write it with an escape: "\\x40MASTER@"',
    });
  }
  const text = value.trim() === '' ? '""' : value.trim();
  const [name, ...words] = key.trim().split(/ +/);
  if (!/^[a-zA-Z][a-zA-Z0-9._-]*$/.test(name)) {
    refuse({
      prop: path,
      reason: 'the key is not a valid directive name',
      got: key,
      allowed:
        'letters, digits, dots, dashes and underscores, optionally followed by a space and the ' +
        'first argument',
      fix: "write it like 'slowlog-max-len' or 'client-output-buffer-limit pubsub'",
    });
  }
  const inKey = words.length > 0 && value.trim() === '';
  // In `'rename-command KEYS': ''`, the empty value is the new name. Elsewhere, an empty value
  // means that the key holds all arguments.
  const isNewName = modern(name) === 'rename-command' && words.length === 1;
  const all = (inKey && !isNewName ? words : [...words, text]).join(' ');
  const args = splitArguments(all);
  if (!args) {
    refuse({
      prop: path,
      reason: 'unbalanced quotes, so the server would not start',
      got: value,
      allowed: 'arguments in redis.conf syntax, with each quote closed and followed by a space',
      fix: 'close the quote, or escape it with a backslash within double quotes',
    });
  }
  return { directive: { name: modern(name), text: all }, args };
}

/** A user's directive: its key and value in the prop, and the setting that it changes. */
export interface UserDirective {
  readonly key: string;
  readonly value: string;
  readonly setting: string;
}

/**
 * Refuses two directives for one setting.
 *
 * @throws if two keys are spellings of the same directive
 */
export function checkOnce(prop: string, directives: UserDirective[]): void {
  const repeated = firstRepeated(directives.map(({ setting }) => setting));
  if (repeated < 0) return;
  const { key, value, setting } = directives[repeated];
  refuse({
    prop: `${prop}['${key}']`,
    reason: `another key, spelled differently, also sets ${setting}`,
    got: value,
    allowed: 'one key per directive',
    fix: 'remove one of them',
  });
}

/**
 * Normalizes a directive name. Redis 5+ accepts `slave` for `replica`, Valkey 8+ accepts `primary`
 * for `master`, and all versions accept `lua-time-limit`.
 */
export function modern(name: string): string {
  const lower = name.toLowerCase();
  if (lower === 'slaveof' || lower === 'replicaof' || lower === 'primaryof') return 'replicaof';
  if (lower === 'lua-time-limit') return 'busy-reply-threshold';
  return lower
    .replace('slave', 'replica')
    .replace(/^primary(auth|user|-reboot-down-after-period)$/, 'master$1');
}

/** The setting that a directive changes. If two directives share an directiveKey, the last one wins. */
export function directiveKey(directive: Directive): string {
  if (!REPEATABLE.has(directive.name)) return directive.name;
  const [first] = splitArguments(directive.text) ?? [''];
  return `${directive.name} ${(first ?? '').toLowerCase().replace(/^slave$/, 'replica')}`;
}
