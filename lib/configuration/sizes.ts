import type { Size } from 'cdk8s';
import { exactBytes, formatBytes, MEBIBYTE } from '../kubernetes';
import { refuse } from '../refusal';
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

/** A data volume of a size that the user has set. */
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
  /** Undefined for the default volume, and for one without a limit. */
  readonly volume?: GivenVolume;
}

/** Sizes that fit together, in bytes. */
export interface Sizes {
  readonly memoryLimit: number;
  readonly memory: MemorySettings;
  /** The size of the volume in a release without the prop `storage`. */
  readonly defaultVolume: number;
}

/**
 * Derives the sizes that the user has not set from the others: the limit grows with `maxmemory`,
 * the buffers and the request, `maxmemory` follows the limit or else shrinks to the volume, and the
 * default volume grows with `maxmemory`.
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
    // A request above the default asks for memory, as a limit does: it is not given up silently.
    if (usual === defaults.memoryLimit && !fits(memory.maxmemory))
      memory = memoryPlan(buffers, fits(smallest) ? largest(smallest, fits) : smallest);
  }
  if (volume && !fits(memory.maxmemory))
    refuseVolume(volume, memory, files, fits(smallest) ? largest(smallest, fits) : undefined);

  const needed = memoryNeeded(memory) + volumeInMemory;
  // A claim template is immutable. In steps of a factor of two, few changes of memory touch it.
  const doublings = Math.ceil(Math.log2(volumeNeeded(memory.maxmemory, files) / defaults.volume));
  return {
    memory,
    memoryLimit: given.memoryLimit ?? (needed <= usual ? usual : roundedUp(needed, 64 * MEBIBYTE)),
    defaultVolume: defaults.volume * 2 ** Math.max(doublings, 0),
  };
}

/** The plan for the usual limit. If larger buffers would take room from the data, it needs more. */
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
  return refuse({
    prop,
    reason: `the volume is too small for ${volumeContent(files)}, and a member fails when it is full`,
    got: exactBytes(size),
    allowed: `at least ${formatBytes(needed)}, which a maxmemory of ${formatBytes(maxmemory)} needs`,
    fix: `raise the size to ${larger}${fitting ? `, or set maxmemory to at most ${fitting / MEBIBYTE}Mi` : ''}`,
    minimum: { [prop]: larger },
  });
}
