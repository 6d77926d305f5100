import type { Size } from 'cdk8s';
import { exactBytes, formatBytes, MEBIBYTE, refuse } from '../../core';
import {
  type Buffers,
  largest,
  type MemorySettings,
  memoryNeeded,
  memoryPlan,
  planMemory,
  smallestMaxmemory,
} from './memory';
import { type DataFiles, volumeContent, volumeNeeded } from './volume';

const GIBIBYTE = 1024 * MEBIBYTE;
const DEFAULTS = { memoryLimit: GIBIBYTE, volume: 8 * GIBIBYTE };
const IN_DEVELOPMENT = { memoryLimit: 256 * MEBIBYTE, volume: GIBIBYTE };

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
  const defaults = given.development ? IN_DEVELOPMENT : DEFAULTS;
  const { volume } = given;
  const volumeInMemory = volume?.inMemory ? volume.size : 0;
  const usual = Math.max(defaults.memoryLimit, given.memoryRequest ?? 0);
  const fits = (maxmemory: number) => !volume || volumeNeeded(maxmemory, files) <= volume.size;
  const smallest = smallestMaxmemory(buffers);

  let memory: MemorySettings;
  if (given.memoryLimit !== undefined) {
    const { memoryLimit: limit, maxmemory } = given;
    memory = planMemory({ ...buffers, limit, volumeInMemory, maxmemory });
  } else if (given.maxmemory !== undefined) {
    memory = planMemory({
      ...buffers,
      limit: Number.POSITIVE_INFINITY,
      maxmemory: given.maxmemory,
    });
  } else {
    memory = planWithoutLimit(usual, buffers);
    // Like a limit, a request above the default is an explicit ask for memory, so don't silently
    // shrink maxmemory.
    if (usual === defaults.memoryLimit && !fits(memory.maxmemory))
      memory = memoryPlan(buffers, fits(smallest) ? largest(smallest, fits) : smallest);
  }
  if (volume && !fits(memory.maxmemory))
    refuseVolume(volume, memory, files, fits(smallest) ? largest(smallest, fits) : undefined);

  const needed = memoryNeeded(memory) + volumeInMemory;
  // Claim templates are immutable. Growing in powers of two keeps most memory changes from
  // affecting the size.
  const doublings = Math.ceil(Math.log2(volumeNeeded(memory.maxmemory, files) / defaults.volume));
  return {
    memory,
    memoryLimit: given.memoryLimit ?? (needed <= usual ? usual : roundedUp(needed, 64 * MEBIBYTE)),
    defaultVolume: defaults.volume * 2 ** Math.max(doublings, 0),
  };
}

/** The plan for the default limit. If larger buffers would displace data, it exceeds that limit. */
function planWithoutLimit(usual: number, buffers: Buffers): MemorySettings {
  const { maxmemory, backlog } = planMemory({ limit: usual });
  const withSameData = maxmemory - backlog + roundedUp(buffers.backlog ?? backlog, MEBIBYTE);
  const plan = memoryPlan(buffers, withSameData);
  return memoryNeeded(plan) > usual ? plan : planMemory({ ...buffers, limit: usual });
}

const roundedUp = (bytes: number, step: number) => Math.ceil(bytes / step) * step;

function refuseVolume(
  { prop, size }: GivenVolume,
  { maxmemory }: MemorySettings,
  files: DataFiles,
  fitting: number | undefined,
): never {
  const needed = volumeNeeded(maxmemory, files);
  const larger = formatBytes(needed > GIBIBYTE ? roundedUp(needed, GIBIBYTE) : needed);
  const alternative = fitting ? `, or set maxmemory to at most ${fitting / MEBIBYTE}Mi` : '';
  return refuse({
    prop,
    reason:
      `the volume is too small for ${volumeContent(files)}, and a full ` +
      'volume makes a member fail',
    got: exactBytes(size),
    allowed: `at least ${formatBytes(needed)}, for a maxmemory of ${formatBytes(maxmemory)}`,
    fix: `raise the size to ${larger}${alternative}`,
  });
}
