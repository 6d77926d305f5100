import { setTimeout as sleep } from 'node:timers/promises';

/** Repeats a check once a second, until it returns something. Undefined if the time is up. */
export async function waitFor<T>(
  seconds: number,
  check: () => Promise<T | undefined | false>,
): Promise<T | undefined> {
  const deadline = Date.now() + seconds * 1000;
  for (;;) {
    const result = await check();
    if (result !== undefined && result !== false) return result;
    if (Date.now() >= deadline) return undefined;
    await sleep(1000);
  }
}
