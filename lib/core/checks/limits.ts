// Checks a value against the limits of its prop. The Helm chart does the same in `_limits.tpl`.

import type { Duration, Size } from 'cdk8s';
import type { Declaration, Limit } from '../../../tables/limit';
import {
  CPU_UNITS,
  DURATION_UNITS,
  durationText,
  SIZE_UNITS,
  sizeText,
  toBaseUnit,
  type Units,
} from '../kubernetes';
import { refuse } from '../refusal';
import { hasToken } from '../tokens';
import { resolveLimits } from './resolve-limits';

/** A limit on a field inside a struct. */
type FieldLimit = Limit & { readonly field: string };

/** The units of the types whose minimum and maximum are quantities, such as `16Mi`. */
export const UNITS: { readonly [type: string]: Units } = {
  Size: SIZE_UNITS,
  Duration: DURATION_UNITS,
  Cpu: CPU_UNITS,
};

/**
 * Checks a value against its limits. Its type must have been checked already.
 *
 * @param type the name of the prop's type, such as `Size`
 * @param declared the limits that the prop's docstring declares, or that follow from other props
 * @throws with the message of the first limit that the value breaks
 */
export function checkLimits(
  type: string,
  path: string,
  value: unknown,
  declared?: readonly Declaration[],
): void {
  for (const limit of resolveLimits(type, declared).all) checkLimit(limit, type, path, value);
}

/** Checks any value, such as a derived name, against one of the named formats in formats.ts. */
export function checkFormat(format: string, path: string, value: unknown): void {
  checkLimits('string', path, value, [format]);
}

/** Applies a limit to a single value, or to everything in a list, a struct or a map. */
function checkLimit(limit: Limit, type: string, path: string, given: unknown): void {
  if (given === undefined) return;
  const value = unwrap(type, given);
  // `nonEmpty` is about a list or map as a whole. All other limits are about what is in it.
  const appliesToCollection = limit.nonEmpty === true && !hasFieldPath(limit);
  if (typeof value !== 'object' || appliesToCollection) checkValue(limit, type, path, value);
  else if (Array.isArray(value)) checkElements(limit, type, path, value);
  else if (hasFieldPath(limit)) checkField(limit, type, path, value);
  else checkMapEntries(limit, type, path, value);
}

/**
 * Whether a limit is for a field further inside the value. `checkField()` shortens the path at each
 * step, from `ports.containerPort` to `containerPort` to the empty string at the field itself.
 */
function hasFieldPath(limit: Limit): limit is FieldLimit {
  return limit.field !== undefined && limit.field !== '';
}

function checkValue(limit: Limit, type: string, path: string, value: unknown): void {
  if (meetsLimit(limit, UNITS[type], value)) return;
  const { reason, allowed, fix, sensitive } = limit;
  refuse({ prop: path, got: value, reason, allowed, fix, sensitive });
}

function checkElements(limit: Limit, type: string, path: string, list: unknown[]): void {
  for (const [index, element] of list.entries())
    checkLimit(limit, type, `${path}[${index}]`, element);
}

/** Goes one step down a field path such as `ports.containerPort`. */
function checkField(limit: FieldLimit, type: string, path: string, struct: unknown): void {
  const [name, ...rest] = limit.field.split('.');
  const innerLimit = { ...limit, field: rest.join('.') };
  checkLimit(innerLimit, type, `${path}.${name}`, Object(struct)[name]);
}

function checkMapEntries(limit: Limit, type: string, path: string, map: unknown): void {
  for (const [key, value] of Object.entries(Object(map)))
    checkLimit(limit, type, `${path}['${key}']`, limit.keys ? key : value);
}

/** Replaces an object that stands for a string, such as a cdk8s `Size`, with that string. */
function unwrap(type: string, value: unknown): unknown {
  if (typeof value !== 'object' || Array.isArray(value)) return value;
  switch (type) {
    case 'Size':
      return sizeText(value as Size);
    case 'Duration':
      return durationText(value as Duration);
    case 'Secret':
    case 'Claim':
      return Object(value).name;
    case 'Cron':
      return Object(value).expressionString;
    case 'Cpu':
      return Object(value).amount;
    default:
      return value;
  }
}

/**
 * Whether a value meets every condition of a limit.
 *
 * @param units the units of the value's type; undefined unless it is a quantity
 */
export function meetsLimit(limit: Limit, units: Units | undefined, value: unknown): boolean {
  if (limit.nonEmpty) return Object.keys(Object(value)).length > 0;
  const text = String(value);
  // An AWS CDK token is a placeholder for a value that is known only at deployment. It is accepted
  // unchecked, unless synth needs the real value (`literal`) or the token would be a map's key.
  const acceptsTokens = !limit.literal && !limit.keys;
  if (acceptsTokens && hasToken(text)) return true;
  if (limit.whole && !Number.isInteger(value)) return false;
  if (limit.noneOf?.some((forbidden) => forbidden === value)) return false;
  return hasAllowedForm(limit, text) && isInRange(limit, units, value);
}

function hasAllowedForm({ pattern, except, maxLength }: Limit, text: string): boolean {
  if (pattern !== undefined && !new RegExp(pattern).test(text)) return false;
  if (except !== undefined && new RegExp(except).test(text)) return false;
  return maxLength === undefined || text.length <= maxLength;
}

function isInRange({ minimum, maximum }: Limit, units: Units | undefined, value: unknown): boolean {
  const toNumber = (amount: unknown) =>
    units ? toBaseUnit(String(amount), units) : Number(amount);
  const isLargeEnough = minimum === undefined || toNumber(value) >= toNumber(minimum);
  const isSmallEnough = maximum === undefined || toNumber(value) <= toNumber(maximum);
  return isLargeEnough && isSmallEnough;
}
