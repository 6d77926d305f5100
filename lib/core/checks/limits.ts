import type { Duration, Size } from 'cdk8s';
import type { Declaration, Limit } from '../../../data/limit';
import {
  CPU_UNITS,
  DURATION_UNITS,
  durationText,
  measure,
  SIZE_UNITS,
  sizeText,
  type Units,
} from '../kubernetes';
import { hasToken, LARGEST, refuse } from '../refusal';
import { FORMATS } from './formats';

/** The units of the types that have an order. */
export const UNITS: { readonly [type: string]: Units } = {
  Size: SIZE_UNITS,
  Duration: DURATION_UNITS,
  Cpu: CPU_UNITS,
};

const elementType = (type: string) => type.replace(/\W+$/, '');

/** The limits of a format, with complete hints. */
export function readFormat(name: string): Limit[] {
  if (!Object.hasOwn(FORMATS, name)) throw new Error(`formats.ts has no format ${name}`);
  return completeHints(FORMATS[name]);
}

/** A prop's limits in the order of checking: its type's format, its other formats, its own. */
export function resolveLimits(type: string, declared: readonly Declaration[] = []) {
  const element = elementType(type);
  const named = declared.filter((each) => typeof each === 'string');
  const formats = Object.hasOwn(FORMATS, element) ? [element, ...named] : named;
  const inline = declared
    .filter((each) => typeof each !== 'string')
    .flatMap((each) =>
      'format' in each
        ? readFormat(each.format).map((limit) => ({ ...limit, field: each.field }))
        : [each],
    );
  const own = completeHints(inline);
  return { formats, own, all: [...formats.flatMap(readFormat), ...own] };
}

function completeHints(limits: readonly Partial<Limit>[]): Limit[] {
  const lower = limits.find((each) => each.minimum !== undefined);
  const upper = limits.find((each) => each.maximum !== undefined);
  let allowed = describeRange(lower?.minimum, upper?.maximum);
  let fix = 'leave it out to use the default';
  return limits.flatMap((limit) => {
    allowed = limit.allowed ?? allowed;
    fix = limit.fix ?? fix;
    if (allowed === undefined) throw new Error(`add allowed to ${JSON.stringify(limit)}`);
    const complete = { ...limit, reason: limit.reason ?? defaultReason(limit), allowed, fix };
    const { field, minimum } = limit;
    if (typeof minimum !== 'number') return [complete];
    // The servers and Kubernetes take only whole numbers of 32 bits.
    const whole = { field, whole: true, reason: 'must be a whole number', allowed, fix };
    const largest = completeHints([
      { field, maximum: LARGEST, allowed: describeRange(minimum, LARGEST), fix },
    ]);
    return [whole, complete, ...(upper ? [] : largest)];
  });
}

function describeRange(minimum?: number | string, maximum?: number | string): string | undefined {
  if (minimum === undefined) return maximum === undefined ? undefined : `at most ${maximum}`;
  const isNumber = typeof minimum === 'number';
  if (maximum === undefined) return `${isNumber ? 'a whole number of ' : ''}at least ${minimum}`;
  return `${isNumber ? 'a whole number ' : ''}from ${minimum} to ${maximum}`;
}

function defaultReason({ minimum, maximum }: Partial<Limit>): string {
  if ((minimum === undefined) === (maximum === undefined)) return 'not a valid value';
  return `the number is too ${minimum === undefined ? 'large' : 'small'}`;
}

/**
 * Checks a value that is known to have its type. The chart does the same in `_limits.tpl`.
 *
 * @throws with the hint of the first limit that the value breaks
 */
export function checkLimits(
  type: string,
  path: string,
  value: unknown,
  declared?: readonly Declaration[],
): void {
  for (const limit of resolveLimits(type, declared).all)
    checkLimit(limit, elementType(type), path, value);
}

/** Checks a value that no prop declares, such as a derived name. */
export function checkFormat(format: string, path: string, value: unknown): void {
  checkLimits('string', path, value, [format]);
}

function checkLimit(limit: Limit, type: string, path: string, given: unknown): void {
  if (given === undefined) return;
  const value = Array.isArray(given) ? given : toWritten(type, given);
  const { field, keys, reason, allowed, fix, sensitive } = limit;
  if (typeof value !== 'object' || (limit.nonEmpty && !field)) {
    if (!meetsLimit(limit, UNITS[type], value))
      refuse({ prop: path, got: value, reason, allowed, fix, sensitive });
  } else if (Array.isArray(value)) {
    for (const [index, each] of value.entries()) checkLimit(limit, type, `${path}[${index}]`, each);
  } else if (field) {
    const [name, ...rest] = field.split('.');
    checkLimit({ ...limit, field: rest.join('.') }, type, `${path}.${name}`, Object(value)[name]);
  } else {
    for (const [key, each] of Object.entries(Object(value)))
      checkLimit(limit, type, `${path}['${key}']`, keys ? key : each);
  }
}

/** Replaces an object that stands for a string, such as a cdk8s `Size`, with that string. */
function toWritten(type: string, value: unknown): unknown {
  if (typeof value !== 'object') return value;
  if (type === 'Size') return sizeText(value as Size);
  if (type === 'Duration') return durationText(value as Duration);
  const field = { Secret: 'name', Claim: 'name', Cron: 'expressionString', Cpu: 'amount' }[type];
  return field ? Object(value)[field] : value;
}

export function meetsLimit(limit: Limit, units: Units | undefined, value: unknown): boolean {
  if (limit.nonEmpty) return Object.keys(Object(value)).length > 0;
  const text = String(value);
  if (hasToken(text) && !limit.literal && !limit.keys) return true;
  const { pattern, except, maxLength, minimum, maximum, whole, noneOf = [] } = limit;
  const toNumber = (each: unknown) => (units ? measure(String(each), units) : Number(each));
  return (
    (pattern === undefined || new RegExp(pattern).test(text)) &&
    (except === undefined || !new RegExp(except).test(text)) &&
    (maxLength === undefined || text.length <= maxLength) &&
    (minimum === undefined || toNumber(value) >= toNumber(minimum)) &&
    (maximum === undefined || toNumber(value) <= toNumber(maximum)) &&
    (!whole || Number.isInteger(value)) &&
    noneOf.every((each) => each !== value)
  );
}
