// The memory limit, `maxmemory` and the volume size depend on each other. This file derives those
// that the user has not set from the others.

import type { Size } from 'cdk8s';
import { formatBytes, formatExactBytes, GIBIBYTE, MEBIBYTE, parseBytes, refuse } from '../../core';
import {
  type Buffers,
  largestRoom,
  type MaxmemoryParts,
  type MemorySettings,
  maxmemoryFor,
  memoryNeeded,
  memorySettings,
  roomForData,
  roundUp,
  SINGLE_SERVER_BACKLOG,
  SMALLEST_MEMORY,
  SMALLEST_ROOM,
  splitMaxmemory,
} from './memory';
import { type DataFiles, describeDataFiles, largestMaxmemoryFor, volumeNeeded } from './volume';

export const DEFAULT_MEMORY_LIMIT = GIBIBYTE;
const DEFAULTS = { memoryLimit: DEFAULT_MEMORY_LIMIT, volume: 8 * GIBIBYTE };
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
}

/** All that the sizes depend on. */
interface SizeInputs extends GivenSizes {
  readonly buffers: Buffers;
  readonly files: DataFiles;
  readonly isSingleServer?: boolean;
}

/** Mutually consistent sizes, in bytes. */
export interface Sizes {
  readonly memoryLimit: number;
  readonly memory: MemorySettings;
  /** The volume size to use if `storage` is unset. */
  readonly defaultVolume: number;
  readonly warnings: string[];
}

/**
 * Derives each size that the user has not set:
 *
 * - The memory limit grows from its default to cover `maxmemory`, the buffers and the request.
 * - `maxmemory` follows from the memory limit. If the user has sized only the volume, it also
 *   shrinks to fit that.
 * - The volume grows from its default to hold the data files.
 *
 * @throws if the sizes that the user has set do not fit together
 */
export function planSizes(inputs: SizeInputs): Sizes {
  const { buffers, files, volume } = inputs;
  const defaults = inputs.development ? DEVELOPMENT_DEFAULTS : DEFAULTS;
  checkMemoryLimit(inputs);
  // One server gets the same volume and room as several members, so that it can grow into them.
  const replicatedMaxmemory = chooseMaxmemory(inputs, defaults.memoryLimit);
  const parts = divideMaxmemory(inputs, replicatedMaxmemory);
  checkSmallestRoom(parts);
  const memoryLimit = inputs.memoryLimit ?? deriveMemoryLimit(inputs, parts, defaults.memoryLimit);
  const warnings = validateLargeRoom(inputs, parts, memoryLimit);
  if (volume) checkVolume(volume, replicatedMaxmemory, buffers, files);
  return {
    memoryLimit,
    memory: memorySettings(memoryLimit - memoryUsedBy(volume), parts),
    defaultVolume: deriveVolumeSize(replicatedMaxmemory, files, defaults.volume),
    warnings,
  };
}

/** The `maxmemory` of a member with replicas. */
function chooseMaxmemory(inputs: SizeInputs, defaultLimit: number): number {
  const { memoryLimit, memoryRequest = 0, maxmemory, volume, buffers, files } = inputs;
  if (maxmemory !== undefined) return parseBytes(maxmemory);
  if (memoryLimit !== undefined) {
    return maxmemoryFor(roomForData(memoryLimit - memoryUsedBy(volume), buffers), buffers);
  }
  // Large buffers take nothing from this room, because deriveMemoryLimit() adds memory for them.
  const usual = maxmemoryFor(roomForData(Math.max(defaultLimit, memoryRequest), {}), buffers);
  // A user who requests more than the default limit wants that memory used, so maxmemory does not
  // shrink to fit the volume.
  if (volume === undefined || memoryRequest > defaultLimit) return usual;
  // If not even the smallest maxmemory fits, checkVolume() names the size that it needs.
  const smallest = maxmemoryFor(SMALLEST_ROOM, buffers);
  return Math.min(usual, Math.max(largestMaxmemoryFor(volume.size, files), smallest));
}

function divideMaxmemory(inputs: SizeInputs, replicatedMaxmemory: number): MaxmemoryParts {
  const replicated = splitMaxmemory(replicatedMaxmemory, inputs.buffers);
  if (!inputs.isSingleServer) return replicated;
  const backlog = inputs.buffers.backlog ?? SINGLE_SERVER_BACKLOG;
  if (inputs.maxmemory === undefined) return { room: replicated.room, backlog };
  return splitMaxmemory(replicatedMaxmemory, { backlog });
}

