// Converts single values from the notation of a chart or of redis.conf to that of a release file.
// A value that does not have the expected form is passed on, so that synth refuses it.

import { MEBIBYTE, parseRedisSize } from '../../../lib/internal';

/** Converts `'3'` to `3`. More than 15 digits stay a string, because they could lose precision. */
export function toNumber(value: unknown): unknown {
  return /^\d{1,15}$/.test(String(value)) ? Number(value) : value;
}

/** Converts unquoted numbers and booleans to the strings that Kubernetes expects. */
export function toText(value: unknown): unknown {
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : value;
}

/** `5000` milliseconds are `5s`, and `1500` are `1500ms`. */
export function toDuration(milliseconds: unknown): string {
  return `${milliseconds}ms`.replace(/000ms$/, 's');
}

/** `LoadBalancer` becomes `LOAD_BALANCER`. */
export function toEnumName(value: unknown): string {
  return String(value)
    .replaceAll(/([a-z0-9])([A-Z])/g, '$1_$2')
    .toUpperCase();
}

/** Converts a directive's `yes`, `no` or number. */
export function toScalar(args: string): unknown {
  if (args === 'yes') return true;
  if (args === 'no') return false;
  return toNumber(args);
}

/** The Kubernetes suffix for each unit of redis.conf. */
const UNITS = new Map(Object.entries({ kb: 'Ki', mb: 'Mi', gb: 'Gi', k: 'k', m: 'M', g: 'G' }));

/** `400mb` becomes `400Mi`, and `400m` becomes `400M`. Undefined for 0, which means no limit. */
export function toQuantity(size: string): string | undefined {
  const bytes = parseRedisSize(size);
  if (bytes === undefined) return size;
  if (bytes === 0n) return undefined;
  const digits = size.replace(/\D+$/, '');
  const suffix = UNITS.get(size.slice(digits.length).toLowerCase());
  if (suffix !== undefined) return digits + suffix;
  // A size in bytes becomes megabytes if that is exact: 400000000 is `400M`. Otherwise it is
  // rounded down to mebibytes: 419430401 is `400Mi`.
  if (digits.endsWith('000000')) return digits.replace(/000000$/, 'M');
  const mebibytes = Math.floor(Number(bytes) / MEBIBYTE);
  return `${mebibytes}Mi`;
}

export function unquote(args: string): string {
  return args.replaceAll(/["']/g, '');
}
