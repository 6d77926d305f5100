import type { Size } from 'cdk8s';
import { formatBytes, formatExactBytes, MEBIBYTE, parseBytes, refuse } from '../../core';
import {
  type Buffers,
  type MemorySettings,
  memoryNeeded,
  memoryPlan,
  memoryUsage,
  SERVER_USE,
  smallestMaxmemory,
} from './memory';

/** The inputs to the `redis` container's memory plan. */
export interface MemoryProps extends Buffers {
  /** The container's memory limit, in bytes. */
  readonly limit: number;
  /** The size of an in-memory volume that counts against the limit, in bytes. */
  readonly volumeInMemory?: number;
  /** The user's maxmemory. */
  readonly maxmemory?: Size | string;
}

/**
 * Plans the memory within a limit: for the user's `maxmemory`, or else for the largest that fits.
 *
 * @throws if the limit, the backlog or `maxmemory` leaves less than 10 MiB for data, or if
 * `maxmemory` does not fit into the limit
 */
export function planForLimit(inputs: MemoryProps): MemorySettings {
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
      got: formatExactBytes(backlog),
      allowed: `with this backlog, a maxmemory of at least ${smallest}`,
      fix: 'lower it, or raise maxmemory',
    });
  }
  return refuse({
    prop: 'maxmemory',
    reason,
    got: formatExactBytes(maxmemory),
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
    allowed: `a memory limit of at least ${needed} (it is ${formatExactBytes(limit)})`,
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
  if (backlog !== undefined && wouldFit({ ...inputs, backlog: undefined }, maxmemory)) {
    return { prop: BACKLOG_PROP, got: formatExactBytes(backlog), fix: lowerOrRaise };
  }
  if (replicaBuffer !== undefined && wouldFit({ ...inputs, replicaBuffer: undefined }, maxmemory)) {
    return { prop: REPLICA_BUFFER_PROP, got: formatExactBytes(replicaBuffer), fix: lowerOrRaise };
  }
  if (maxmemory !== undefined && wouldFit(inputs)) {
    return {
      prop: 'maxmemory',
      got: formatExactBytes(maxmemory),
      fix: `${raiseLimit}, or leave maxmemory out to derive it from the memory limit`,
    };
  }
  return { prop: 'resources.redis.memoryLimit', got: formatExactBytes(limit), fix: raiseLimit };
}

/** Whether the plan for a maxmemory, by default the smallest possible one, fits the limit. */
function wouldFit(inputs: MemoryProps, maxmemory = smallestMaxmemory(inputs)): boolean {
  return fitsLimit(memoryPlan(inputs, maxmemory), inputs);
}
