// The arguments that each directive accepts. This is plain data, which the chart reads too, from
// files/directives.json. `matches` and `accepts` have twins in its settings/_directives.tpl.

import { MAX_INT32 } from '../../core';
import { splitArguments } from './directives';
import { parseRedisSize, SIZE } from './values';

/** A condition on one argument. An empty one accepts any text. */
export interface Condition {
  /** Must match the whole argument. Go reads it too, so it has no lookaround or backreference. */
  readonly pattern?: string;
  /** Whether `pattern` sees the argument as it was written, rather than in lowercase. */
  readonly matchCase?: boolean;
  /** The bounds of a number or a size. They are text, because they can need 64 bits. */
  readonly minimum?: string;
  readonly maximum?: string;
}

/** The arguments that a directive accepts. */
export interface Syntax {
  /** One condition for each argument. */
  readonly args: readonly Condition[];
  /** Whether `args` may occur any number of times, including none. */
  readonly repeats?: boolean;
  /** Whether the server also accepts all arguments in one pair of quotes: `save "900 1"`. */
  readonly isList?: boolean;
  /** The accepted values, for error messages. */
  readonly allowed: string;
}

/** The largest 64-bit integer, which is the server's maximum for a value without a real one. */
const NO_MAXIMUM = String(2n ** 63n - 1n);
const UNITS_HINT = 'in bytes or with a unit (k, kb, m, mb, g, gb)';
/** A variable in `proc-title-template`, such as `{title}`. */
const TITLE_VARIABLE = '\\{(title|listen-addr|server-mode|port|tls-port|unixsocket|config-file)\\}';

/** `0`, `15` or `-15`, but not `015` or `+15`. */
function integer(minimum: string, maximum = String(MAX_INT32)): Condition {
  return { pattern: '0|-?[1-9]\\d*', minimum, maximum };
}

function size(minimum = '0', maximum = NO_MAXIMUM): Condition {
  return { pattern: SIZE, minimum, maximum };
}

function describeRange(minimum: string, maximum: string): string {
  const hasMaximum = BigInt(maximum) < BigInt(NO_MAXIMUM);
  return hasMaximum ? `from ${minimum} to ${maximum}` : `of at least ${minimum}`;
}

export function integerSyntax(minimum: string, maximum = String(MAX_INT32)): Syntax {
  return {
    args: [integer(minimum, maximum)],
    allowed: `a whole number ${describeRange(minimum, maximum)}, without a unit`,
  };
}

export const TEXT_SYNTAX: Syntax = {
  args: [{}],
  allowed: 'one argument, in double quotes if it contains spaces',
};

/** The directives with a syntax of their own, which is more than a number or a word. */
const SPECIAL_SYNTAX = new Map(
  Object.entries<Syntax>({
    save: {
      args: [integer('1'), integer('0')],
      repeats: true,
      isList: true,
      allowed: "pairs of seconds and changes, like '3600 1 300 100', or '\"\"' for no snapshots",
    },
    'client-output-buffer-limit': {
      args: [{ pattern: 'normal|replica|slave|pubsub' }, size(), size(), integer('0')],
      allowed:
        'one client class (normal, replica or pubsub), the hard limit, the soft limit and the ' +
        "seconds: 'pubsub 64mb 16mb 60'",
    },
    'oom-score-adj-values': {
      args: Array(3).fill(integer('-2000', '2000')),
      isList: true,
      allowed: 'three whole numbers from -2000 to 2000',
    },
    'latency-tracking-info-percentiles': {
      args: [{ pattern: '\\d+(\\.\\d+)?', maximum: '100' }],
      repeats: true,
      isList: true,
      allowed: "numbers from 0 to 100, like '50 99 99.9'",
    },
    'proc-title-template': {
      // Not blank, and with no other variable.
      args: [
        { pattern: `\\s*([^{\\s]|${TITLE_VARIABLE})([^{]|${TITLE_VARIABLE})*`, matchCase: true },
      ],
      allowed:
        'one quoted argument with the variables {title}, {listen-addr}, {server-mode}, ' +
        '{port}, {tls-port}, {unixsocket} and {config-file}',
    },
    'locale-collate': {
      args: [{ pattern: 'C|C\\.utf-?8|C\\.UTF-?8|POSIX|', matchCase: true }],
      allowed: 'a locale in the official images: C, C.UTF-8, POSIX or ""',
    },
  }),
);

/**
 * The syntax of a directive of the servers.
 *
 * @param recorded its type, as recorded from a real server: `integer 0 100` or `enum yes no`
 */
export function syntaxOf(name: string, recorded: string): Syntax {
  const [kind, ...values] = recorded.split(' ');
  switch (kind) {
    case 'enum':
      return { args: [{ pattern: values.join('|') }], allowed: values.join(', ') };
    case 'flags':
      return {
        args: [{ pattern: `[${values[0]}]*`, matchCase: true }],
        allowed: `any of the characters ${values[0]}`,
      };
    case 'integer':
      return integerSyntax(values[0], values[1]);
    case 'size':
      return {
        args: [size(values[0], values[1])],
        allowed: `a size ${describeRange(values[0], values[1])}, ${UNITS_HINT}`,
      };
    case 'size-or-percent':
      return {
        args: [{ ...size(), pattern: `${SIZE}|(100|[1-9]?\\d)%` }],
        allowed: `a size ${UNITS_HINT}, or a percentage up to 100%`,
      };
    default:
      return SPECIAL_SYNTAX.get(name) ?? TEXT_SYNTAX;
  }
}

/** Whether an argument meets a condition. */
export function matches({ pattern, matchCase, minimum, maximum }: Condition, arg: string): boolean {
  const text = matchCase ? arg : arg.toLowerCase();
  if (pattern !== undefined && !new RegExp(`^(${pattern})$`).test(text)) return false;
  const number = parseRedisSize(text) ?? Number.parseFloat(text);
  return (
    (minimum === undefined || number >= BigInt(minimum)) &&
    (maximum === undefined || number <= BigInt(maximum))
  );
}

/** Whether a directive's arguments have a syntax. */
export function accepts({ args: conditions, repeats, isList }: Syntax, given: string[]): boolean {
  const args = isList && given.length === 1 ? (splitArguments(given[0]) ?? given) : given;
  const { length } = conditions;
  const isComplete = repeats ? args.length % length === 0 : args.length === length;
  return isComplete && args.every((arg, index) => matches(conditions[index % length], arg));
}
