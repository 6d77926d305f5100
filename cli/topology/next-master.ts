import { CommandError } from '../errors';

/**
 * Returns the pod that the user wants as the next master. If the user has named none, returns the
 * first eligible pod.
 *
 * @param eligible the replicas that can take over
 * @param role what the error calls the role, such as `the next master`
 * @throws CommandError if the wanted pod is not eligible, or none is
 */
export function chooseNextMaster(
  eligible: readonly string[],
  wanted: string | undefined,
  role: string,
): string {
  if (wanted === undefined && eligible.length > 0) return eligible[0];
  if (wanted !== undefined && eligible.includes(wanted)) return wanted;

  const subject = wanted ?? 'no member';
  const hint = eligible.length > 0 ? `choose ${eligible.join(' or ')}` : 'no replica is in sync';
  throw new CommandError(`${subject} can't be ${role}; ${hint}`);
}
