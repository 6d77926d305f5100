// A chart lets the data fill the memory limit and the volume, whereas a release keeps room in both
// for saving and replication. This file raises those sizes until the chart's data fits.

import {
  type Buffers,
  checkLimits,
  type DataFiles,
  DEFAULT_MEMORY_LIMIT,
  findRefusal,
  formatBytes,
  GIBIBYTE,
  largestRoom,
  MEBIBYTE,
  maxmemoryFor,
  memoryNeeded,
  parseBytes,
  roomForData,
  roundUp,
  SINGLE_SERVER_BACKLOG,
  SMALLEST_ROOM,
  volumeNeeded,
} from '../../../lib/internal';
import type { Conversion } from '../conversion';
import { isEmpty, type Tree, toTree, treesIn, valueAt } from '../tree';
import { toQuantity } from './notation';

const LIMIT_PROP = 'resources.redis.memoryLimit';
const REQUEST_PROP = 'resources.redis.memoryRequest';
const CLAIM_SIZE_PROPS = ['storage.persistentVolumeClaim.size'];
const DISK_LIMIT_PROP = 'resources.redis.ephemeralStorageLimit';
const DISK_REQUEST_PROP = 'resources.redis.ephemeralStorageRequest';
const EMPTY_DIR_SIZE_PROPS = ['storage.emptyDir.sizeLimit', DISK_LIMIT_PROP];

const DEFAULT_ROOM = roomForData(DEFAULT_MEMORY_LIMIT, {});

/** The chart's memory settings, in bytes. */
interface ChartMemory {
  readonly limit?: number;
  readonly request?: number;
  readonly maxmemory?: number;
}

export function adjustSizes(conversion: Conversion): void {
  const memory: ChartMemory = {
    limit: toBytes(conversion.get(LIMIT_PROP)),
    request: toBytes(conversion.get(REQUEST_PROP)),
    maxmemory: toBytes(conversion.get('maxmemory')),
  };
  // A malformed size is left for synth to refuse.
  if (Object.values(memory).some(Number.isNaN)) return;
  const config = toTree(conversion.get('redisConfig'));
  const hasReplicas = conversion.get('members') !== 1;
  const buffers = readBuffers(config);
  const data = estimateData(memory);
  // A backlog that the user has set was a part of the chart's memory too, and needs no extra room.
  const room =
    data === undefined
      ? DEFAULT_ROOM
      : Math.max(roundUp(data, MEBIBYTE) - (buffers.backlog ?? 0), SMALLEST_ROOM);
  const purpose = hasReplicas ? 'saving and replication' : 'buffers and saving';
  const reason = `${formatBytes(data ?? room)} of data also need room for ${purpose}`;
  const needed = memoryNeeded(room, buffers);

  const backlog = buffers.backlog ?? (hasReplicas ? undefined : SINGLE_SERVER_BACKLOG);
  const maxmemory =
    memory.maxmemory === undefined
      ? maxmemoryFor(roomForData(needed, buffers), buffers)
      : roundUp(maxmemoryFor(room, { backlog }), MEBIBYTE);
  if (memory.maxmemory !== undefined && maxmemory > memory.maxmemory) {
    conversion.adjustProp('maxmemory', formatBytes(maxmemory), 'it includes a larger backlog');
  }
  const volume = volumeNeeded(maxmemory, readDataFiles(config, hasReplicas));
  raiseVolume(conversion, volume, reason);
  if (needsDiskLimit(conversion)) addDiskLimit(conversion, volume);
  const volumeInMemory = memoryVolumeSize(conversion);
  if (room > acceptedRoom(memory, volumeInMemory, buffers)) {
    raiseMemoryLimit(conversion, memory, needed + volumeInMemory, reason);
  }
}

/** The most room for data that a release can have without a change to the chart's limit. */
function acceptedRoom(
  { limit, maxmemory }: ChartMemory,
  volumeInMemory: number,
  buffers: Buffers,
): number {
  // A release derives a missing limit from maxmemory.
  if (limit === undefined) return maxmemory === undefined ? DEFAULT_ROOM : Number.POSITIVE_INFINITY;
  const memory = limit - volumeInMemory;
  if (memory < memoryNeeded(SMALLEST_ROOM, buffers)) return 0;
  return maxmemory === undefined ? roomForData(memory, buffers) : largestRoom(memory, buffers);
}

/** How much data the chart could hold; undefined if the release's default size will do. */
function estimateData({ maxmemory, limit, request }: ChartMemory): number | undefined {
  // Without a limit, the request is the only sign of how much data there is.
  const largeRequest = request !== undefined && request > DEFAULT_ROOM ? request : undefined;
  return maxmemory ?? limit ?? largeRequest;
}

