import { setTimeout as sleep } from 'node:timers/promises';

/** Redis replies null for a missing key. Zero is an answer, such as the ordinal of a master. */
type NotYet = undefined | null | false;

/**
 * Repeats a query until it returns a value, and returns the value. Fails at the deadline with the
 * last state.
 */
export async function until<T>(
  what: string,
  seconds: number,
  question: () => Promise<T | NotYet> | T | NotYet,
  describe?: () => Promise<string> | string,
  pauseMilliseconds = 100,
): Promise<T> {
  const end = Date.now() + seconds * 1000;
  let failure = '';
  do {
    try {
      const answer = await question();
      if (answer !== undefined && answer !== null && answer !== false) return answer;
      // An earlier error, as from a server that was still starting, is not why the wait fails.
      failure = '';
    } catch (error) {
      failure = (error as Error).message;
    }
    await sleep(pauseMilliseconds);
  } while (Date.now() < end);
  const seen = describe === undefined ? '' : await describe();
  throw new Error(
    `not within ${seconds} s: ` +
      `${what}${failure === '' ? '' : `; last error: ${failure}`}${seen === '' ? '' : `\n${seen}`}`,
  );
}
