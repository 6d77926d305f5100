import { setTimeout as sleep } from 'node:timers/promises';

/**
 * Calls `poll` once a second until it returns anything but undefined or false, and returns that.
 * Returns undefined on timeout.
 */
export async function waitFor<T>(
  seconds: number,
  poll: () => Promise<T | undefined | false>,
): Promise<T | undefined> {
  const deadline = Date.now() + seconds * 1000;
  for (;;) {
    const result = await poll();
    if (result !== undefined && result !== false) return result;
    if (Date.now() >= deadline) return undefined;
    await sleep(1000);
  }
}
