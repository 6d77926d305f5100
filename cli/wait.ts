import { setTimeout as sleep } from 'node:timers/promises';

/** Polls once a second until the check returns a value. Returns undefined on timeout. */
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
