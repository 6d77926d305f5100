import type { Size } from 'cdk8s';
import { formatBytes, formatExactBytes, MEBIBYTE, refuse } from '../../core';
import {
  type Buffers,
  type MemorySettings,
  memoryNeeded,
  memoryPlan,
  roundUp,
  smallestMaxmemory,
} from './memory';
import { findLargestSize, planForLimit } from './memory-limit';
import { type DataFiles, volumeContent, volumeNeeded } from './volume';

const GIBIBYTE = 1024 * MEBIBYTE;
const DEFAULTS = { memoryLimit: GIBIBYTE, volume: 8 * GIBIBYTE };
const DEVELOPMENT_DEFAULTS = { memoryLimit: 256 * MEBIBYTE, volume: GIBIBYTE };

/** A data volume whose size the user has set. */
export interface GivenVolume {
  /** The prop that limits the size. */
  readonly prop: string;
  readonly size: number;
  /** Whether the content counts against the memory limit. */
  readonly inMemory: boolean;
}

/** The sizes that the user has set, in bytes. The others are derived from them. */
export interface GivenSizes {
  readonly development?: boolean;
  readonly memoryLimit?: number;
  readonly memoryRequest?: number;
  readonly maxmemory?: Size | string;
  /** Undefined for the default volume and for one without a size limit. */
  readonly volume?: GivenVolume;
}

/** Mutually consistent sizes, in bytes. */
export interface Sizes {
  readonly memoryLimit: number;
  readonly memory: MemorySettings;
  /** The volume size to use if `storage` is unset. */
  readonly defaultVolume: number;
}

/**
 * Derives the unset sizes from the others. The limit grows with `maxmemory`, the buffers and the
 * request. `maxmemory` follows the limit, or else shrinks to fit the volume. The default volume
 * grows with `maxmemory`.
 *
 * @throws if the sizes that the user has set do not fit together
 */
export function planSizes(given: GivenSizes, buffers: Buffers, files: DataFiles): Sizes {
  const defaults = given.development ? DEVELOPMENT_DEFAULTS : DEFAULTS;
  const memory = chooseMemoryPlan(given, buffers, files, defaults.memoryLimit);
  if (given.volume && !fitsVolume(memory.maxmemory, given.volume, files)) {
    refuseVolume(given.volume, memory, buffers, files);
  }
  return {
    memory,
    memoryLimit: given.memoryLimit ?? deriveMemoryLimit(given, memory, defaults.memoryLimit),
    defaultVolume: deriveVolumeSize(memory, files, defaults.volume),
  };
}

function chooseMemoryPlan(
  given: GivenSizes,
  buffers: Buffers,
  files: DataFiles,
  defaultLimit: number,
): MemorySettings {
  const { memoryLimit, memoryRequest = 0, maxmemory, volume } = given;
  if (memoryLimit !== undefined) {
    const volumeInMemory = memoryUsedBy(volume);
    return planForLimit({ ...buffers, limit: memoryLimit, volumeInMemory, maxmemory });
  }
  if (maxmemory !== undefined) {
    return planForLimit({ ...buffers, limit: Number.POSITIVE_INFINITY, maxmemory });
  }
  // Like a limit, a request above the default is an explicit ask for memory, so don't silently
  // shrink maxmemory to fit the volume.
  if (memoryRequest > defaultLimit) return planForSoftLimit(memoryRequest, buffers);

  const plan = planForSoftLimit(defaultLimit, buffers);
  if (volume === undefined || fitsVolume(plan.maxmemory, volume, files)) return plan;
  // If nothing fits, the refusal that follows asks for a volume that holds the smallest plan.
  const shrunk = largestMaxmemoryFor(volume, buffers, files) ?? smallestMaxmemory(buffers);
  return memoryPlan(buffers, shrunk);
}

/**
 * The plan for a limit that the user has not set. If the user's buffers are larger than the default
 * ones, the plan exceeds the limit rather than leave less room for data.
 */
function planForSoftLimit(limit: number, buffers: Buffers): MemorySettings {
  const withDefaultBuffers = planForLimit({ limit });
  const roomForData = withDefaultBuffers.maxmemory - withDefaultBuffers.backlog;
  const backlog = roundUp(buffers.backlog ?? withDefaultBuffers.backlog, MEBIBYTE);
  const withSameRoom = memoryPlan(buffers, roomForData + backlog);
  if (memoryNeeded(withSameRoom) > limit) return withSameRoom;
  return planForLimit({ ...buffers, limit });
}

/** The default limit or the request, whichever is larger, unless the plan needs even more. */
function deriveMemoryLimit(given: GivenSizes, plan: MemorySettings, defaultLimit: number): number {
  const softLimit = Math.max(defaultLimit, given.memoryRequest ?? 0);
  const needed = memoryNeeded(plan) + memoryUsedBy(given.volume);
  return needed <= softLimit ? softLimit : roundUp(needed, 64 * MEBIBYTE);
}

/**
 * Doubles the default size until the data files fit. A claim template is immutable, and with such
 * large steps most changes of the memory settings leave it as it is.
 */
function deriveVolumeSize(plan: MemorySettings, files: DataFiles, defaultSize: number): number {
  const needed = volumeNeeded(plan.maxmemory, files);
  let size = defaultSize;
  while (size < needed) size *= 2;
  return size;
}

function memoryUsedBy(volume: GivenVolume | undefined): number {
  return volume?.inMemory ? volume.size : 0;
}

function fitsVolume(maxmemory: number, volume: GivenVolume, files: DataFiles): boolean {
  return volumeNeeded(maxmemory, files) <= volume.size;
}

/** Undefined if the volume is too small for any maxmemory. */
function largestMaxmemoryFor(
  volume: GivenVolume,
  buffers: Buffers,
  files: DataFiles,
): number | undefined {
  const smallest = smallestMaxmemory(buffers);
  if (!fitsVolume(smallest, volume, files)) return undefined;
  return findLargestSize(smallest, (maxmemory) => fitsVolume(maxmemory, volume, files));
}

function refuseVolume(
  volume: GivenVolume,
  { maxmemory }: MemorySettings,
  buffers: Buffers,
  files: DataFiles,
): never {
  const needed = volumeNeeded(maxmemory, files);
  const suggestedSize = needed > GIBIBYTE ? roundUp(needed, GIBIBYTE) : needed;
  const fixes = [`raise the size to ${formatBytes(suggestedSize)}`];
  const fitting = largestMaxmemoryFor(volume, buffers, files);
  if (fitting !== undefined) fixes.push(`set maxmemory to at most ${fitting / MEBIBYTE}Mi`);
  return refuse({
    prop: volume.prop,
    reason:
      `the volume is too small for ${volumeContent(files)}, and a full ` +
      'volume makes a member fail',
    got: formatExactBytes(volume.size),
    allowed: `at least ${formatBytes(needed)}, for a maxmemory of ${formatBytes(maxmemory)}`,
    fix: fixes.join(', or '),
  });
}
