// Parses the directives that users write in props, such as `redisConfig: { hz: 20 }`.

import { indexOfDuplicate, refuse } from '../../core';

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

/** A directive from props. */
export interface UserDirective extends Directive {
  /** Where the user wrote it: `redisConfig['hz']`. */
  readonly prop: string;
  /** The value in the prop. */
  readonly value: string;
  /** The arguments without quotes. There is at least one. */
  readonly args: string[];
  /**
   * Identifies what the directive sets. This is its name, followed by the first argument if the
   * directive is repeatable: `hz`, or `client-output-buffer-limit pubsub`.
   */
  readonly setting: string;
}

/**
 * The directives that may occur several times, once for each first argument:
 * `client-output-buffer-limit normal ...` and `client-output-buffer-limit pubsub ...`.
 */
export const REPEATABLE = ['client-output-buffer-limit', 'loadmodule', 'rename-command'];

/** Matches an ASCII control character, such as a line break: all below the space, and DEL. */
const CONTROL_CHARACTER = /[^ -~\u0080-\u{10ffff}]/u;
/** A word that the scripts replace when a member starts, such as `@MASTER@`. */
const SCRIPT_PLACEHOLDER = /@[A-Z_]+@/;
/** A name such as `slowlog-max-len` or `search.timeout`. */
const DIRECTIVE_NAME = /^[a-zA-Z][a-zA-Z0-9._-]*$/;

/** `"a \"b\""`, followed by a space or the end. Captures the text between the quotes. */
const DOUBLE_QUOTED = /^"((?:[^"\\]|\\.)*)"(?= |$)/su;
/** `'it\'s'`, followed by a space or the end. Captures the text between the quotes. */
const SINGLE_QUOTED = /^'((?:\\'|\\(?!')|[^'\\])*)'(?= |$)/su;
/** The text up to the next space or quote. */
const UNQUOTED = /^[^ "']+/;
/** `\x41` or `\n`. Captures what follows the backslash. */
const ESCAPE_SEQUENCE = /\\(x[0-9a-fA-F]{2}|.)/gsu;
const ESCAPED_CHARACTERS: { readonly [letter: string]: string } = {
  n: '\n',
  r: '\r',
  t: '\t',
  b: '\b',
  a: '\x07',
};

/**
 * The keys with their values in redis.conf syntax, where `true` is `yes`. They are sorted, so that
 * the output does not depend on the order of a map, which Helm and Go do not preserve.
 */
export function sortedEntries(config: UserDirectives): [key: string, value: string][] {
  const keys = Object.keys(config).sort();
  return keys.map((key) => [key, formatValue(config[key])]);
}

function formatValue(value: string | number | boolean): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return String(value);
}

/**
 * Splits arguments as the server does (sds.c, sdssplitargs): spaces separate arguments, escapes
 * work in double quotes, and only \' works in single quotes. For example, `a "b c" ''` has three
 * arguments: `a`, `b c` and the empty string.
 *
 * @returns the arguments, or undefined if quotes are unbalanced or a closing quote is not followed
 * by a space
 */
export function splitArguments(text: string): string[] | undefined {
  const args: string[] = [];
  let rest = skipSpaces(text);
  while (rest !== '') {
    let argument = '';
    // An argument can have an unquoted and a quoted segment: name="a b".
    while (rest !== '' && !rest.startsWith(' ')) {
      const segment = readSegment(rest);
      if (segment === undefined) return undefined;
      argument += segment.value;
      rest = rest.slice(segment.sourceLength);
    }
    args.push(argument);
    rest = skipSpaces(rest);
  }
  return args;
}

function skipSpaces(text: string): string {
  return text.replace(/^ +/, '');
}

/** Reads the quoted or unquoted text at the start. Returns undefined if a quote is invalid. */
function readSegment(text: string): { value: string; sourceLength: number } | undefined {
  const doubleQuoted = DOUBLE_QUOTED.exec(text);
  if (doubleQuoted) {
    const [source, content] = doubleQuoted;
    const value = content.replace(ESCAPE_SEQUENCE, (_, code) => decodeEscape(code));
    return { value, sourceLength: source.length };
  }
  const singleQuoted = SINGLE_QUOTED.exec(text);
  if (singleQuoted) {
    const [source, content] = singleQuoted;
    return { value: content.replaceAll("\\'", "'"), sourceLength: source.length };
  }
  const unquoted = UNQUOTED.exec(text)?.[0];
  if (unquoted === undefined) return undefined;
  return { value: unquoted, sourceLength: unquoted.length };
}

