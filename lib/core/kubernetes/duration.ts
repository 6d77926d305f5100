import type { Duration } from 'cdk8s';
import { toBaseUnit } from './quantity';

/** The milliseconds in each unit. */
export const DURATION_UNITS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** The milliseconds of a valid duration, such as `30s`. */
export function parseDuration(given: Duration | string): number {
  return toBaseUnit(durationText(given), DURATION_UNITS);
}

/**
 * Formats a duration in the largest unit that divides it evenly: `30s`.
 *
 * @param given a `Duration`, a number of milliseconds, or a string, which is returned unchanged
 */
export function durationText(given: Duration | string | number): string {
  if (typeof given === 'string') return given;
  const milliseconds = typeof given === 'number' ? given : given.toMilliseconds();
  for (const unit of ['h', 'm', 's'] as const) {
    const factor = DURATION_UNITS[unit];
    if (milliseconds % factor === 0) return `${milliseconds / factor}${unit}`;
  }
  return `${milliseconds}ms`;
}
