// How the `redis` container's memory is divided. The data gets half of it minus 8 MiB, because a
// save can copy all the data once. The buffers are fixed shares. All sizes are in bytes.
//
// chart/templates/settings/_memory.tpl has the same rule, and test/nightly/e2e-memory/ tries it in
// real pods.

import { MEBIBYTE } from '../../core';

export const SMALLEST_MEMORY = 64 * MEBIBYTE;
/** With less room for data, almost every write would fail or evict a key. */
export const SMALLEST_ROOM = 12 * MEBIBYTE;
/** The only replica of a single server is a backup, which never resumes a sync. */
export const SINGLE_SERVER_BACKLOG = MEBIBYTE;
/** Resident memory above this share of the limit is reported. A full server has about 60%. */
export const HIGH_RESIDENT_SHARE = 0.75;
/** What the server's program and the scripts take from the data's half. */
const OVERHEAD = 8 * MEBIBYTE;
const DATA_SHARE = 1 / 2;
const BACKLOG_SHARE = 1 / 32;
const REPLICA_BUFFER_SHARE = 1 / 4;
const CLIENT_SHARE = 1 / 4;
/**
 * A connection that writes a value and reads it back holds it twice, and the allocator rounds each
 * copy up by as much as a quarter. That must fit in the client buffers, so a tenth is too much.
 */
const VALUE_SHARE = 3 / 32;
/** The server's default for `proto-max-bulk-len`. */
export const STOCK_LARGEST_VALUE = 512 * MEBIBYTE;

/** The buffer sizes that the user has set. */
export interface Buffers {
  /** `repl-backlog-size`. */
  readonly backlog?: number;
  /** The hard limit of `client-output-buffer-limit replica`. */
  readonly replicaBuffer?: number;
}

/** The two parts of `maxmemory`. */
export interface MaxmemoryParts {
  /** The room for data. */
  readonly room: number;
  /** `repl-backlog-size`: the recent writes from which a reconnecting replica can catch up. */
  readonly backlog: number;
}

/** The sizes in redis.conf. */
export interface MemorySettings extends Required<Buffers> {
  readonly maxmemory: number;
  /** `maxmemory-clients`: the total of all client buffers. It also caps a reply. */
  readonly clientBuffers: number;
  /** `proto-max-bulk-len`: the longest string that a client can send or build. */
  readonly largestValue: number;
  /** `active-defrag-ignore-bytes`: how much fragmentation is left alone. */
  readonly ignoredFragmentation: number;
}

/** The room for data. A buffer that is larger than its share takes the excess from it. */
export function roomForData(memory: number, { backlog = 0, replicaBuffer = 0 }: Buffers): number {
  const excess = Math.max(
    0,
    backlog - memory * BACKLOG_SHARE,
    replicaBuffer - memory * REPLICA_BUFFER_SHARE,
  );
  return roundDownToMebibytes(memory * DATA_SHARE - OVERHEAD - excess);
}

/** The most room that an explicit `maxmemory` may claim: two thirds in place of the half. */
export function largestRoom(memory: number, buffers: Buffers): number {
  return roomForData(memory, buffers) + roundDownToMebibytes(memory / 6);
}

/** The inverse of `roomForData()`: the least memory that has this much room. */
export function memoryNeeded(room: number, { backlog = 0, replicaBuffer = 0 }: Buffers): number {
  const half = roundUp(room, MEBIBYTE) + OVERHEAD;
  const needed = Math.max(
    SMALLEST_MEMORY,
    half / DATA_SHARE,
    (half + backlog) / (DATA_SHARE + BACKLOG_SHARE),
    (half + replicaBuffer) / (DATA_SHARE + REPLICA_BUFFER_SHARE),
  );
  return roundUp(needed, MEBIBYTE);
}

/**
 * The `maxmemory` that has this much room beside the backlog. The default backlog is a share of the
 * memory that the room needs, not of the limit, so that raising the limit never displaces data.
 */
export function maxmemoryFor(room: number, { backlog }: Buffers): number {
  const memory = (room + OVERHEAD) / DATA_SHARE;
  return room + (backlog ?? roundDownToMebibytes(memory * BACKLOG_SHARE));
}

/** The inverse of `maxmemoryFor()`. */
export function splitMaxmemory(maxmemory: number, buffers: Buffers): MaxmemoryParts {
  const memory = (maxmemory + OVERHEAD) / (DATA_SHARE + BACKLOG_SHARE);
  const backlog = buffers.backlog ?? roundDownToMebibytes(memory * BACKLOG_SHARE);
  return { room: maxmemory - backlog, backlog };
}

/**
 * The `maxmemory-clients` of a process with this much memory. A client is disconnected after its
 * commands have run, and then repeats them, so this is only the last resort before an OOM kill.
 */
export function clientBuffersFor(memory: number): number {
  return roundDownToMebibytes(memory * CLIENT_SHARE);
}

export function memorySettings(memory: number, { room, backlog }: MaxmemoryParts): MemorySettings {
  const memoryInUse = Math.min(memory, (room + OVERHEAD) / DATA_SHARE);
  return {
    maxmemory: room + backlog,
    backlog,
    replicaBuffer: roundDownToMebibytes(memory * REPLICA_BUFFER_SHARE),
    clientBuffers: clientBuffersFor(memory),
    largestValue: Math.min(roundDownToMebibytes(memory * VALUE_SHARE), STOCK_LARGEST_VALUE),
    ignoredFragmentation: roundDownToMebibytes(memoryInUse / 16),
  };
}

function roundDownToMebibytes(bytes: number): number {
  return Math.floor(bytes / MEBIBYTE) * MEBIBYTE;
}

/** Rounds bytes up to a multiple of `step`. */
export function roundUp(bytes: number, step: number): number {
  return Math.ceil(bytes / step) * step;
}