/** Decodes what follows a backslash: `x41` is the letter A, and `n` is a line break. */
function decodeEscape(code: string): string {
  const isHexadecimal = code.length === 3;
  if (isHexadecimal) return String.fromCharCode(Number.parseInt(code.slice(1), 16));
  return ESCAPED_CHARACTERS[code] ?? code;
}

/**
 * Parses a directive from props. The key is the name, plus the first argument of a repeatable
 * directive (`client-output-buffer-limit pubsub`); the value is in redis.conf syntax. The old
 * spelling `slave` becomes `replica`, and an empty value becomes `""`.
 *
 * @throws if the key is not a valid name, or the value has line breaks, control characters,
 * placeholders or unbalanced quotes
 */
export function parseDirective(prop: string, key: string, value: string): UserDirective {
  checkCharacters(prop, key, value);
  const [writtenName, ...argumentsInKey] = key.trim().split(/ +/);
  if (!DIRECTIVE_NAME.test(writtenName)) {
    refuse({
      prop,
      reason: 'the key is not a valid directive name',
      got: key,
      allowed:
        'letters, digits, dots, dashes and underscores, optionally followed by a space and the ' +
        'first argument',
      fix: "write it like 'slowlog-max-len' or 'client-output-buffer-limit pubsub'",
    });
  }
  const name = canonicalName(writtenName);
  const text = joinArguments(name, argumentsInKey, value.trim());
  const args = splitArguments(text);
  if (args === undefined) {
    refuse({
      prop,
      reason: 'unbalanced quotes, so the server would not start',
      got: value,
      allowed: 'arguments in redis.conf syntax, with each quote closed and followed by a space',
      fix: 'close the quote, or escape it with a backslash within double quotes',
    });
  }
  return { prop, value, name, text, args, setting: settingName(name, args[0]) };
}

function checkCharacters(prop: string, key: string, value: string): void {
  if (CONTROL_CHARACTER.test(key + value)) {
    refuse({
      prop,
      reason:
        'contains a line break or control character, which would start another directive or ' +
        'end the file',
      got: value,
      allowed: 'one line of text',
      fix: 'give each directive its own key, and escape control characters in double quotes',
    });
  }
  if (SCRIPT_PLACEHOLDER.test(key + value)) {
    refuse({
      prop,
      reason: 'contains a placeholder that the scripts replace when a member starts',
      got: value,
      allowed: 'text without placeholders like @MASTER@',
      fix: 'leave the placeholder out, or write it with an escape: "\\x40MASTER@"',
    });
  }
}

/** Joins the arguments that follow the name in the key with those in the value. */
function joinArguments(name: string, argumentsInKey: string[], value: string): string {
  if (value !== '') return [...argumentsInKey, value].join(' ');
  // The value is empty. If the directive still needs an argument, that is the empty string:
  // `save: ''` becomes `save ""`, and `'rename-command KEYS': ''` becomes `rename-command KEYS ""`.
  const requiredArguments = name === 'rename-command' ? 2 : 1;
  if (argumentsInKey.length >= requiredArguments) return argumentsInKey.join(' ');
  return [...argumentsInKey, '""'].join(' ');
}

function settingName(name: string, firstArgument: string): string {
  if (!REPEATABLE.includes(name)) return name;
  const lowercase = firstArgument.toLowerCase();
  const currentSpelling = lowercase === 'slave' ? 'replica' : lowercase;
  return `${name} ${currentSpelling}`;
}

/**
 * Refuses two directives for one setting.
 *
 * @throws if two keys spell the same directive, such as `slave-priority` and `replica-priority`
 */
export function checkNoDuplicateDirectives(directives: UserDirective[]): void {
  const repeatedIndex = indexOfDuplicate(directives.map(({ setting }) => setting));
  if (repeatedIndex < 0) return;
  const { prop, value, setting } = directives[repeatedIndex];
  refuse({
    prop,
    reason: `another key, spelled differently, also sets ${setting}`,
    got: value,
    allowed: 'one key per directive',
    fix: 'remove one of them',
  });
}

/**
 * Normalizes a directive name: `slave-priority` becomes `replica-priority`, and `primaryauth`
 * becomes `masterauth`. Redis 5+ accepts `slave` for `replica`, Valkey 8+ accepts `primary` for
 * `master`, and all versions accept `lua-time-limit` for `busy-reply-threshold`.
 */
export function canonicalName(name: string): string {
  const lower = name.toLowerCase();
  if (lower === 'lua-time-limit') return 'busy-reply-threshold';
  return lower.replace('slave', 'replica').replace(/^primary/, 'master');
}
