import { MEBIBYTE } from '../../core';

/** The thresholds for an AOF rewrite. */
export interface Rewrites {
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
  readonly copies: boolean;
  /** The rewrite thresholds that the user has set. */
  readonly rewrites: Partial<Rewrites>;
}

/** The minimum write volume to expect during a rewrite, since even a small one takes time. */
const LEAST_WRITTEN = 64 * MEBIBYTE;

/**
 * The default thresholds. 50% growth needs a smaller volume than the server's default of 100%. The
 * minimum size is the server's default of 64 MiB, or maxmemory if that is less.
 */
export function defaultRewrites(maxmemory: number): Rewrites {
  return { percentage: 50, minSize: Math.min(maxmemory, 64 * MEBIBYTE) };
}

/**
 * Peak disk usage on the volume, in bytes.
 *
 * - AOF: clients may write as much as is stored during a rewrite, so a new file can be twice the
 *   size of the data. It then grows by the percentage and is kept until the next one is complete.
 *   Together with the last snapshot or full sync, that is six times maxmemory.
 * - Snapshots only: the last snapshot, the next one, and an incoming full sync.
 * - No persistence: an incoming full sync.
 */
export function volumeNeeded(maxmemory: number, files: DataFiles): number {
  if (!files.appendOnly) return maxmemory * ((files.snapshots ? 2 : 0) + (files.copies ? 1 : 0));
  const defaults = defaultRewrites(maxmemory);
  const { percentage = defaults.percentage, minSize = defaults.minSize } = files.rewrites;
  const newFile = maxmemory + Math.max(maxmemory, LEAST_WRITTEN);
  const grownFile = ((100 + percentage) * newFile) / 100;
  return Math.ceil(Math.max(grownFile, minSize)) + newFile + maxmemory;
}

/** Describes what fills the volume, for error messages. */
export function volumeContent({ appendOnly, snapshots }: DataFiles): string {
  if (appendOnly) return 'two append-only files (during a rewrite) and a snapshot';
  return snapshots ? 'two snapshots (during a save)' : 'the snapshot that a replica receives';
}