function raiseVolume(conversion: Conversion, needed: number, reason: string): void {
  const props = conversion.get('storage.emptyDir') ? EMPTY_DIR_SIZE_PROPS : CLAIM_SIZE_PROPS;
  for (const prop of props) {
    const size = toBytes(conversion.get(prop));
    if (size !== undefined && size < needed)
      conversion.adjustProp(prop, formatBytes(roundUp(needed, GIBIBYTE)), reason);
  }
}

/** Whether the data would count against the ephemeral storage limits of other containers alone. */
function needsDiskLimit(conversion: Conversion): boolean {
  const emptyDir = conversion.get('storage.emptyDir');
  const isOnDisk = emptyDir !== undefined && valueAt(emptyDir, 'medium') !== 'MEMORY';
  if (!isOnDisk || conversion.get(DISK_LIMIT_PROP) !== undefined) return false;
  const ownContainers = ['pod.sidecars', 'pod.initContainers'].flatMap((prop) =>
    treesIn(conversion.get(prop)),
  );
  const otherLimits = [
    conversion.get('resources.sentinel.ephemeralStorageLimit'),
    conversion.get('resources.exporter.ephemeralStorageLimit'),
    ...ownContainers.map((container) => valueAt(container, 'resources.limits.ephemeral-storage')),
  ];
  return !otherLimits.every(isEmpty);
}

function addDiskLimit(conversion: Conversion, volume: number): void {
  const request = toBytes(conversion.get(DISK_REQUEST_PROP));
  // One server without persistence needs no volume, but a limit cannot be zero.
  const limit = roundUp(Math.max(volume, request || 0, GIBIBYTE), GIBIBYTE);
  const reason = "the data would otherwise count against another container's limit alone";
  const caveat = request === undefined ? '; each pod now also requests that much disk' : '';
  conversion.adjustProp(DISK_LIMIT_PROP, formatBytes(limit), reason + caveat);
}

function raiseMemoryLimit(
  conversion: Conversion,
  { limit, request }: ChartMemory,
  newLimit: number,
  reason: string,
): void {
  // The request defaults to the limit. Pin it to the old limit, so the pods still fit their nodes:
  // if the limit rises from 1Gi to 2Gi, they still request 1Gi.
  if (request === undefined) conversion.set(REQUEST_PROP, conversion.get(LIMIT_PROP));
  const wasGuaranteed = limit !== undefined && (request === undefined || request === limit);
  const caveat = wasGuaranteed ? '; the request stays, so the QoS class is Burstable' : '';
  conversion.adjustProp(LIMIT_PROP, formatBytes(newLimit), reason + caveat);
}

/** The size of a data volume that is in memory, and so counts toward the memory limit. */
function memoryVolumeSize(conversion: Conversion): number {
  const { medium, sizeLimit } = toTree(conversion.get('storage.emptyDir'));
  if (medium !== 'MEMORY') return 0;
  // A missing or malformed size adds nothing.
  return toBytes(sizeLimit) || 0;
}

function readBuffers(config: Tree): Buffers {
  const replicaBuffer =
    config['client-output-buffer-limit replica'] ?? config['client-output-buffer-limit slave'];
  return {
    backlog: parseDirectiveSize(config['repl-backlog-size']),
    replicaBuffer: parseDirectiveSize(replicaBuffer),
  };
}

function readDataFiles(config: Tree, hasReplicas: boolean): DataFiles {
  return {
    appendOnly: config.appendonly !== false,
    snapshots: config.save !== '""',
    receivesFullSyncs: hasReplicas,
    rewrites: {
      percentage: Number(config['auto-aof-rewrite-percentage']) || undefined,
      minSize: parseDirectiveSize(config['auto-aof-rewrite-min-size']),
    },
  };
}

/**
 * The first argument of a directive, in bytes, such as `256mb` in `256mb 64mb 60`; undefined if it
 * is missing, malformed or 0.
 */
export function parseDirectiveSize(args: unknown): number | undefined {
  const [size] = String(args).split(' ');
  return toBytes(toQuantity(size)) || undefined;
}

/** Parses a size such as `512Mi`. Returns undefined if it is unset, and NaN if synth refuses it. */
function toBytes(size: unknown): number | undefined {
  if (size === undefined) return undefined;
  try {
    checkLimits('Size', 'size', String(size));
  } catch (error) {
    if (!findRefusal(error)) throw error;
    return Number.NaN;
  }
  return parseBytes(String(size));
}
