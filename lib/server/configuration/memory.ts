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
const SMALLEST_BACKLOG = 2 * MEBIBYTE;
const LARGEST_BACKLOG = 512 * MEBIBYTE;
/** Resident memory per byte of used memory. */
const FRAGMENTATION = 1.1;
/** The share of the data that is copied on write during an AOF rewrite or a full sync. */
const COPIED = 0.25;

/**
 * Divides up the memory limit. The backlog counts as used memory, so `maxmemory` includes it.
 * Replica output buffers share the backlog's memory; any excess does not count as used memory.
 * Exceeding the limit gets the container OOM-killed, so the plan is:
 *
 * limit = server + (replica buffer - backlog) + 1.1 x maxmemory + copy-on-write
 *
 * - server: the binary and scripts; 16 MiB plus an eighth of maxmemory, at most 64 MiB.
 * - backlog: a tenth of maxmemory (2 to 32 MiB), or a twentieth if that is more; at most 512 MiB.
 * - replica buffer: the largest of maxmemory (up to 32 MiB), half of it (up to 256 MiB), and a
 *   quarter of it.
 * - copy-on-write: a quarter of the data, but at least 64 MiB (or all of it if smaller), because
 *   clients can touch that much while the server's child process saves.
 *
 * @throws if the limit, the backlog or `maxmemory` leaves less than 10 MiB for data, or if
 * `maxmemory` does not fit into the limit
 */
export function planMemory(inputs: MemoryProps): MemorySettings {
  if (inputs.maxmemory === undefined) return planLargestMaxmemory(inputs);
  return planGivenMaxmemory(inputs, parseBytes(inputs.maxmemory));
}

function planLargestMaxmemory(inputs: MemoryProps): MemorySettings {
  const smallest = smallestMaxmemory(inputs);
  const smallestPlan = memoryPlan(inputs, smallest);
  if (!fitsLimit(smallestPlan, inputs)) refuseLimit(smallestPlan, inputs);
  const fits = (maxmemory: number) => fitsLimit(memoryPlan(inputs, maxmemory), inputs);
  return memoryPlan(inputs, findLargestSize(smallest, fits));
}

function planGivenMaxmemory(inputs: MemoryProps, maxmemory: number): MemorySettings {
  const plan = memoryPlan(inputs, maxmemory);
  if (maxmemory < smallestMaxmemory(inputs)) refuseTooLittleData(plan, inputs);
  if (!fitsLimit(plan, inputs)) refuseLimit(plan, inputs, maxmemory);
  return plan;
}

