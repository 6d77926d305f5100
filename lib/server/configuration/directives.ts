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

/** A directive from props. */
export interface UserDirective extends Directive {
  /** Where the user wrote it: `redisConfig['hz']`. */
  readonly prop: string;
  /** The value in the prop. */
  readonly value: string;
  /** The arguments without quotes. There is at least one. */
  readonly args: string[];
  /** What it sets: its name, and for a repeatable directive its first argument. */
  readonly setting: string;
}

const REPEATABLE = ['client-output-buffer-limit', 'loadmodule', 'rename-command'];

// Control characters: everything below the space character, and DEL.
const CONTROL = /[^ -~\u0080-\u{10ffff}]/gu;

/**
 * The keys with their values in redis.conf syntax, where `true` is `yes`. They are sorted, so that
 * the output does not depend on the order of a map, which Helm and Go do not preserve.
 */
export function sortedEntries(config: UserDirectives): [key: string, value: string][] {
  return Object.keys(config)
    .sort()
    .map((key) => {
      const value = config[key];
      if (typeof value === 'boolean') return [key, value ? 'yes' : 'no'];
      return [key, String(value)];
    });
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
export function parseDirective(prop: string, key: string, value: string): UserDirective {
  if ((key + value).search(CONTROL) >= 0) {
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
  if (/@[A-Z_]+@/.test(key + value)) {
    refuse({
      prop,
      reason: 'contains a placeholder that the scripts replace when a member starts',
      got: value,
      allowed: 'text without placeholders like @MASTER@',
      fix: 'leave the placeholder out, or write it with an escape: "\\x40MASTER@"',
    });
  }
  const [spelling, ...words] = key.trim().split(/ +/);
  if (!/^[a-zA-Z][a-zA-Z0-9._-]*$/.test(spelling)) {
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
  const name = canonicalName(spelling);
  // In `'rename-command KEYS': ''`, the empty value is the new name. Elsewhere, an empty value
  // means that the key holds all arguments, if it has any.
  const isComplete = words.length > (name === 'rename-command' ? 1 : 0);
  if (value.trim() !== '' || !isComplete) words.push(value.trim() || '""');
  const text = words.join(' ');
  const args = splitArguments(text);
  if (!args) {
    refuse({
      prop,
      reason: 'unbalanced quotes, so the server would not start',
      got: value,
      allowed: 'arguments in redis.conf syntax, with each quote closed and followed by a space',
      fix: 'close the quote, or escape it with a backslash within double quotes',
    });
  }
  const selector = args[0].toLowerCase().replace(/^slave$/, 'replica');
  const setting = REPEATABLE.includes(name) ? `${name} ${selector}` : name;
  return { prop, value, name, text, args, setting };
}

/**
 * Refuses two directives for one setting.
 *
 * @throws if two keys are spellings of the same directive
 */
export function checkOnce(directives: UserDirective[]): void {
  const repeated = firstRepeated(directives.map(({ setting }) => setting));
  if (repeated < 0) return;
  const { prop, value, setting } = directives[repeated];
  refuse({
    prop,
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
export function canonicalName(name: string): string {
  const lower = name.toLowerCase();
  if (lower === 'lua-time-limit') return 'busy-reply-threshold';
  return lower.replace('slave', 'replica').replace(/^primary/, 'master');
}
