// A chart lets the data fill the memory limit and the volume, whereas a release keeps room in both
// for saving and replication. This file raises those sizes until the chart's data fits.

import {
  type Buffers,
  checkLimits,
  type DataFiles,
  DEFAULT_MEMORY_LIMIT,
  formatBytes,
  GIBIBYTE,
  largestRoom,
  MEBIBYTE,
  maxmemoryFor,
  memoryNeeded,
  parseBytes,
  parseRedisSize,
  roomForData,
  roundUp,
  SINGLE_SERVER_BACKLOG,
  SMALLEST_ROOM,
  volumeNeeded,
} from '../../../lib/internal';
import { catchRefusal } from '../../release-file';
import type { Conversion } from '../conversion';
import { isEmpty, toTree, treesIn, valueAt } from '../tree';

const LIMIT_PROP = 'resources.redis.memoryLimit';
const REQUEST_PROP = 'resources.redis.memoryRequest';
const MEMORY_PROPS = [LIMIT_PROP, REQUEST_PROP, 'maxmemory'];
const CLAIM_SIZE_PROPS = ['storage.persistentVolumeClaim.size'];
const DISK_LIMIT_PROP = 'resources.redis.ephemeralStorageLimit';
const DISK_REQUEST_PROP = 'resources.redis.ephemeralStorageRequest';
const EMPTY_DIR_SIZE_PROPS = ['storage.emptyDir.sizeLimit', DISK_LIMIT_PROP];

const DEFAULT_ROOM = roomForData(DEFAULT_MEMORY_LIMIT, {});

/** The chart's memory settings, in bytes. Each is undefined if the values do not set it. */
interface ChartMemory {
  readonly limit?: number;
  readonly request?: number;
  readonly maxmemory?: number;
}

/** What a release needs to hold the chart's data, in bytes. */
interface Needs {
  /** The memory for the data alone, without a backlog or buffers. */
  readonly room: number;
  readonly maxmemory: number;
  /** Without a data volume that is in memory. */
  readonly memoryLimit: number;
  readonly volume: number;
  /** Why a size rises, for the report. */
  readonly reason: string;
}

export function adjustSizes(conversion: Conversion): void {
  // All sizes follow from these props. If one is malformed, synth refuses it and names the fix.
  if (MEMORY_PROPS.some((prop) => isMalformed(conversion.get(prop)))) return;
  const memory: ChartMemory = {
    limit: toBytes(conversion.get(LIMIT_PROP)),
    request: toBytes(conversion.get(REQUEST_PROP)),
    maxmemory: toBytes(conversion.get('maxmemory')),
  };
  const needs = estimateNeeds(conversion, memory);

  raiseMaxmemory(conversion, memory, needs);
  raiseVolume(conversion, needs);
  if (needsDiskLimit(conversion)) addDiskLimit(conversion, needs);
  // This comes last, because a volume in memory counts toward the limit with its raised size.
  if (!fitsMemoryLimit(conversion, memory, needs)) raiseMemoryLimit(conversion, memory, needs);
}

function estimateNeeds(conversion: Conversion, memory: ChartMemory): Needs {
  const hasReplicas = conversion.get('members') !== 1;
  const buffers = readBuffers(conversion);
  const data = estimateData(memory);
  const room = data === undefined ? DEFAULT_ROOM : roomFor(data, buffers);
  const memoryLimit = memoryNeeded(room, buffers);
  const maxmemory =
    memory.maxmemory === undefined
      ? defaultMaxmemory(memoryLimit, buffers)
      : maxmemoryWithBacklog(room, buffers, hasReplicas);
  const purpose = hasReplicas ? 'saving and replication' : 'buffers and saving';
  return {
    room,
    maxmemory,
    memoryLimit,
    volume: volumeNeeded(maxmemory, readDataFiles(conversion, hasReplicas)),
    reason: `${formatBytes(data ?? room)} of data also need room for ${purpose}`,
  };
}

/** How much data the chart could hold; undefined if the release's default size will do. */
function estimateData({ maxmemory, limit, request }: ChartMemory): number | undefined {
  // Without a limit, the request is the only sign of how much data there is.
  const largeRequest = request !== undefined && request > DEFAULT_ROOM ? request : undefined;
  return maxmemory ?? limit ?? largeRequest;
}

/** A backlog that the user has set was a part of the chart's memory too, and needs no extra room. */
function roomFor(data: number, { backlog = 0 }: Buffers): number {
  return Math.max(roundUp(data, MEBIBYTE) - backlog, SMALLEST_ROOM);
}

