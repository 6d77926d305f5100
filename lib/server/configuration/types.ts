// Checks the arguments of a directive against its type, such as integer, size or enum.

import { refuse } from '../../core';
import { closestLines, type Server, unverifiedWarning, validateName } from '../engine';
import { splitArguments, type UserDirective } from './directives';
import { parseRedisSize } from './values';

/** The arguments that a directive accepts. */
export interface ValueType {
  /** A description of the accepted values, for error messages. */
  readonly allowed: string;
  readonly accepts: (args: string[]) => boolean;
}

const UNITS_HINT = 'in bytes or with a unit (k, kb, m, mb, g, gb)';
/** The largest 64-bit integer, which is the server's maximum for a value without a real one. */
const NO_MAXIMUM = 2n ** 63n - 1n;
const MAX_INT32 = 2n ** 31n - 1n;

/** The type of a directive that takes exactly one argument. */
function oneArgument(allowed: string, accepts: (arg: string) => boolean): ValueType {
  return { allowed, accepts: (args) => args.length === 1 && accepts(args[0]) };
}

/** The type of a directive that takes a list of arguments. */
function argumentList(allowed: string, accepts: (args: string[]) => boolean): ValueType {
  return { allowed, accepts: (args) => accepts(unquoteList(args)) };
}

/** The server also accepts a list as a single quoted argument: `save "900 1"`. */
function unquoteList(args: string[]): string[] {
  if (args.length !== 1) return args;
  return splitArguments(args[0]) ?? args;
}

export function integerType(minimum: bigint, maximum = MAX_INT32): ValueType {
  const allowed = `a whole number ${describeRange(minimum, maximum)}, without a unit`;
  return oneArgument(allowed, (arg) => isInteger(arg, minimum, maximum));
}

function sizeType(minimum: bigint, maximum: bigint): ValueType {
  const allowed = `a size ${describeRange(minimum, maximum)}, ${UNITS_HINT}`;
  return oneArgument(allowed, (arg) => isSize(arg, minimum, maximum));
}

function enumType(values: string[]): ValueType {
  return oneArgument(values.join(', '), (arg) => values.includes(arg.toLowerCase()));
}

function flagsType(flags: string): ValueType {
  const allowed = `any of the characters ${flags}`;
  return oneArgument(allowed, (arg) => [...arg].every((flag) => flags.includes(flag)));
}

const SIZE_OR_PERCENT_TYPE = oneArgument(
  `a size ${UNITS_HINT}, or a percentage up to 100%`,
  (arg) => isSize(arg) || isPercentage(arg),
);

export const TEXT_TYPE = oneArgument(
  'one argument, in double quotes if it contains spaces',
  () => true,
);

function describeRange(minimum: bigint, maximum: bigint): string {
  return maximum >= NO_MAXIMUM ? `of at least ${minimum}` : `from ${minimum} to ${maximum}`;
}

/** `0`, `15` or `-15`, but not `015` or `+15`. */
const INTEGER = /^(0|-?[1-9]\d*)$/;
/** A number such as `99` or `99.9`. */
const DECIMAL = /^\d+(\.\d+)?$/;
/** `C`, `C.UTF-8`, `C.utf8`, `POSIX` or the empty string. */
const LOCALE = /^(C|C\.utf-?8|C\.UTF-?8|POSIX|)$/;
/** A variable in `proc-title-template`, such as `{title}`. */
const TITLE_VARIABLE = /\{(title|listen-addr|server-mode|port|tls-port|unixsocket|config-file)\}/g;
const CLIENT_CLASSES = ['normal', 'replica', 'slave', 'pubsub'];

function isInteger(text: string, minimum: bigint, maximum: bigint): boolean {
  if (!INTEGER.test(text)) return false;
  const value = BigInt(text);
  return value >= minimum && value <= maximum;
}

function isSize(text: string, minimum = 0n, maximum = NO_MAXIMUM): boolean {
  const bytes = parseRedisSize(text);
  return bytes !== undefined && bytes >= minimum && bytes <= maximum;
}

function isPercentage(text: string): boolean {
  return text.endsWith('%') && isInteger(text.slice(0, -1), 0n, 100n);
}

function isPercentile(text: string): boolean {
  return DECIMAL.test(text) && Number(text) <= 100;
}

/** Whether the arguments are pairs of seconds and changes: `3600 1 300 100`. */
function areSavePoints(args: string[]): boolean {
  if (args.length % 2 !== 0) return false;
  for (let index = 0; index < args.length; index += 2) {
    const [seconds, changes] = args.slice(index, index + 2);
    if (!isInteger(seconds, 1n, MAX_INT32) || !isInteger(changes, 0n, MAX_INT32)) return false;
  }
  return true;
}

