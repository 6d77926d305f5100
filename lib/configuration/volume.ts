import { exactBytes, formatBytes, MEBIBYTE } from '../kubernetes';
import { refuse } from '../refusal';
import type { MemorySettings } from './memory';

/** The conditions of a rewrite of the append-only file. */
export interface Rewrites {
  /** The directive `auto-aof-rewrite-percentage`: the growth of the file since the last rewrite, in percent. */
  readonly percentage: number;
  /** The directive `auto-aof-rewrite-min-size`: the least size of the file, in bytes. */
  readonly minSize: number;
}

/** The least amount of writes to expect during a rewrite: even the rewrite of a small file takes a moment. */
const LEAST_WRITTEN = 64 * MEBIBYTE;

/**
 * The default conditions. With a growth of 50 percent, the file needs a smaller volume than with 100, the default of
 * the server. The least size is maxmemory, or 64 MiB as in the server if that is less.
 */
export function defaultRewrites(memory: MemorySettings): Rewrites {
  return { percentage: 50, minSize: Math.min(memory.maxmemory, 64 * MEBIBYTE) };
}

/**
 * The size of all files on the volume during a rewrite. While the server rewrites the file, or while a replica loads a
 * copy from its master, clients may write as much as is stored. So a new file has the size of the data and of these
 * writes. It grows by the percentage, and stays until the next new file is complete: (1 + percentage + 1) x (data +
 * writes), which is five times maxmemory.
 */
export function volumeNeeded(
  memory: Pick<MemorySettings, 'maxmemory'>,
  { percentage, minSize }: Rewrites,
): number {
  const newFile = memory.maxmemory + Math.max(memory.maxmemory, LEAST_WRITTEN);
  return Math.ceil(Math.max((1 + percentage / 100) * newFile, minSize) + newFile);
}

/**
 * Checks that the data volume is large enough for maxmemory.
 *
 * @param prop the prop that the user has chosen: the volume, or else what makes the default volume too small
 * @throws if the volume is too small, or the server never rewrites the file
 */
export function checkVolume(
  prop: string,
  size: number,
  memory: MemorySettings,
  rewrites: Rewrites,
): void {
  if (rewrites.percentage === 0) {
    refuse({
      prop: "redisConfig['auto-aof-rewrite-percentage']",
      reason: 'the append-only file would grow until the volume is full',
      got: '0',
      allowed: 'a number above 0',
      fix: 'leave it out',
    });
  }
  const needed = volumeNeeded(memory, rewrites);
  if (size >= needed) return;
  const fitting = largestThatFits(size, rewrites);
  const larger =
    needed > 1024 * MEBIBYTE ? `${Math.ceil(needed / 1024 / MEBIBYTE)}Gi` : formatBytes(needed);
  refuse({
    prop,
    reason: `the ${prop === 'storage' ? '' : 'default '}volume is too small for the append-only file, its successor during a rewrite, and the writes of that time: redis rejects writes when the volume is full`,
    got: exactBytes(size),
    allowed: `at least ${formatBytes(needed)}, which a maxmemory of ${formatBytes(memory.maxmemory)} needs`,
    fix: `set storage: RedisStorage.persistentVolumeClaim({ size: '${larger}' })${fitting > 0 ? `, or maxmemory to at most ${fitting}Mi` : ''}`,
    minimum: { storage: larger },
  });
}

/**
 * The largest maxmemory for a volume, in whole MiB: the inverse of `volumeNeeded`, checked with it because of rounding.
 */
function largestThatFits(size: number, rewrites: Rewrites): number {
  const newFile = Math.min(size / (2 + rewrites.percentage / 100), size - rewrites.minSize);
  const estimate = Math.floor(
    (newFile >= 2 * LEAST_WRITTEN ? newFile / 2 : newFile - LEAST_WRITTEN) / MEBIBYTE,
  );
  return (
    [estimate + 1, estimate].find(
      (each) => volumeNeeded({ maxmemory: each * MEBIBYTE }, rewrites) <= size,
    ) ?? estimate - 1
  );
}
