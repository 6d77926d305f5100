// How much memory the `redis` container needs for a given `maxmemory`.
//
// `maxmemory` limits what the server reports as used memory, which includes the replication
// backlog. A replica's output buffer shares the backlog's memory, but any part of it beyond the
// backlog comes on top of `maxmemory`. A container that exceeds its limit is OOM-killed, so the
// limit must cover all of this:
//
// limit = server + (replica buffer - backlog) + 1.1 x maxmemory + copy-on-write
//
// - server: the binary and scripts; 16 MiB plus an eighth of maxmemory, at most 64 MiB.
// - 1.1: allows for fragmentation.
// - backlog: a tenth of maxmemory (2 to 32 MiB), or a twentieth if that is more; at most 512 MiB.
// - replica buffer: the largest of maxmemory (up to 32 MiB), half of it (up to 256 MiB), and a
//   quarter of it.
// - copy-on-write: a quarter of the data, but at least 64 MiB (or all of it if smaller), because
//   clients can touch that much while the server's child process saves.
//
// For example, a maxmemory of 535 MiB has a backlog of 32 MiB and a replica buffer of 256 MiB. It
// needs 64 + (256 - 32) + 588.5 + 147.1 = 1023.6 MiB, so it just fits a limit of 1Gi.
//
// A compact plan is for a server without replicas:
//
// limit = 7 MiB + 1.1 x maxmemory + copy-on-write
//
// It has no replica buffer to spare for a save, so copy-on-write is half of the data: a cache that
// evicts for 5,000 small writes a second touches that much during one rewrite. The minimum of
// 64 MiB applies only to a server that saves its data.

import { MEBIBYTE } from '../../core';

/** The `redis` container's memory plan, in bytes. */
export interface MemorySettings {
  /** `maxmemory`: covers the data, the backlog, and server and client overhead. */
  readonly maxmemory: number;
  /** `repl-backlog-size`: the recent writes from which a reconnecting replica can catch up. */
  readonly backlog: number;
  /** The hard limit of `client-output-buffer-limit replica`. */
  readonly replicaBuffer: number;
  /** Whether the plan has no room for replicas. */
  readonly isCompact?: boolean;
  /** For a compact plan: whether the server keeps an append-only file or snapshots. */
  readonly savesData?: boolean;
}

/** The minimum room for data. With less, almost every write would fail or evict a key. */
const SMALLEST_DATA = 10 * MEBIBYTE;
/** An empty server's used memory: 1 MiB on every engine, plus 1 MiB for 50 clients. */
export const EMPTY_SERVER_MEMORY = 2 * MEBIBYTE;
export const SMALLEST_BACKLOG = 2 * MEBIBYTE;
const LARGEST_BACKLOG = 512 * MEBIBYTE;
/** Resident memory per byte of used memory. */
const FRAGMENTATION = 1.1;
/** The share of the data that is copied on write during an AOF rewrite or a full sync. */
const COPY_ON_WRITE_SHARE = 0.25;

/** The buffer sizes that the user has set. */
export interface Buffers {
  /** `repl-backlog-size`, in bytes. */
  readonly backlog?: number;
  /** The hard limit for a replica's output buffer, in bytes. */
  readonly replicaBuffer?: number;
  /** Whether to plan without room for replicas. */
  readonly isCompact?: boolean;
  /** For a compact plan: whether the server keeps an append-only file or snapshots. */
  readonly savesData?: boolean;
}

/** The plan for a given maxmemory, ignoring the limit. */
export function memoryPlan(buffers: Buffers, maxmemory: number): MemorySettings {
  const { backlog, replicaBuffer, isCompact, savesData } = buffers;
  return {
    isCompact,
    savesData,
    maxmemory,
    backlog: backlog ?? defaultBacklog(maxmemory),
    replicaBuffer: replicaBuffer ?? defaultReplicaBuffer(maxmemory),
  };
}

