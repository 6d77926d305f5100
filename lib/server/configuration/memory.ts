import type { Size } from 'cdk8s';
import { exactBytes, formatBytes, MEBIBYTE, parseBytes, refuse } from '../../core';

/** The inputs to the `redis` container's memory plan. */
export interface MemoryProps {
  /** The container's memory limit, in bytes. */
  readonly limit: number;
  /** The size of an in-memory volume that counts against the limit, in bytes. */
  readonly volumeInMemory?: number;
  /** The user's maxmemory. */
  readonly maxmemory?: Size | string;
  /** The user's repl-backlog-size in bytes. */
  readonly backlog?: number;
  /** The user's hard limit for a replica's output buffer, in bytes. */
  readonly replicaBuffer?: number;
}

/** The `redis` container's memory plan, in bytes. */
export interface MemorySettings {
  /** `maxmemory`: covers the data, the backlog, and server and client overhead. */
  readonly maxmemory: number;
  /** `repl-backlog-size`: the recent writes from which a reconnecting replica can catch up. */
  readonly backlog: number;
  /** The hard limit of `client-output-buffer-limit replica`. */
  readonly replicaBuffer: number;
}

/** The minimum room for data. With less, almost every write would fail or evict a key. */
const SMALLEST_DATA = 10 * MEBIBYTE;
/** An empty server's used memory: 1 MiB on every engine, plus 1 MiB for 50 clients. */
const SERVER_USE = 2 * MEBIBYTE;
/** Resident memory per byte of used memory. */
const FRAGMENTATION = 1.1;
/** The share of the data that is copied on write during an AOF rewrite or a full sync. */
const COPIED = 0.25;

/**
 * Divides up the memory limit. The backlog counts as used memory, so `maxmemory` includes it.
 * Replica output buffers share the backlog's memory; any excess does not count as used memory.
 * Exceeding the limit gets the container OOM-killed, so the plan is:
 *
 * limit = server + (replica buffer - backlog) + 1.1 x maxmemory + copies
 *
 * - server: the binary and scripts; 16 MiB plus an eighth of maxmemory, at most 64 MiB.
 * - backlog: a tenth of maxmemory (2 to 32 MiB), or a twentieth if that is more; at most 512 MiB.
 * - replica buffer: the largest of maxmemory (up to 32 MiB), half of it (up to 256 MiB), and a
 *   quarter of it.
 * - copies: copy-on-write pages. A quarter of the data, but at least 64 MiB (or all of it if
 *   smaller), because clients can touch that much while the child process runs.
 *
 * @throws if the limit, the backlog or `maxmemory` leaves less than 10 MiB for data, or if
 * `maxmemory` does not fit into the limit
 */
export function planMemory(inputs: MemoryProps): MemorySettings {
  const available = inputs.limit - (inputs.volumeInMemory ?? 0);
  const given = inputs.maxmemory === undefined ? undefined : parseBytes(inputs.maxmemory);
  const smallest = smallestMaxmemory(inputs);
  if (given !== undefined && given < smallest) refuseMaxmemory(given, inputs);
  const minimalPlan = memoryPlan(inputs, given ?? smallest);
  if (memoryNeeded(minimalPlan) > available) refuseLimit(minimalPlan, inputs, given);
  return given === undefined
    ? memoryPlan(
        inputs,
        largest(smallest, (m) => memoryNeeded(memoryPlan(inputs, m)) <= available),
      )
    : minimalPlan;
}

/** The buffer sizes that the user has set. */
export type Buffers = Pick<MemoryProps, 'backlog' | 'replicaBuffer'>;

/** The plan for a given maxmemory, ignoring the limit. */
export function memoryPlan({ backlog, replicaBuffer }: Buffers, maxmemory: number): MemorySettings {
  return {
    maxmemory,
    backlog: backlog ?? defaultBacklog(maxmemory),
    replicaBuffer: replicaBuffer ?? defaultReplicaBuffer(maxmemory),
  };
}

/** The smallest maxmemory that leaves room for data. */
export function smallestMaxmemory({ backlog }: Buffers): number {
  return (
    SMALLEST_DATA + SERVER_USE + Math.ceil((backlog ?? defaultBacklog(0)) / MEBIBYTE) * MEBIBYTE
  );
}

const BACKLOG = "redisConfig['repl-backlog-size']";
const REPLICA_BUFFER = "redisConfig['client-output-buffer-limit replica']";

function refuseMaxmemory(given: number, inputs: MemoryProps): never {
  const isBacklogTooLarge = given >= smallestMaxmemory({});
  const { backlog } = memoryPlan(inputs, given);
  const smallest = formatBytes(smallestMaxmemory(inputs));
  return refuse({
    prop: isBacklogTooLarge ? BACKLOG : 'maxmemory',
    reason:
      `leaves too little memory for data: ${formatBytes(SERVER_USE)} for the server and ` +
      `${formatBytes(backlog)} of backlog count as used memory, so the server would reject ` +
      'nearly every write, or evict a key on each',
    got: isBacklogTooLarge ? exactBytes(backlog) : exactBytes(given),
    allowed: `${isBacklogTooLarge ? 'with this backlog, a maxmemory of ' : ''}at least ${smallest}`,
    fix: isBacklogTooLarge
      ? 'lower it, or raise maxmemory'
      : 'raise it, or leave it out to derive it from the memory limit',
  });
}

