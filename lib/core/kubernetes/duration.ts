import type { Duration } from 'cdk8s';
import { refuse } from '../refusal';

const MILLISECONDS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
type Unit = keyof typeof MILLISECONDS;

/** The durations that a prop accepts. */
export interface Durations {
  /** The units that the prop accepts, the smallest one first. */
  readonly units: Unit[];
  /** The minimum duration, as text. */
  readonly minimum?: string;
  /** Why a shorter duration is rejected. */
  readonly below?: string;
  /** An example for the error message. */
  readonly example: string;
}

/**
 * Parses a cdk8s Duration, or an integer with a unit such as `30s`.
 *
 * @returns the duration in milliseconds
 * @throws if the text is not a valid duration, or the duration is shorter than the minimum
 */
export function parseDuration(
  prop: string,
  given: Duration | string,
  { units, minimum = `1${units[0]}`, below, example }: Durations,
): number {
  const duration = typeof given === 'string' ? milliseconds(given, units) : given.toMilliseconds();
  if (duration !== undefined && duration >= (milliseconds(minimum, units) ?? 0)) return duration;
  return refuse({
    prop,
    reason:
      duration === undefined ? 'not a valid duration' : (below ?? 'the duration is too short'),
    got: typeof given === 'string' ? given : `${duration}ms`,
    allowed:
      `a whole number with ${units.slice(0, -1).join(', ')} or ${units[units.length - 1]}, at ` +
      `least ${minimum}`,
    fix: `write it like '${example}'`,
  });
}

/** The default rules for server and Kubernetes durations. */
export const SECONDS: Durations = { units: ['ms', 's', 'm', 'h'], example: '30s' };

/** Formats a duration in the largest unit that divides it evenly: `30s`. */
export function durationText(given: Duration | string | number): string {
  if (typeof given === 'string') return given;
  const duration = typeof given === 'number' ? given : given.toMilliseconds();
  const unit =
    (['h', 'm', 's'] as const).find((each) => duration % MILLISECONDS[each] === 0) ?? 'ms';
  return `${duration / MILLISECONDS[unit]}${unit}`;
}

function milliseconds(text: string, units: readonly Unit[]): number | undefined {
  const [, digits, name] = /^(\d{1,7})([a-z]+)$/.exec(text) ?? [];
  const unit = units.find((each) => each === name);
  return unit && Number(digits) * MILLISECONDS[unit];
}
