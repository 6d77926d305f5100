// The memory limit, `maxmemory` and the volume size depend on each other. This file derives those
// that the user has not set from the others.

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
import { type DataFiles, describeDataFiles, volumeNeeded } from './volume';

const GIBIBYTE = 1024 * MEBIBYTE;
const DEFAULTS = { memoryLimit: GIBIBYTE, volume: 8 * GIBIBYTE };
const DEVELOPMENT_DEFAULTS = { memoryLimit: 256 * MEBIBYTE, volume: GIBIBYTE };

/** A data volume whose size the user has set. */
export interface GivenVolume {
  /** The path of the prop that limits the size, such as `storage`, for error messages. */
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
  /** Whether the data volume ends with the pod. */
  readonly hasEmptyDir?: boolean;
}

/** Mutually consistent sizes, in bytes. */
export interface Sizes {
  readonly memoryLimit: number;
  readonly memory: MemorySettings;
  /** The volume size to use if `storage` is unset. */
  readonly defaultVolume: number;
}

/**
 * Derives each size that the user has not set:
 *
 * - The memory limit grows from its default to cover `maxmemory`, the buffers and the request.
 * - `maxmemory` is the largest that fits the memory limit. If the user has sized only the volume,
 *   it also shrinks to fit that.
 * - The volume grows from its default to hold the data files.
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
    // Any maxmemory fits, because deriveMemoryLimit() then raises the limit to cover it.
    return planForLimit({ ...buffers, limit: Number.POSITIVE_INFINITY, maxmemory });
  }
  // A user who requests more than the default limit wants that memory used, so maxmemory does not
  // shrink to fit the volume.
  if (memoryRequest > defaultLimit) return planForSoftLimit(memoryRequest, buffers);

  const plan = planForSoftLimit(defaultLimit, buffers);
  if (volume === undefined || fitsVolume(plan.maxmemory, volume, files)) return plan;
  // If no maxmemory fits the volume, return the smallest plan. planSizes() then refuses the volume,
  // and names the size that this plan needs.
  const reducedMaxmemory =
    largestMaxmemoryFor(volume, buffers, files) ?? smallestMaxmemory(buffers);
  return memoryPlan(buffers, reducedMaxmemory);
}

/**
 * Plans the memory for a soft limit: one that the user has not set, and that may therefore be
 * raised. If the user has enlarged the buffers, the plan may exceed the soft limit, so that the
 * data gets as much room as with the default buffers.
 *
 * For example, 1Gi normally gives a maxmemory of 535Mi: 32Mi of backlog and 503Mi for data. With a
 * backlog of 256Mi, maxmemory becomes 503Mi + 256Mi = 759Mi, which needs more than 1Gi.
 */
function planForSoftLimit(limit: number, buffers: Buffers): MemorySettings {
  const defaultPlan = planForLimit({ limit });
  const roomForData = defaultPlan.maxmemory - defaultPlan.backlog;
  const backlog = roundUp(buffers.backlog ?? defaultPlan.backlog, MEBIBYTE);
  const planWithSameRoom = memoryPlan(buffers, roomForData + backlog);
  if (memoryNeeded(planWithSameRoom) > limit) return planWithSameRoom;
  return planForLimit({ ...buffers, limit });
}

/** The default limit or the request, whichever is larger, unless the plan needs even more. */
function deriveMemoryLimit(given: GivenSizes, plan: MemorySettings, defaultLimit: number): number {
  const softLimit = Math.max(defaultLimit, given.memoryRequest ?? 0);
  const needed = memoryNeeded(plan) + memoryUsedBy(given.volume);
  return needed <= softLimit ? softLimit : roundUp(needed, 64 * MEBIBYTE);
}

/**
 * Doubles the default size until the data files fit. The size cannot change after installation.
 * With such large steps, most changes to the memory settings result in the same size.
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

/** The largest maxmemory whose data files fit a volume; undefined if there is none. */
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
  const largestMaxmemory = largestMaxmemoryFor(volume, buffers, files);
  if (largestMaxmemory !== undefined)
    fixes.push(`set maxmemory to at most ${largestMaxmemory / MEBIBYTE}Mi`);
  return refuse({
    prop: volume.prop,
    reason:
      `the volume is too small for ${describeDataFiles(files)}, and a full ` +
      'volume makes a member fail',
    got: formatExactBytes(volume.size),
    allowed: `at least ${formatBytes(needed)}, for a maxmemory of ${formatBytes(maxmemory)}`,
    fix: fixes.join(', or '),
  });
}
