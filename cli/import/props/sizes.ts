// A chart lets the data fill the memory limit and the volume, whereas a release keeps room in both
// for saving and replication. This file raises those sizes until the chart's data fits.

import {
  type Buffers,
  type DataFiles,
  formatBytes,
  getsCompactPlan,
  MEBIBYTE,
  memoryNeeded,
  memoryPlan,
  parseBytes,
  planSizes,
  smallestMaxmemory,
  volumeNeeded,
} from '../../../lib/internal';
import type { Conversion } from '../conversion';
import { type Tree, toTree } from '../tree';
import { toQuantity } from './notation';

const LIMIT_PROP = 'resources.redis.memoryLimit';
const REQUEST_PROP = 'resources.redis.memoryRequest';
const CLAIM_SIZE_PROPS = ['storage.persistentVolumeClaim.size'];
const EMPTY_DIR_SIZE_PROPS = [
  'storage.emptyDir.sizeLimit',
  'resources.redis.ephemeralStorageLimit',
];

const GIBIBYTE = 1024 * MEBIBYTE;

/** A size with a unit: `512Mi`, `1.5G`. */
const QUANTITY = /^\d{1,6}(\.\d+)?(k|Ki|[MG]i?)$/;

/** The chart's memory settings, in bytes. */
interface ChartMemory {
  readonly limit?: number;
  readonly request?: number;
  readonly maxmemory?: number;
}

/** What a release needs to hold as much data as the chart could, in bytes. */
interface RequiredSizes {
  /** How much data the chart could hold. */
  readonly data: number;
  readonly maxmemory: number;
  readonly memoryLimit: number;
  readonly volume: number;
  /** Whether the file needs no memory limit, because the one that the release chooses suffices. */
  readonly isDefaultLimitEnough: boolean;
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
  const files = readDataFiles(config, hasReplicas);
  const given = {
    memoryLimit: memory.limit,
    maxmemory: conversion.get('maxmemory') as string | undefined,
    hasEmptyDir: conversion.get('storage.emptyDir') !== undefined,
  };
  const isCompact = !hasReplicas && getsCompactPlan(given, files);
  const savesData = files.appendOnly || files.snapshots;
  const buffers = { ...readBuffers(config), isCompact, savesData };
  const required = computeRequiredSizes(memory, buffers, files);

  if (memory.maxmemory !== undefined && required.maxmemory > memory.maxmemory) {
    const reason = 'it includes a larger replication backlog';
    conversion.adjustProp('maxmemory', formatBytes(required.maxmemory), reason);
  }
  raiseVolume(conversion, required);
  if (!required.isDefaultLimitEnough) raiseMemoryLimit(conversion, memory, required);
}

function computeRequiredSizes(
  memory: ChartMemory,
  buffers: Buffers,
  files: DataFiles,
): RequiredSizes {
  const deriveMaxmemory = (memoryLimit: number) =>
    planSizes({ memoryLimit }, buffers, files).memory.maxmemory;
  // What a release uses if its file has neither a memory limit nor maxmemory.
  const defaultMaxmemory = planSizes({}, buffers, files).memory.maxmemory;
  const data = estimateData(memory, defaultMaxmemory);
  const maxmemory = data === undefined ? defaultMaxmemory : findMaxmemory(data, buffers);
  const memoryLimit = roundUp(memoryNeeded(memoryPlan(buffers, maxmemory)), MEBIBYTE);

  // A release derives a missing limit from maxmemory, and a missing maxmemory from the limit.
  const hasMaxmemory = memory.maxmemory !== undefined;
  const isDefaultLimitEnough =
    memory.limit === undefined && (hasMaxmemory || maxmemory <= defaultMaxmemory);
  const isDerivedFromLimit = !hasMaxmemory && !isDefaultLimitEnough;
  const effectiveMaxmemory = isDerivedFromLimit ? deriveMaxmemory(memoryLimit) : maxmemory;
  return {
    data: data ?? defaultMaxmemory,
    maxmemory,
    memoryLimit,
    volume: volumeNeeded(effectiveMaxmemory, files),
    isDefaultLimitEnough,
  };
}

