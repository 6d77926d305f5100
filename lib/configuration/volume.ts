import { MEBIBYTE } from '../kubernetes';

/** When the server rewrites the append-only file. */
export interface Rewrites {
  /** `auto-aof-rewrite-percentage`: the growth of the file since the last rewrite, in percent. */
  readonly percentage: number;
  /** `auto-aof-rewrite-min-size`: the smallest file that is rewritten, in bytes. */
  readonly minSize: number;
}

/** The files that a member writes to its volume. */
export interface DataFiles {
  readonly appendOnly: boolean;
  readonly snapshots: boolean;
  /** Whether a member can receive a copy of the data, which it stores before it loads it. */
  readonly copies: boolean;
  /** The conditions of a rewrite that the user has set. */
  readonly rewrites: Partial<Rewrites>;
}

/** The fewest writes to expect during a rewrite: even that of a small file takes a moment. */
const LEAST_WRITTEN = 64 * MEBIBYTE;

/**
 * The default conditions. A growth of 50 percent needs a smaller volume than the server's default
 * of 100. The minimum size is the server's 64 MiB, or maxmemory if that is less.
 */
export function defaultRewrites(maxmemory: number): Rewrites {
  return { percentage: 50, minSize: Math.min(maxmemory, 64 * MEBIBYTE) };
}

/**
 * The peak size of all files on the volume, in bytes.
 *
 * - Append-only file: during a rewrite, clients may write as much as is stored, so a new file has
 *   twice the size of the data. It grows by the percentage, and stays until the next one is
 *   complete. With the last snapshot or copy beside them, that is six times maxmemory.
 * - Snapshots only: the last snapshot, the next one, and a copy that arrives meanwhile.
 * - No persistence: a copy that arrives.
 */
export function volumeNeeded(maxmemory: number, files: DataFiles): number {
  if (!files.appendOnly) return maxmemory * ((files.snapshots ? 2 : 0) + (files.copies ? 1 : 0));
  const defaults = defaultRewrites(maxmemory);
  const { percentage = defaults.percentage, minSize = defaults.minSize } = files.rewrites;
  const newFile = maxmemory + Math.max(maxmemory, LEAST_WRITTEN);
  return Math.ceil(Math.max((1 + percentage / 100) * newFile, minSize) + newFile + maxmemory);
}

/** What takes the room on the volume, for a refusal. */
export function volumeContent({ appendOnly, snapshots }: DataFiles): string {
  if (appendOnly) return 'the append-only file, its successor during a rewrite, and a snapshot';
  return snapshots ? 'a snapshot and its successor' : 'the copy that a replica receives';
}
