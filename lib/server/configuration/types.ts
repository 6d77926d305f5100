import { refuse } from '../../core';
import { checkKnown, closestLines, type Server, warnUnverified } from '../engine';
import { splitArguments, type UserDirective } from './directives';
import { redisBytes } from './values';

/** The arguments that a directive accepts. */
export interface ValueType {
  /** A description of the accepted values, for error messages. */
  readonly allowed: string;
  readonly accepts: (args: string[]) => boolean;
}

const UNITS = 'in bytes or with a unit (k, kb, m, mb, g, gb)';
const NO_MAXIMUM = 2n ** 63n - 1n;
const LARGEST_INT = 2n ** 31n - 1n;

const single = (allowed: string, accepts: (arg: string) => boolean): ValueType => ({
  allowed,
  accepts: (args) => args.length === 1 && accepts(args[0]),
});

/** The server splits a single quoted argument of these directives again: `save "900 1"`. */
const several = (allowed: string, accepts: (args: string[]) => boolean): ValueType => ({
  allowed,
  accepts: (args) => accepts(args.length === 1 ? (splitArguments(args[0]) ?? args) : args),
});

const within = (value: bigint | undefined, minimum: bigint, maximum: bigint) =>
  value !== undefined && value >= minimum && value <= maximum;

const isInteger = (text: string, minimum: bigint, maximum: bigint) =>
  /^(0|-?[1-9]\d*)$/.test(text) && within(BigInt(text), minimum, maximum);

const isSize = (text: string) => within(redisBytes(text), 0n, NO_MAXIMUM);

const range = (minimum: bigint, maximum: bigint) =>
  maximum >= NO_MAXIMUM ? `of at least ${minimum}` : `from ${minimum} to ${maximum}`;

export const integerType = (minimum: bigint, maximum = LARGEST_INT) =>
  single(`a whole number ${range(minimum, maximum)}, without a unit`, (arg) =>
    isInteger(arg, minimum, maximum),
  );

export const TEXT_TYPE = single('one argument, in double quotes if it contains spaces', () => true);

/** Directives with their own syntax, which can't be inferred from the server's error messages. */
const SPECIAL = new Map<string, ValueType>(
  Object.entries({
    save: several(
      "pairs of seconds and changes, like '3600 1 300 100', or '\"\"' for no snapshots",
      (args) =>
        args.length % 2 === 0 &&
        args.every((arg, index) => isInteger(arg, index % 2 === 0 ? 1n : 0n, LARGEST_INT)),
    ),
    'client-output-buffer-limit': {
      allowed:
        'one client class (normal, replica or pubsub), the hard limit, the soft limit and the ' +
        "seconds: 'pubsub 64mb 16mb 60'",
      accepts: ([kind, hard, soft, seconds, ...more]: string[]) =>
        seconds !== undefined &&
        more.length === 0 &&
        /^(normal|replica|slave|pubsub)$/i.test(kind) &&
        [hard, soft].every(isSize) &&
        isInteger(seconds, 0n, LARGEST_INT),
    },
    'oom-score-adj-values': several(
      'three whole numbers from -2000 to 2000',
      (args) => args.length === 3 && args.every((arg) => isInteger(arg, -2000n, 2000n)),
    ),
    'latency-tracking-info-percentiles': several(
      "numbers from 0 to 100, like '50 99 99.9'",
      (args) => args.every((arg) => /^\d+(\.\d+)?$/.test(arg) && Number(arg) <= 100),
    ),
    'proc-title-template': single(
      'one quoted argument with the variables {title}, {listen-addr}, {server-mode}, ' +
        '{port}, {tls-port}, {unixsocket} and {config-file}',
      (arg) =>
        arg.trim() !== '' &&
        !arg
          .replaceAll(
            /\{(title|listen-addr|server-mode|port|tls-port|unixsocket|config-file)\}/g,
            '',
          )
          .includes('{'),
    ),
    'locale-collate': single('a locale in the official images: C, C.UTF-8, POSIX or ""', (arg) =>
      /^(C|C\.utf-?8|C\.UTF-?8|POSIX|)$/.test(arg),
    ),
  }),
);

/** The type that an entry of the generated table describes. */
function valueType(name: string, entry: string): ValueType {
  const [kind, ...values] = entry.split(' ');
  switch (kind) {
    case 'enum':
      return single(values.join(', '), (arg) => values.includes(arg.toLowerCase()));
    case 'flags':
      return single(`any of the characters ${values[0]}`, (arg) =>
        [...arg].every((flag) => values[0].includes(flag)),
      );
    case 'integer':
      return integerType(BigInt(values[0]), BigInt(values[1]));
    case 'size': {
      const [minimum, maximum] = values.map(BigInt);
      return single(`a size ${range(minimum, maximum)}, ${UNITS}`, (arg) =>
        within(redisBytes(arg), minimum, maximum),
      );
    }
    case 'size-or-percent':
      return single(
        `a size ${UNITS}, or a percentage up to 100%`,
        (arg) => isSize(arg) || (arg.endsWith('%') && isInteger(arg.slice(0, -1), 0n, 100n)),
      );
    default:
      return SPECIAL.get(name) ?? TEXT_TYPE;
  }
}

/**
 * Checks a directive against what real servers accept.
 *
 * @returns warnings about what cannot be verified
 * @throws if the server does not know the directive, or would reject its arguments
 */
export function checkDirective(server: Server, directive: UserDirective): string[] {
  const { prop, name, args } = directive;
  const warnings = checkKnown(server, {
    prop,
    kind: 'directive',
    name,
    among: (line) => line.directives.keys(),
  });
  const types = closestLines(server.engine).lines.flatMap(({ directives }) => {
    const entry = directives.get(name);
    return entry === undefined ? [] : [valueType(name, entry)];
  });
  const rejecting = types.filter((type) => !type.accepts(args));
  if (rejecting.length === 0) return warnings;
  if (rejecting.length === types.length) checkValue(server, directive, rejecting[0]);
  return [...warnings, ...warnUnverified(server, prop, 'this value')];
}

/**
 * Checks the arguments of a directive.
 *
 * @throws if they do not have the type
 */
export function checkValue(
  { engine }: Server,
  { prop, args }: UserDirective,
  type: ValueType,
): void {
  if (type.accepts(args)) return;
  refuse({
    prop,
    reason: `not a valid value for this directive in ${engine.family} ${engine.version}`,
    got: args.join(' '),
    allowed: type.allowed,
    fix: 'correct the value, or leave the directive out',
  });
}
