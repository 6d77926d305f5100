// What the random schedules of both topologies share.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Ledger } from '../load';
import { TEST_HOST } from './network';
import type { LocalWorkloads } from './workloads';

/** The length of each schedule. */
export const minutes = Number(process.env.RANDOM_MINUTES ?? 5);
export const seed = Number(process.env.TEST_SEED ?? 1);

/** What happens to one member. It ends by itself, and leaves a member that runs. */
export type Fault<Release = LocalWorkloads> = (
  release: Release,
  number: number,
  random: () => number,
) => Promise<void>;

export const COMMON_FAULTS: Record<string, Fault> = {
  'is stopped': (release, number) => release.restart(number),
  'is deleted by force': async (release, number) => {
    await release.forceStop(number);
    release.start(number);
  },
  'loses its redis': (release, number) => release.killRedis(number),
  'is killed': async (release, number, random) => {
    await release.crash(number);
    await sleep(random() * 8000);
    release.start(number);
  },
  'is cut off': (release, number, random) => cutOff(release, [number], random() * 12_000),
  // Sentinels replace a master after 1 to 2 s, and shards after 4 to 6 s.
  'is cut off until the failover': (release, number, random) =>
    cutOff(release, [number], 900 + random() * (random() < 0.5 ? 1200 : 5100)),
};

/** The faults after which a member goes on with what it had in memory. */
export const AWAY = [
  'hangs',
  'is cut off',
  'is cut off until the failover',
  'loses packets',
  'gets no new connections',
  'has its connections reset',
  'has a stalled volume',
];

/** The members reach only each other for a while. */
export async function cutOff(
  release: LocalWorkloads,
  numbers: readonly number[],
  milliseconds: number,
): Promise<void> {
  const others = [...release.addresses, TEST_HOST].filter((other) => !numbers.includes(other));
  for (const number of numbers) release.network.cut(number, others);
  await sleep(milliseconds);
  release.network.heal();
}

/** No other member of its group may lose its processes meanwhile: they have the only copies. */
export const losesVolume: Fault = async (release, number) => {
  await release.crash(number);
  await release.loseVolume(number);
  release.start(number);
};

/**
 * The most writes of a connection within so many seconds. An average would also count the time in
 * which nobody could write.
 */
export function mostWritesWithin(seconds: number, ledger: Ledger, writer: number): number {
  const times = [...ledger.writes()].flatMap((write) =>
    write.writer === writer ? [write.time] : [],
  );
  return Math.max(
    ...times.map(
      (time) =>
        ledger.acknowledgedSince(time, writer) -
        ledger.acknowledgedSince(time + seconds * 1000, writer),
    ),
  );
}

/** The same numbers for the same seed (mulberry32). */
export function randomNumbers(start: number): () => number {
  let state = start;
  return () => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}
