// How much disk space a member's data files need. AOF is the append-only file, which the server
// rewrites from time to time to make it smaller.

import { MEBIBYTE } from '../../core';

/** The thresholds for an AOF rewrite. */
export interface RewriteThresholds {
  /** `auto-aof-rewrite-percentage`: growth since the last rewrite, in percent. */
  readonly percentage: number;
  /** `auto-aof-rewrite-min-size`: the smallest file that is rewritten, in bytes. */
  readonly minSize: number;
}

/** The files that a member writes to its volume. */
export interface DataFiles {
  readonly appendOnly: boolean;
  readonly snapshots: boolean;
  /** Whether a member can receive a full sync, which it writes to disk before loading. */
  readonly receivesFullSyncs: boolean;
  /** The rewrite thresholds that the user has set. */
  readonly rewrites: Partial<RewriteThresholds>;
}

/** Even the rewrite of a small file takes time, in which clients may write this many bytes. */
const MIN_WRITTEN_DURING_REWRITE = 64 * MEBIBYTE;

/**
 * The default thresholds. 50% growth needs a smaller volume than the server's default of 100%. The
 * minimum size is the server's default of 64 MiB, or maxmemory if that is less.
 */
export function defaultRewriteThresholds(maxmemory: number): RewriteThresholds {
  return { percentage: 50, minSize: Math.min(maxmemory, 64 * MEBIBYTE) };
}

/**
 * Peak disk usage on the volume, in bytes.
 *
 * - AOF: during a rewrite, clients may write as much again as is stored, so the new file can be
 *   twice the size of the data. That file then grows by the rewrite percentage, and is kept until
 *   the next rewrite is complete. For a maxmemory of 1Gi and the default of 50%, that is 3Gi for
 *   the old file, 2Gi for the new file, and 1Gi for the last snapshot or full sync: 6Gi in all.
 * - Snapshots only: the last snapshot, the next one, and an incoming full sync.
 * - No persistence: an incoming full sync.
 */
export function volumeNeeded(maxmemory: number, files: DataFiles): number {
  if (files.appendOnly) return volumeForAppendOnly(maxmemory, files.rewrites);
  const snapshots = files.snapshots ? 2 * maxmemory : 0;
  const fullSync = files.receivesFullSyncs ? maxmemory : 0;
  return snapshots + fullSync;
}

function volumeForAppendOnly(maxmemory: number, rewrites: Partial<RewriteThresholds>): number {
  const defaults = defaultRewriteThresholds(maxmemory);
  const { percentage = defaults.percentage, minSize = defaults.minSize } = rewrites;
  const writtenDuringRewrite = Math.max(maxmemory, MIN_WRITTEN_DURING_REWRITE);
  const newFile = maxmemory + writtenDuringRewrite;
  const grownFile = ((100 + percentage) * newFile) / 100;
  const oldFile = Math.ceil(Math.max(grownFile, minSize));
  const snapshot = maxmemory;
  return oldFile + newFile + snapshot;
}

/** The largest maxmemory, in whole mebibytes, whose data files fit a volume; 0 if none does. */
export function largestMaxmemoryFor(volumeSize: number, files: DataFiles): number {
  let largest = 0;
  // A binary search, whose first step is 4 TiB.
  for (let step = 2 ** 42; step >= MEBIBYTE; step /= 2) {
    if (volumeNeeded(largest + step, files) <= volumeSize) largest += step;
  }
  return largest;
}

/** Describes what fills the volume, for error messages. */
export function describeDataFiles({ appendOnly, snapshots }: DataFiles): string {
  if (appendOnly) return 'two append-only files (during a rewrite) and a snapshot';
  return snapshots ? 'two snapshots (during a save)' : 'the snapshot that a replica receives';
}