function fitsLimit(plan: MemorySettings, { limit, volumeInMemory = 0 }: MemoryProps): boolean {
  return memoryNeeded(plan) + volumeInMemory <= limit;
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
export function smallestMaxmemory({ backlog = SMALLEST_BACKLOG }: Buffers): number {
  return SMALLEST_DATA + SERVER_USE + roundUp(backlog, MEBIBYTE);
}

const BACKLOG_PROP = "redisConfig['repl-backlog-size']";
const REPLICA_BUFFER_PROP = "redisConfig['client-output-buffer-limit replica']";

/** Blames the user's backlog if `maxmemory` would be large enough with the default one. */
function refuseTooLittleData({ maxmemory, backlog }: MemorySettings, inputs: MemoryProps): never {
  const smallest = formatBytes(smallestMaxmemory(inputs));
  const reason =
    `leaves too little memory for data: ${formatBytes(SERVER_USE)} for the server and ` +
    `${formatBytes(backlog)} of backlog count as used memory, so the server would reject ` +
    'nearly every write, or evict a key on each';
  const isBacklogTooLarge = maxmemory >= smallestMaxmemory({});
  if (isBacklogTooLarge) {
    return refuse({
      prop: BACKLOG_PROP,
      reason,
      got: exactBytes(backlog),
      allowed: `with this backlog, a maxmemory of at least ${smallest}`,
      fix: 'lower it, or raise maxmemory',
    });
  }
  return refuse({
    prop: 'maxmemory',
    reason,
    got: exactBytes(maxmemory),
    allowed: `at least ${smallest}`,
    fix: 'raise it, or leave it out to derive it from the memory limit',
  });
}

function refuseLimit(plan: MemorySettings, inputs: MemoryProps, givenMaxmemory?: number): never {
  const { limit, volumeInMemory = 0 } = inputs;
  const needed = formatBytes(memoryNeeded(plan) + volumeInMemory);
  return refuse({
    ...propToBlame(inputs, givenMaxmemory),
    reason: `the container would exceed its memory limit: ${describeUsage(plan, volumeInMemory)}`,
    allowed: `a memory limit of at least ${needed} (it is ${exactBytes(limit)})`,
  });
}

function describeUsage(plan: MemorySettings, volumeInMemory: number): string {
  const { server, beyondBacklog, data, copyOnWrite } = memoryUsage(plan);
  const items = [`${formatBytes(server)} for the server`];
  if (beyondBacklog > 0) {
    items.push(`${formatBytes(beyondBacklog)} for a replica's output buffer beyond the backlog`);
  }
  items.push(
    `${formatBytes(data)} for a maxmemory of ${formatBytes(plan.maxmemory)} with ` +
      `${formatBytes(plan.backlog)} of backlog`,
    `${formatBytes(copyOnWrite)} for copy-on-write while the server saves`,
  );
  if (volumeInMemory > 0) items.push(`${formatBytes(volumeInMemory)} for the memory-backed volume`);
  return items.join(', ');
}

/** Finds the prop without which the plan would fit, and otherwise blames the limit. */
function propToBlame(
  inputs: MemoryProps,
  maxmemory: number | undefined,
): { prop: string; got: unknown; fix: string } {
  const { limit, backlog, replicaBuffer } = inputs;
  const raiseLimit = 'raise resources.redis.memoryLimit';
  const lowerOrRaise = `lower it, or ${raiseLimit}`;
  if (backlog !== undefined && fitsWith({ ...inputs, backlog: undefined }, maxmemory)) {
    return { prop: BACKLOG_PROP, got: exactBytes(backlog), fix: lowerOrRaise };
  }
  if (replicaBuffer !== undefined && fitsWith({ ...inputs, replicaBuffer: undefined }, maxmemory)) {
    return { prop: REPLICA_BUFFER_PROP, got: exactBytes(replicaBuffer), fix: lowerOrRaise };
  }
  if (maxmemory !== undefined && fitsWith(inputs, smallestMaxmemory(inputs))) {
    return {
      prop: 'maxmemory',
      got: exactBytes(maxmemory),
      fix: `${raiseLimit}, or leave maxmemory out to derive it from the memory limit`,
    };
  }
  return { prop: 'resources.redis.memoryLimit', got: exactBytes(limit), fix: raiseLimit };
}

function fitsWith(inputs: MemoryProps, maxmemory = smallestMaxmemory(inputs)): boolean {
  return fitsLimit(memoryPlan(inputs, maxmemory), inputs);
}

/** The total memory that a plan needs, in bytes. */
export function memoryNeeded(memory: MemorySettings): number {
  const { server, beyondBacklog, data, copyOnWrite } = memoryUsage(memory);
  const total = server + beyondBacklog + data + copyOnWrite;
  // Floating-point error would cost a mebibyte wherever a plan fits its limit exactly. The factors
  // (1/8, 1.1 and 1.1/4) are all multiples of 1/40, so rounding to fortieths gives the exact total.
  const exactTotal = Math.round(total * 40) / 40;
  return Math.ceil(exactTotal);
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

/** The terms of the formula that `planMemory()` explains, in bytes. */
interface MemoryUsage {
  readonly server: number;
  /** The part of a replica's output buffer that exceeds the backlog. */
  readonly beyondBacklog: number;
  readonly data: number;
  readonly copyOnWrite: number;
}

function memoryUsage({ maxmemory, backlog, replicaBuffer }: MemorySettings): MemoryUsage {
  const data = FRAGMENTATION * maxmemory;
  return {
    server: Math.min(16 * MEBIBYTE + maxmemory / 8, 64 * MEBIBYTE),
    // The server raises a buffer limit below the backlog to the size of the backlog (networking.c,
    // checkClientOutputBufferLimits).
    beyondBacklog: Math.max(replicaBuffer - backlog, 0),
    data,
    copyOnWrite: Math.max(COPIED * data, Math.min(data, 64 * MEBIBYTE)),
  };
}

function defaultBacklog(maxmemory: number): number {
  const tenth = Math.min(maxmemory / 10, 32 * MEBIBYTE);
  const twentieth = maxmemory / 20;
  const share = wholeMebibytes(Math.max(tenth, twentieth));
  return Math.min(Math.max(share, SMALLEST_BACKLOG), LARGEST_BACKLOG);
}

function defaultReplicaBuffer(maxmemory: number): number {
  const all = Math.min(maxmemory, 32 * MEBIBYTE);
  const half = Math.min(maxmemory / 2, 256 * MEBIBYTE);
  const quarter = maxmemory / 4;
  return wholeMebibytes(Math.max(all, half, quarter));
}

/** Finds the largest multiple of 1 MiB that `fits` by binary search. `smallest` must fit. */
export function findLargestSize(smallest: number, fits: (bytes: number) => boolean): number {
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

/** Rounds bytes down to a multiple of 1 MiB. */
export function wholeMebibytes(bytes: number): number {
  return Math.floor(bytes / MEBIBYTE) * MEBIBYTE;
}

/** Rounds bytes up to a multiple of `step`. */
export function roundUp(bytes: number, step: number): number {
  return Math.ceil(bytes / step) * step;
}
