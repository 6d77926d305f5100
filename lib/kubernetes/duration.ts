import type { Duration } from 'cdk8s';
import { refuse } from '../refusal';

const MILLISECONDS = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };
type Unit = keyof typeof MILLISECONDS;

/** Which durations a prop takes. */
export interface Durations {
  /** The units that the prop accepts, the smallest one first. */
  readonly units: Unit[];
  /** The shortest duration, as text. */
  readonly minimum?: string;
  /** What is wrong with a shorter duration. */
  readonly below?: string;
  /** A duration to show in the refusal. */
  readonly example: string;
}

/**
 * Reads a duration: a Duration of cdk8s, or an integer with one unit, `30s`.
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
    allowed: `a whole number with ${units.slice(0, -1).join(', ')} or ${units[units.length - 1]}, at least ${minimum}`,
    fix: `write it like '${example}'`,
    minimum: duration === undefined ? undefined : { [prop]: minimum },
  });
}

/** The durations of the servers and of Kubernetes that a release sets. */
export const SECONDS: Durations = { units: ['ms', 's', 'm', 'h'], example: '30s' };

/** A duration as text, in the largest unit in which it is an integer: `30s`. */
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
