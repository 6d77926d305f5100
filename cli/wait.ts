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

const BATCH_SIZE = 10;

/** Maps a few items at a time, because hundreds of kubectl processes would exhaust the memory. */
export async function mapInBatches<T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
): Promise<R[]> {
  const results: R[] = [];
  for (let start = 0; start < items.length; start += BATCH_SIZE) {
    const batch = items.slice(start, start + BATCH_SIZE);
    results.push(...(await Promise.all(batch.map(work))));
  }
  return results;
}