/** What a release derives from its memory limit. */
function defaultMaxmemory(memoryLimit: number, buffers: Buffers): number {
  return maxmemoryFor(roomForData(memoryLimit, buffers), buffers);
}

/** The backlog counts toward `maxmemory`, and a release's default one is larger than a chart's. */
function maxmemoryWithBacklog(room: number, buffers: Buffers, hasReplicas: boolean): number {
  const backlog = buffers.backlog ?? (hasReplicas ? undefined : SINGLE_SERVER_BACKLOG);
  return roundUp(maxmemoryFor(room, { backlog }), MEBIBYTE);
}

function raiseMaxmemory(conversion: Conversion, { maxmemory }: ChartMemory, needs: Needs): void {
  if (maxmemory === undefined || maxmemory >= needs.maxmemory) return;
  conversion.adjustProp('maxmemory', formatBytes(needs.maxmemory), 'it includes a larger backlog');
}

function raiseVolume(conversion: Conversion, { volume, reason }: Needs): void {
  const props = conversion.get('storage.emptyDir') ? EMPTY_DIR_SIZE_PROPS : CLAIM_SIZE_PROPS;
  for (const prop of props) {
    const size = toBytes(conversion.get(prop));
    if (size !== undefined && size < volume)
      conversion.adjustProp(prop, formatBytes(roundUp(volume, GIBIBYTE)), reason);
  }
}

/** Whether the data would count against the ephemeral storage limits of other containers alone. */
function needsDiskLimit(conversion: Conversion): boolean {
  const emptyDir = conversion.get('storage.emptyDir');
  const isOnDisk = emptyDir !== undefined && valueAt(emptyDir, 'medium') !== 'MEMORY';
  if (!isOnDisk || conversion.has(DISK_LIMIT_PROP)) return false;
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

function addDiskLimit(conversion: Conversion, { volume }: Needs): void {
  const request = conversion.get(DISK_REQUEST_PROP);
  // One server without persistence needs no volume, but a limit cannot be zero.
  const limit = roundUp(Math.max(volume, toBytes(request) ?? 0, GIBIBYTE), GIBIBYTE);
  const reason = "the data would otherwise count against another container's limit alone";
  const caveat = request === undefined ? '; each pod now also requests that much disk' : '';
  conversion.adjustProp(DISK_LIMIT_PROP, formatBytes(limit), reason + caveat);
}

/** Whether the release has enough room for the data without a change to the chart's limit. */
function fitsMemoryLimit(
  conversion: Conversion,
  { limit, maxmemory }: ChartMemory,
  { room }: Needs,
): boolean {
  // A release derives a missing limit from maxmemory. Without either, it has the default limit.
  if (limit === undefined) return maxmemory !== undefined || room <= DEFAULT_ROOM;
  const buffers = readBuffers(conversion);
  const available = limit - memoryVolumeSize(conversion);
  if (available < memoryNeeded(SMALLEST_ROOM, buffers)) return false;
  // An explicit maxmemory may take a larger share of the limit than the default one does.
  if (maxmemory !== undefined) return room <= largestRoom(available, buffers);
  return room <= roomForData(available, buffers);
}

function raiseMemoryLimit(
  conversion: Conversion,
  { limit, request }: ChartMemory,
  { memoryLimit, reason }: Needs,
): void {
  const newLimit = memoryLimit + memoryVolumeSize(conversion);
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
  return toBytes(sizeLimit) ?? 0;
}

function readBuffers(conversion: Conversion): Buffers {
  const config = toTree(conversion.get('redisConfig'));
  const replicaBuffer =
    config['client-output-buffer-limit replica'] ?? config['client-output-buffer-limit slave'];
  return {
    backlog: parseDirectiveSize(config['repl-backlog-size']),
    replicaBuffer: parseDirectiveSize(replicaBuffer),
  };
}

function readDataFiles(conversion: Conversion, hasReplicas: boolean): DataFiles {
  const config = toTree(conversion.get('redisConfig'));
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
function parseDirectiveSize(args: unknown): number | undefined {
  const [size] = String(args).split(' ');
  return Number(parseRedisSize(size)) || undefined;
}

/** Parses a size such as `512Mi`; undefined if it is unset or malformed. */
function toBytes(size: unknown): number | undefined {
  if (size === undefined || isMalformed(size)) return undefined;
  return parseBytes(String(size));
}

/** Whether a size is set to a value that synth refuses, such as `1GB` or `0`. */
function isMalformed(size: unknown): boolean {
  if (size === undefined) return false;
  return catchRefusal(() => checkLimits('Size', 'size', String(size))) !== undefined;
}
