import { refuse, type Units } from '../../core';

const BYTES_PER_UNIT: Units = {
  b: 1,
  k: 1e3,
  kb: 2 ** 10,
  m: 1e6,
  mb: 2 ** 20,
  g: 1e9,
  gb: 2 ** 30,
};

/** `1024`, `64m` or `64mb`. Captures the digits and the unit. */
export const SIZE = '(\\d+)(b|[kmg]b?)?';

/**
 * Parses a size in redis.conf syntax, where `1mb` is 1024 x 1024 bytes and `1m` is 1000 x 1000.
 * Returns undefined if the text is not a size.
 */
export function parseRedisSize(text: string): bigint | undefined {
  const match = new RegExp(`^${SIZE}$`).exec(text.toLowerCase());
  if (match === null) return undefined;
  const [, digits, unit = 'b'] = match;
  return BigInt(digits) * BigInt(BYTES_PER_UNIT[unit]);
}

/**
 * Parses the size of a buffer that is part of the memory plan.
 *
 * @throws if the size is 0 (unlimited) or too large
 */
export function parseBufferSize(prop: string, text: string): number {
  const bytes = Number(parseRedisSize(text));
  if (bytes > 0 && Number.isSafeInteger(bytes)) return bytes;
  return refuse({
    prop,
    reason: "must be a limit above 0, because it counts toward the release's memory budget",
    got: text,
    allowed: 'a size that fits within the memory limit',
    fix: "write it like '64mb', or leave it out to use the default",
  });
}
