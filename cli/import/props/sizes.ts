import {
  type Buffers,
  type DataFiles,
  formatBytes,
  MEBIBYTE,
  memoryNeeded,
  memoryPlan,
  parseBytes,
  planSizes,
  smallestMaxmemory,
  volumeNeeded,
} from '../../../lib/internal';
import type { Conversion } from '../conversion';
import { merge, type Tree } from '../tree';
import { toQuantity } from './directives';

const LIMIT = 'resources.redis.memoryLimit';
const REQUEST = 'resources.redis.memoryRequest';
const CLAIM_SIZE = 'storage.persistentVolumeClaim.size';
const EMPTY_DIR_SIZES = ['storage.emptyDir.sizeLimit', 'resources.redis.ephemeralStorageLimit'];

/**
 * Raises the memory limit and the volume until the chart's data fits. A chart lets data fill both,
 * whereas a release keeps room in them for saving and replication.
 */
export function adjustSizes(conversion: Conversion): void {
  const sizes = [LIMIT, REQUEST, 'maxmemory'].map((prop) => toBytes(conversion.get(prop)));
  // Synth refuses a malformed size.
  if (sizes.some(Number.isNaN)) return;
  const [limit, request, maxmemory] = sizes;
  const config = merge(conversion.get('redisConfig'));
  const buffers = readBuffers(config);
  const files = readDataFiles(config, conversion.get('members') !== 1);
  const deriveMaxmemory = (memoryLimit?: number) =>
    planSizes({ memoryLimit }, buffers, files).memory.maxmemory;

  // Without a limit, the request is the only sign of how much data there is.
  const usual = deriveMaxmemory();
  const held = maxmemory ?? limit ?? (Number(request) > usual ? request : undefined);
  const data = held === undefined ? usual : findMaxmemory(held, buffers);
  if (maxmemory !== undefined && data > maxmemory)
    conversion.adjust('maxmemory', formatBytes(data), 'it includes a larger replication backlog');
  const needed = roundUp(memoryNeeded(memoryPlan(buffers, data)), 1);
  const isDefaultEnough = limit === undefined && (maxmemory !== undefined || data <= usual);
  const why = `${formatBytes(held ?? usual)} of data also need room for saving and replication`;

  const planned = maxmemory !== undefined || isDefaultEnough ? data : deriveMaxmemory(needed);
  const volume = volumeNeeded(planned, files);
  for (const prop of conversion.get('storage.emptyDir') ? EMPTY_DIR_SIZES : [CLAIM_SIZE])
    if (Number(toBytes(conversion.get(prop))) < volume)
      conversion.adjust(prop, formatBytes(roundUp(volume, 1024)), why);

  const { medium, sizeLimit } = merge(conversion.get('storage.emptyDir'));
  const total = needed + ((medium === 'MEMORY' && toBytes(sizeLimit)) || 0);
  if (isDefaultEnough || total <= (limit ?? 0)) return;
  // The request would follow the limit, and the pods might no longer fit their nodes.
  if (request === undefined) conversion.set(REQUEST, conversion.get(LIMIT));
  const wasReserved = limit !== undefined && (request ?? limit) === limit;
  const caveat = wasReserved ? '; the request stays, so the QoS class is Burstable' : '';
  conversion.adjust(LIMIT, formatBytes(total), why + caveat);
}

/** The maxmemory that has room for this much data beside the release's backlog. */
function findMaxmemory(held: number, buffers: Buffers): number {
  // A backlog that the user has set took its share in the chart too.
  const added = (size: number) => memoryPlan(buffers, size).backlog - (buffers.backlog ?? 0);
  let size = Math.max(roundUp(held, 1), smallestMaxmemory(buffers));
  while (size - added(size) < held) size += MEBIBYTE;
  return size;
}

function readBuffers(config: Tree): Buffers {
  const buffer = 'client-output-buffer-limit';
  return {
    backlog: readSize(config['repl-backlog-size']),
    replicaBuffer: readSize(config[`${buffer} replica`] ?? config[`${buffer} slave`]),
  };
}

function readDataFiles(config: Tree, copies: boolean): DataFiles {
  return {
    appendOnly: config.appendonly !== false,
    snapshots: config.save !== '""',
    copies,
    rewrites: {
      percentage: Number(config['auto-aof-rewrite-percentage']) || undefined,
      minSize: readSize(config['auto-aof-rewrite-min-size']),
    },
  };
}

/** The first argument of a directive, in bytes. */
export function readSize(args: unknown): number | undefined {
  return toBytes(toQuantity(String(args).split(' ')[0])) || undefined;
}

/** NaN for anything but a size with a unit. */
function toBytes(size: unknown): number | undefined {
  if (size === undefined) return undefined;
  const isSize = /^\d{1,6}(\.\d+)?(k|Ki|[MG]i?)$/.test(String(size));
  return isSize ? parseBytes(String(size)) : Number.NaN;
}

function roundUp(bytes: number, mebibytes: number): number {
  return Math.ceil(bytes / mebibytes / MEBIBYTE) * mebibytes * MEBIBYTE;
}