/** The default limit or the request, whichever is larger, unless the data needs even more. */
function deriveMemoryLimit(inputs: SizeInputs, { room }: MaxmemoryParts, defaultLimit: number) {
  const usual = Math.max(defaultLimit, inputs.memoryRequest ?? 0);
  const needed = limitNeeded(inputs, room);
  return needed <= usual ? usual : roundUp(needed, 64 * MEBIBYTE);
}

function limitNeeded({ buffers, volume }: SizeInputs, room: number): number {
  return memoryNeeded(room, buffers) + memoryUsedBy(volume);
}

/**
 * Doubles the default size until the data files fit. The size cannot change after installation.
 * With such large steps, most changes to the memory settings result in the same size.
 */
function deriveVolumeSize(maxmemory: number, files: DataFiles, defaultSize: number): number {
  const needed = volumeNeeded(maxmemory, files);
  let size = defaultSize;
  while (size < needed) size *= 2;
  return size;
}

function memoryUsedBy(volume: GivenVolume | undefined): number {
  return volume?.inMemory ? volume.size : 0;
}

function checkMemoryLimit(inputs: SizeInputs): void {
  const smallest = limitNeeded(inputs, SMALLEST_ROOM);
  if (inputs.memoryLimit === undefined || inputs.memoryLimit >= smallest) return;
  const fixes = ['raise it'];
  if (inputs.volume?.inMemory) fixes.push('shrink the memory-backed volume');
  if (memoryNeeded(SMALLEST_ROOM, inputs.buffers) > SMALLEST_MEMORY) {
    fixes.push('lower the replication buffers in redisConfig');
  }
  refuse({
    prop: 'resources.redis.memoryLimit',
    reason: 'leaves too little memory for data',
    got: formatExactBytes(inputs.memoryLimit),
    allowed: `at least ${formatBytes(smallest)}`,
    fix: fixes.join(', or '),
  });
}

function checkSmallestRoom({ room, backlog }: MaxmemoryParts): void {
  if (room >= SMALLEST_ROOM) return;
  const smallest = SMALLEST_ROOM + Math.max(backlog, MEBIBYTE);
  refuse({
    prop: 'maxmemory',
    reason: 'leaves too little memory for data beside the replication backlog',
    got: formatExactBytes(room + backlog),
    allowed: `at least ${formatBytes(smallest)}`,
    fix: 'raise it, or leave it out to derive it from the memory limit',
  });
}

/**
 * @returns a warning if an explicit `maxmemory` claims more room than the limit gives
 * @throws if it claims more than `largestRoom()`
 */
function validateLargeRoom(inputs: SizeInputs, parts: MaxmemoryParts, limit: number): string[] {
  const { room, backlog } = parts;
  const memory = limit - memoryUsedBy(inputs.volume);
  if (room <= roomForData(memory, inputs.buffers)) return [];
  const fix =
    `raise resources.redis.memoryLimit to ${formatBytes(limitNeeded(inputs, room))}, ` +
    'or leave maxmemory out';
  const largest = largestRoom(memory, inputs.buffers);
  if (room <= largest) {
    return [`maxmemory: a full server can be OOM-killed while it saves or syncs; ${fix}`];
  }
  const bound = maxmemoryFor(largest, inputs.isSingleServer ? { backlog } : inputs.buffers);
  return refuse({
    prop: 'maxmemory',
    reason: 'the container would exceed its memory limit',
    got: formatExactBytes(room + backlog),
    allowed: `at most ${formatExactBytes(bound)} with a limit of ${formatExactBytes(limit)}`,
    fix,
  });
}

function checkVolume(
  volume: GivenVolume,
  maxmemory: number,
  buffers: Buffers,
  files: DataFiles,
): void {
  const needed = volumeNeeded(maxmemory, files);
  if (needed <= volume.size) return;
  const suggestedSize = needed > GIBIBYTE ? roundUp(needed, GIBIBYTE) : needed;
  const fixes = [`raise the size to ${formatBytes(suggestedSize)}`];
  const largest = largestMaxmemoryFor(volume.size, files);
  if (largest >= maxmemoryFor(SMALLEST_ROOM, buffers)) {
    fixes.push(`set maxmemory to at most ${largest / MEBIBYTE}Mi`);
  }
  refuse({
    prop: volume.prop,
    reason:
      `the volume is too small for ${describeDataFiles(files)}, and a full ` +
      'volume makes a member fail',
    got: formatExactBytes(volume.size),
    allowed: `at least ${formatBytes(needed)}, for a maxmemory of ${formatBytes(maxmemory)}`,
    fix: fixes.join(', or '),
  });
}