function refuseLimit(
  minimalPlan: MemorySettings,
  inputs: MemoryProps,
  given: number | undefined,
): never {
  const { limit, volumeInMemory = 0 } = inputs;
  const { server, beyondBacklog, data, copies } = parts(minimalPlan);
  const needed = formatBytes(memoryNeeded(minimalPlan) + volumeInMemory);
  const needs = [
    `${formatBytes(server)} for the server`,
    ...(beyondBacklog > 0
      ? [`${formatBytes(beyondBacklog)} for a replica's output buffer beyond the backlog`]
      : []),
    `${formatBytes(data)} for a maxmemory of ${formatBytes(minimalPlan.maxmemory)} with ` +
      `${formatBytes(minimalPlan.backlog)} of backlog`,
    `${formatBytes(copies)} for copy-on-write while the server saves`,
    ...(volumeInMemory > 0 ? [`${formatBytes(volumeInMemory)} for the memory-backed volume`] : []),
  ];
  return refuse({
    ...propToBlame(inputs, given),
    reason: `the container would exceed its memory limit: ${needs.join(', ')}`,
    allowed: `a memory limit of at least ${needed} (it is ${exactBytes(limit)})`,
  });
}

/** Finds the prop without which the plan would fit, and otherwise blames the limit. */
function propToBlame(
  inputs: MemoryProps,
  given: number | undefined,
): { prop: string; got: unknown; fix: string } {
  const { limit, volumeInMemory = 0, backlog, replicaBuffer } = inputs;
  const fits = (directives: Buffers, maxmemory = smallestMaxmemory(directives)) =>
    memoryNeeded(memoryPlan(directives, maxmemory)) + volumeInMemory <= limit;
  const fix = 'raise resources.redis.memoryLimit';
  if (backlog !== undefined && fits({ replicaBuffer }, given))
    return { prop: BACKLOG, got: exactBytes(backlog), fix: `lower it, or ${fix}` };
  if (replicaBuffer !== undefined && fits({ backlog }, given))
    return { prop: REPLICA_BUFFER, got: exactBytes(replicaBuffer), fix: `lower it, or ${fix}` };
  if (given !== undefined && fits({ backlog, replicaBuffer }))
    return {
      prop: 'maxmemory',
      got: exactBytes(given),
      fix: `${fix}, or leave maxmemory out to derive it from the memory limit`,
    };
  return { prop: 'resources.redis.memoryLimit', got: exactBytes(limit), fix };
}

/** The total memory that a plan needs, in bytes. */
export function memoryNeeded(memory: MemorySettings): number {
  const { server, beyondBacklog, data, copies } = parts(memory);
  // Each part is a whole number of fortieths of a byte. Rounding to those removes floating-point
  // noise, which would cost a mebibyte wherever a plan fits its limit exactly.
  return Math.ceil(Math.round((server + beyondBacklog + data + copies) * 40) / 40);
}

/**
 * `maxmemory-clients`: the total for all client buffers, which also caps the size of a value or
 * reply. Up to 48 MiB comes out of the plan's server share. Large releases get a sixteenth of
 * maxmemory, out of the fragmentation allowance.
 */
export function clientMemory(maxmemory: number): number {
  const share = Math.min(maxmemory / 8, 48 * MEBIBYTE);
  return wholeMebibytes(Math.max(8 * MEBIBYTE, share, maxmemory / 16));
}

function parts({ maxmemory, backlog, replicaBuffer }: MemorySettings) {
  const data = FRAGMENTATION * maxmemory;
  return {
    server: Math.min(16 * MEBIBYTE + maxmemory / 8, 64 * MEBIBYTE),
    // The server raises a buffer limit below the backlog to the size of the backlog (networking.c,
    // checkClientOutputBufferLimits).
    beyondBacklog: Math.max(replicaBuffer - backlog, 0),
    data,
    copies: Math.max(COPIED * data, Math.min(data, 64 * MEBIBYTE)),
  };
}

function defaultBacklog(maxmemory: number): number {
  const share = Math.max(Math.min(maxmemory / 10, 32 * MEBIBYTE), maxmemory / 20);
  return Math.min(Math.max(wholeMebibytes(share), 2 * MEBIBYTE), 512 * MEBIBYTE);
}

function defaultReplicaBuffer(maxmemory: number): number {
  const small = Math.min(maxmemory, 32 * MEBIBYTE);
  return wholeMebibytes(Math.max(small, Math.min(maxmemory / 2, 256 * MEBIBYTE), maxmemory / 4));
}

/** The largest multiple of 1 MiB that `fits`, in bytes. `smallest` must fit. */
export function largest(smallest: number, fits: (bytes: number) => boolean): number {
  let low = smallest / MEBIBYTE;
  let high = low * 2;
  while (fits(high * MEBIBYTE)) high *= 2;
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (fits(middle * MEBIBYTE)) low = middle;
    else high = middle;
  }
  return low * MEBIBYTE;
}

function wholeMebibytes(bytes: number): number {
  return Math.floor(bytes / MEBIBYTE) * MEBIBYTE;
}