/** How much data the chart could hold; undefined if the release's default size will do. */
function estimateData(memory: ChartMemory, defaultMaxmemory: number): number | undefined {
  const { maxmemory, limit, request } = memory;
  if (maxmemory !== undefined) return maxmemory;
  if (limit !== undefined) return limit;
  // Without a limit, the request is the only sign of how much data there is.
  return request !== undefined && request > defaultMaxmemory ? request : undefined;
}

/** The smallest maxmemory that has room for this much data beside the release's backlog. */
function findMaxmemory(data: number, buffers: Buffers): number {
  // The replication backlog counts toward maxmemory. If the user has set `repl-backlog-size`, it
  // did so in the chart too, and needs no extra room. Otherwise the release sizes the backlog from
  // maxmemory, hence the search in steps of 1Mi.
  const chartBacklog = buffers.backlog ?? 0;
  const addedBacklog = (maxmemory: number) => memoryPlan(buffers, maxmemory).backlog - chartBacklog;
  let maxmemory = Math.max(roundUp(data, MEBIBYTE), smallestMaxmemory(buffers));
  // A compact plan is for a server that has no replicas, and so no backlog.
  if (buffers.isCompact) return maxmemory;
  while (maxmemory - addedBacklog(maxmemory) < data) maxmemory += MEBIBYTE;
  return maxmemory;
}

function raiseVolume(conversion: Conversion, required: RequiredSizes): void {
  const props = conversion.get('storage.emptyDir') ? EMPTY_DIR_SIZE_PROPS : CLAIM_SIZE_PROPS;
  for (const prop of props) {
    const size = toBytes(conversion.get(prop));
    if (size !== undefined && size < required.volume)
      conversion.adjustProp(
        prop,
        formatBytes(roundUp(required.volume, GIBIBYTE)),
        explainIncrease(conversion, required),
      );
  }
}

function raiseMemoryLimit(
  conversion: Conversion,
  { limit, request }: ChartMemory,
  required: RequiredSizes,
): void {
  const newLimit = required.memoryLimit + memoryVolumeSize(conversion);
  const currentLimit = limit ?? 0;
  if (newLimit <= currentLimit) return;
  // The request defaults to the limit. Pin it to the old limit, so the pods still fit their nodes:
  // if the limit rises from 1Gi to 2Gi, they still request 1Gi.
  if (request === undefined) conversion.set(REQUEST_PROP, conversion.get(LIMIT_PROP));
  const wasGuaranteed = limit !== undefined && (request === undefined || request === limit);
  const caveat = wasGuaranteed ? '; the request stays, so the QoS class is Burstable' : '';
  conversion.adjustProp(
    LIMIT_PROP,
    formatBytes(newLimit),
    explainIncrease(conversion, required) + caveat,
  );
}

/** The size of a data volume that is in memory, and so counts toward the memory limit. */
function memoryVolumeSize(conversion: Conversion): number {
  const { medium, sizeLimit } = toTree(conversion.get('storage.emptyDir'));
  if (medium !== 'MEMORY') return 0;
  // A missing or malformed size adds nothing.
  return toBytes(sizeLimit) || 0;
}

function explainIncrease(conversion: Conversion, { data }: RequiredSizes): string {
  const isOneServer = conversion.get('members') === 1;
  const purpose = isOneServer ? 'buffers and saving' : 'saving and replication';
  return `${formatBytes(data)} of data also need room for ${purpose}`;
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

/** Parses a size such as `512Mi`. Returns undefined if it is unset, and NaN if it is malformed. */
function toBytes(size: unknown): number | undefined {
  if (size === undefined) return undefined;
  return QUANTITY.test(String(size)) ? parseBytes(String(size)) : Number.NaN;
}

function roundUp(bytes: number, unit: number): number {
  return Math.ceil(bytes / unit) * unit;
}
