// The sizes of a release with one server. It has no replicas, but may get them by one edit.

import { formatBytes, formatExactBytes, MEBIBYTE } from '../../core';
import type { Buffers } from './memory';
import { planForLimit } from './memory-limit';
import { type GivenSizes, planSizes, type Sizes } from './sizes';
import type { DataFiles } from './volume';

/** From this limit up, the data gets about half of it or more, as it does by default. */
const AMPLE_LIMIT = 1024 * MEBIBYTE;

/**
 * Derives the sizes of the one server.
 *
 * Normally it gets as much room for data as each of three members would, and the same limit and
 * volume, so that adding members displaces no data. Within a limit that the user has set, it gets
 * a compact plan instead if the data does not outlive the pod, or if the user sets `maxmemory` too.
 *
 * @throws if the sizes that the user has set do not fit together
 */
export function planSingleServer(given: GivenSizes, buffers: Buffers, files: DataFiles): Sizes {
  if (getsCompactPlan(given, files)) {
    const savesData = files.appendOnly || files.snapshots;
    return planSizes(given, { ...buffers, isCompact: true, savesData }, files);
  }
  const sizes = planSizes(given, buffers, files);
  if (given.maxmemory !== undefined) return sizes;
  // A server allocates its backlog when it gets a replica, and counts it toward maxmemory.
  const maxmemory = sizes.memory.maxmemory - sizes.memory.backlog;
  return { ...sizes, memory: { ...sizes.memory, maxmemory } };
}

/** Whether the one server keeps no room for replicas. */
export function getsCompactPlan(given: GivenSizes, { appendOnly, snapshots }: DataFiles): boolean {
  if (given.memoryLimit === undefined) return false;
  const isDurable = !given.hasEmptyDir && (appendOnly || snapshots);
  return !isDurable || given.maxmemory !== undefined;
}

/** Warns if a small limit that the user has set leaves less than half of itself for data. */
export function findSmallShareWarnings(given: GivenSizes, { memory }: Sizes): string[] {
  const { memoryLimit: limit, maxmemory } = given;
  if (limit === undefined || maxmemory !== undefined) return [];
  if (limit >= AMPLE_LIMIT || memory.maxmemory >= limit / 2) return [];
  const problem =
    `resources.redis.memoryLimit: ${formatExactBytes(limit)} leaves only ` +
    `${formatBytes(memory.maxmemory)} for data`;
  if (memory.isCompact && !memory.savesData) return [`${problem}; to get more, raise the limit`];
  if (memory.isCompact) {
    return [
      `${problem}, because the rest is kept for saving to disk; to get more, raise the limit, or ` +
        "save nothing, with redisConfig: { appendonly: 'no' }",
    ];
  }
  const largest = planForLimit({ limit, isCompact: true, savesData: true }).maxmemory;
  return [
    `${problem}, because the rest is kept for saving to disk and for adding members later; to ` +
      `get more, raise the limit, or set maxmemory to at most ${largest / MEBIBYTE}Mi`,
  ];
}
