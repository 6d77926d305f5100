import { setTimeout as sleep } from 'node:timers/promises';

/** Calls `read` once a second until `isDone` or the timeout, and returns the last reading. */
export async function pollUntil<T>(
  seconds: number,
  read: () => Promise<T>,
  isDone: (reading: T) => boolean,
): Promise<T> {
  const deadline = Date.now() + seconds * 1000;
  for (;;) {
    const reading = await read();
    if (isDone(reading) || Date.now() >= deadline) return reading;
    await sleep(1000);
  }
}

/** Polls until the result is truthy, and returns it. On timeout, the result is falsy. */
export const waitFor = <T>(seconds: number, poll: () => Promise<T>): Promise<T> =>
  pollUntil(seconds, poll, Boolean);
