import type { Duration } from 'cdk8s';
import { measure } from './quantity';

export const DURATION_UNITS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** The milliseconds of a valid duration, such as `30s`. */
export function parseDuration(given: Duration | string): number {
  return measure(durationText(given), DURATION_UNITS);
}

/** Formats a duration in the largest unit that divides it evenly: `30s`. */
export function durationText(given: Duration | string | number): string {
  if (typeof given === 'string') return given;
  const duration = typeof given === 'number' ? given : given.toMilliseconds();
  const unit =
    (['h', 'm', 's'] as const).find((each) => duration % DURATION_UNITS[each] === 0) ?? 'ms';
  return `${duration / DURATION_UNITS[unit]}${unit}`;
}
