// Turns what a prop declares in its `@limit` tag into a list of limits, each with a full message.
// Synth checks values against that list, and the schemas and the Helm chart are generated from it.

import type { Declaration, Limit } from '../../../tables/limit';
import { MAX_INT32 } from '../numbers';
import { FORMATS } from './formats';

/** The limits of one prop. */
export interface ResolvedLimits {
  /** The names of the formats that apply: the format of the prop's type, then declared ones. */
  readonly formats: string[];
  /** The limits that only this prop has. */
  readonly own: Limit[];
  /** The limits of `formats`, followed by `own`. They are checked in this order. */
  readonly all: Limit[];
}

/**
 * @param type the name of the prop's type, such as `Size`
 * @param declared the prop's declarations. Each is the name of a format (`'objectName'`), a format
 * for one field (`{ field: 'ip', format: 'ipAddress' }`), or a limit (`{ minimum: 1 }`).
 */
export function resolveLimits(type: string, declared: readonly Declaration[] = []): ResolvedLimits {
  const formats: string[] = [];
  const inline: Partial<Limit>[] = [];
  if (Object.hasOwn(FORMATS, type)) formats.push(type);
  for (const declaration of declared) {
    if (typeof declaration === 'string') formats.push(declaration);
    else if ('format' in declaration) inline.push(...readFormatForField(declaration));
    else inline.push(declaration);
  }
  const own = completeLimits(inline);
  return { formats, own, all: [...formats.flatMap(readFormat), ...own] };
}

/** The limits of a shared format, each with a full message. */
export function readFormat(name: string): Limit[] {
  if (!Object.hasOwn(FORMATS, name)) throw new Error(`formats.ts has no format ${name}`);
  return completeLimits(FORMATS[name]);
}

function readFormatForField({ format, field }: { format: string; field: string }): Limit[] {
  return readFormat(format).map((limit) => ({ ...limit, field }));
}

/**
 * Fills in the messages, and adds the implied limits. A missing `allowed` or `fix` is copied from
 * the previous limit.
 *
 * A numeric minimum implies that the value is a whole number and, if there is no maximum, that it
 * fits in 32 bits, as the servers and Kubernetes require. So `[{ minimum: 1 }]` becomes three
 * limits: `{ whole: true }`, `{ minimum: 1 }` and `{ maximum: 2147483647 }`, each with its message.
 */
function completeLimits(limits: readonly Partial<Limit>[]): Limit[] {
  const minimum = limits.find((limit) => limit.minimum !== undefined)?.minimum;
  const maximum = limits.find((limit) => limit.maximum !== undefined)?.maximum;
  let allowed = describeRange(minimum, maximum);
  let fix = 'leave it out to use the default';

  const completed: Limit[] = [];
  for (const limit of limits) {
    allowed = limit.allowed ?? allowed;
    fix = limit.fix ?? fix;
    if (allowed === undefined) throw new Error(`add allowed to ${JSON.stringify(limit)}`);
    const complete = { ...limit, reason: limit.reason ?? defaultReason(limit), allowed, fix };
    const hasNumericMinimum = typeof limit.minimum === 'number';
    if (hasNumericMinimum) completed.push(wholeNumberLimit(complete));
    completed.push(complete);
    if (hasNumericMinimum && maximum === undefined) completed.push(int32Limit(complete));
  }
  return completed;
}

function wholeNumberLimit({ field, allowed, fix }: Limit): Limit {
  return { field, whole: true, reason: 'must be a whole number', allowed, fix };
}

function int32Limit({ field, minimum, fix }: Limit): Limit {
  const allowed = `a whole number from ${minimum} to ${MAX_INT32}`;
  return { field, maximum: MAX_INT32, allowed, fix, reason: 'the number is too large' };
}

/** A bound is a number, or a quantity with its unit, such as `16Mi`. */
function describeRange(minimum?: number | string, maximum?: number | string): string | undefined {
  if (minimum === undefined && maximum === undefined) return undefined;
  if (minimum === undefined) return `at most ${maximum}`;
  if (typeof minimum === 'string')
    return maximum === undefined ? `at least ${minimum}` : `from ${minimum} to ${maximum}`;
  if (maximum === undefined) return `a whole number of at least ${minimum}`;
  return `a whole number from ${minimum} to ${maximum}`;
}

function defaultReason({ minimum, maximum }: Partial<Limit>): string {
  if (minimum !== undefined && maximum === undefined) return 'the number is too small';
  if (minimum === undefined && maximum !== undefined) return 'the number is too large';
  return 'not a valid value';
}