function isOutputBufferLimit(args: string[]): boolean {
  if (args.length !== 4) return false;
  const [clientClass, hardLimit, softLimit, seconds] = args;
  return (
    CLIENT_CLASSES.includes(clientClass.toLowerCase()) &&
    isSize(hardLimit) &&
    isSize(softLimit) &&
    isInteger(seconds, 0n, MAX_INT32)
  );
}

function isTitleTemplate(text: string): boolean {
  const hasUnknownVariable = text.replaceAll(TITLE_VARIABLE, '').includes('{');
  return text.trim() !== '' && !hasUnknownVariable;
}

/** The types of directives with a syntax of their own, which is more than a number or a word. */
const SPECIAL_TYPES = new Map<string, ValueType>(
  Object.entries({
    save: argumentList(
      "pairs of seconds and changes, like '3600 1 300 100', or '\"\"' for no snapshots",
      areSavePoints,
    ),
    'client-output-buffer-limit': {
      allowed:
        'one client class (normal, replica or pubsub), the hard limit, the soft limit and the ' +
        "seconds: 'pubsub 64mb 16mb 60'",
      accepts: isOutputBufferLimit,
    },
    'oom-score-adj-values': argumentList(
      'three whole numbers from -2000 to 2000',
      (args) => args.length === 3 && args.every((arg) => isInteger(arg, -2000n, 2000n)),
    ),
    'latency-tracking-info-percentiles': argumentList(
      "numbers from 0 to 100, like '50 99 99.9'",
      (args) => args.every(isPercentile),
    ),
    'proc-title-template': oneArgument(
      'one quoted argument with the variables {title}, {listen-addr}, {server-mode}, ' +
        '{port}, {tls-port}, {unixsocket} and {config-file}',
      isTitleTemplate,
    ),
    'locale-collate': oneArgument(
      'a locale in the official images: C, C.UTF-8, POSIX or ""',
      (arg) => LOCALE.test(arg),
    ),
  }),
);

/**
 * Parses a directive's type, as it was recorded from a real server.
 *
 * @param recorded for example `integer 0 100` or `enum yes no`
 */
function parseType(name: string, recorded: string): ValueType {
  const [kind, ...values] = recorded.split(' ');
  switch (kind) {
    case 'enum':
      return enumType(values);
    case 'flags':
      return flagsType(values[0]);
    case 'integer':
      return integerType(BigInt(values[0]), BigInt(values[1]));
    case 'size':
      return sizeType(BigInt(values[0]), BigInt(values[1]));
    case 'size-or-percent':
      return SIZE_OR_PERCENT_TYPE;
    default:
      return SPECIAL_TYPES.get(name) ?? TEXT_TYPE;
  }
}

/**
 * Checks a directive against what real servers accept.
 *
 * @returns warnings about what cannot be verified
 * @throws if the server does not know the directive, or would reject its arguments
 */
export function validateDirective(server: Server, directive: UserDirective): string[] {
  const { prop, name, args } = directive;
  const warnings = validateName(server, {
    prop,
    kind: 'directive',
    name,
    listKnown: (line) => line.directives.keys(),
  });
  // Types were not recorded for every release line (a minor version, such as Redis 8.2). An engine
  // between two recorded lines is checked against both. If only one accepts the value, the user
  // gets a warning instead of an error.
  const { lines } = closestLines(server.engine);
  const types = lines
    .map((line) => line.directives.get(name))
    .filter((recorded) => recorded !== undefined)
    .map((recorded) => parseType(name, recorded));
  const acceptingTypes = types.filter((type) => type.accepts(args));
  if (acceptingTypes.length === types.length) return warnings;
  if (acceptingTypes.length === 0) refuseValue(server, directive, types[0]);
  return [...warnings, unverifiedWarning(server, prop, 'this value')];
}

/**
 * Checks the arguments of a directive.
 *
 * @throws if they do not have the type
 */
export function checkValueType(server: Server, directive: UserDirective, type: ValueType): void {
  if (!type.accepts(directive.args)) refuseValue(server, directive, type);
}

function refuseValue({ engine }: Server, { prop, args }: UserDirective, type: ValueType): never {
  return refuse({
    prop,
    reason: `not a valid value for this directive in ${engine.family} ${engine.version}`,
    got: args.join(' '),
    allowed: type.allowed,
    fix: 'correct the value, or leave the directive out',
  });
}