/** The smallest maxmemory that leaves room for data. */
export function smallestMaxmemory({ backlog = SMALLEST_BACKLOG }: Buffers): number {
  return SMALLEST_DATA + EMPTY_SERVER_MEMORY + roundUp(backlog, MEBIBYTE);
}

/** The total memory that a plan needs, in bytes. */
export function memoryNeeded(memory: MemorySettings): number {
  const { server, bufferBeyondBacklog, data, copyOnWrite } = memoryUsage(memory);
  const total = server + bufferBeyondBacklog + data + copyOnWrite;
  // A floating-point error could round the total up, and reject a plan that fits its limit exactly.
  // The factors (1/8, 1.1 and 1.1/4) are all multiples of 1/40, so rounding to the nearest fortieth
  // removes the error.
  const exactTotal = Math.round(total * 40) / 40;
  return Math.ceil(exactTotal);
}

/**
 * The value of `maxmemory-clients`: the total for all client buffers, which also caps the size of a
 * value or a reply. For example, it is 48 MiB for a maxmemory of 535 MiB.
 *
 * Client buffers have no term of their own in the formula at the top of this file, so they get what
 * two other terms can spare: an eighth of maxmemory (up to 48 MiB) from the `server` term, or a
 * sixteenth of maxmemory from the allowance for fragmentation, whichever is more.
 */
export function clientMemory(maxmemory: number): number {
  const minimum = 8 * MEBIBYTE;
  const coveredByServer = Math.min(maxmemory / 8, 48 * MEBIBYTE);
  const coveredByFragmentation = maxmemory / 16;
  return roundDownToMebibytes(Math.max(minimum, coveredByServer, coveredByFragmentation));
}

/** The terms of the formula at the top of this file, in bytes. */
export interface MemoryUsage {
  readonly server: number;
  /** The part of a replica's output buffer that exceeds the backlog. */
  readonly bufferBeyondBacklog: number;
  /** `maxmemory` with its fragmentation. */
  readonly data: number;
  readonly copyOnWrite: number;
}

export function memoryUsage(memory: MemorySettings): MemoryUsage {
  const { maxmemory, backlog, replicaBuffer, isCompact, savesData } = memory;
  const data = FRAGMENTATION * maxmemory;
  const smallestCopy = Math.min(data, 64 * MEBIBYTE);
  if (isCompact) {
    const copyOnWrite = Math.max(data / 2, savesData ? smallestCopy : 0);
    return { server: 7 * MEBIBYTE, bufferBeyondBacklog: 0, data, copyOnWrite };
  }
  return {
    server: Math.min(16 * MEBIBYTE + maxmemory / 8, 64 * MEBIBYTE),
    // The server raises a buffer limit below the backlog to the size of the backlog (networking.c,
    // checkClientOutputBufferLimits).
    bufferBeyondBacklog: Math.max(replicaBuffer - backlog, 0),
    data,
    copyOnWrite: Math.max(COPY_ON_WRITE_SHARE * data, smallestCopy),
  };
}

function defaultBacklog(maxmemory: number): number {
  const cappedTenth = Math.min(maxmemory / 10, 32 * MEBIBYTE);
  const twentieth = maxmemory / 20;
  const share = roundDownToMebibytes(Math.max(cappedTenth, twentieth));
  return Math.min(Math.max(share, SMALLEST_BACKLOG), LARGEST_BACKLOG);
}

function defaultReplicaBuffer(maxmemory: number): number {
  const cappedWhole = Math.min(maxmemory, 32 * MEBIBYTE);
  const cappedHalf = Math.min(maxmemory / 2, 256 * MEBIBYTE);
  const quarter = maxmemory / 4;
  return roundDownToMebibytes(Math.max(cappedWhole, cappedHalf, quarter));
}

/** Rounds bytes down to a multiple of 1 MiB. */
export function roundDownToMebibytes(bytes: number): number {
  return Math.floor(bytes / MEBIBYTE) * MEBIBYTE;
}

/** Rounds bytes up to a multiple of `step`. */
export function roundUp(bytes: number, step: number): number {
  return Math.ceil(bytes / step) * step;
}
