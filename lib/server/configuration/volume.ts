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

/** Even a small rewrite takes time, so clients are assumed to write at least this much in one. */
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
  if (files.appendOnly) return volumeForAppendOnly(maxmemory, files.rewrites);
  const snapshots = files.snapshots ? 2 * maxmemory : 0;
  const fullSync = files.copies ? maxmemory : 0;
  return snapshots + fullSync;
}

function volumeForAppendOnly(maxmemory: number, rewrites: Partial<Rewrites>): number {
  const defaults = defaultRewrites(maxmemory);
  const { percentage = defaults.percentage, minSize = defaults.minSize } = rewrites;
  const writtenDuringRewrite = Math.max(maxmemory, LEAST_WRITTEN);
  const newFile = maxmemory + writtenDuringRewrite;
  const grownFile = ((100 + percentage) * newFile) / 100;
  const oldFile = Math.ceil(Math.max(grownFile, minSize));
  const snapshot = maxmemory;
  return oldFile + newFile + snapshot;
}

/** Describes what fills the volume, for error messages. */
export function volumeContent({ appendOnly, snapshots }: DataFiles): string {
  if (appendOnly) return 'two append-only files (during a rewrite) and a snapshot';
  return snapshots ? 'two snapshots (during a save)' : 'the snapshot that a replica receives';
}
