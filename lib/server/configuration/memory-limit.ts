// Chooses `maxmemory` and the buffer sizes (the memory plan) for a container's memory limit, and
// explains why if nothing fits. memory.ts has the formula.

import type { Size } from 'cdk8s';
import { formatBytes, formatExactBytes, MEBIBYTE, parseBytes, refuse } from '../../core';
import {
  type Buffers,
  EMPTY_SERVER_MEMORY,
  type MemorySettings,
  memoryNeeded,
  memoryPlan,
  memoryUsage,
  SMALLEST_BACKLOG,
  smallestMaxmemory,
} from './memory';

/** The inputs to the `redis` container's memory plan. */
export interface MemoryInputs extends Buffers {
  /** The container's memory limit, in bytes. */
  readonly limit: number;
  /**
   * The size in bytes of a data volume that is kept in memory (tmpfs), and so counts against the
   * limit.
   */
  readonly volumeInMemory?: number;
  /** The `maxmemory` prop, if the user has set it. */
  readonly maxmemory?: Size | string;
}

/**
 * Plans the memory within a limit. If the user has not set `maxmemory`, the plan has the largest
 * one that fits.
 *
 * @throws if the limit, the backlog or `maxmemory` leaves less than 10 MiB for data, or if
 * `maxmemory` does not fit into the limit
 */
export function planForLimit(inputs: MemoryInputs): MemorySettings {
  if (inputs.maxmemory === undefined) return planLargestMaxmemory(inputs);
  return planGivenMaxmemory(inputs, parseBytes(inputs.maxmemory));
}

function planLargestMaxmemory(inputs: MemoryInputs): MemorySettings {
  const smallest = smallestMaxmemory(inputs);
  const smallestPlan = memoryPlan(inputs, smallest);
  if (!fitsLimit(smallestPlan, inputs)) refuseExceededLimit(smallestPlan, inputs);
  const fits = (maxmemory: number) => fitsLimit(memoryPlan(inputs, maxmemory), inputs);
  return memoryPlan(inputs, findLargestSize(smallest, fits));
}

function planGivenMaxmemory(inputs: MemoryInputs, maxmemory: number): MemorySettings {
  const plan = memoryPlan(inputs, maxmemory);
  if (maxmemory < smallestMaxmemory(inputs)) refuseTooLittleData(plan, inputs);
  if (!fitsLimit(plan, inputs)) refuseExceededLimit(plan, inputs);
  return plan;
}

function fitsLimit(plan: MemorySettings, { limit, volumeInMemory = 0 }: MemoryInputs): boolean {
  return memoryNeeded(plan) + volumeInMemory <= limit;
}

/**
 * Does a binary search for the largest multiple of 1 MiB for which `fits` returns true.
 *
 * @param smallest a size in bytes that is known to fit
 */
export function findLargestSize(smallest: number, fits: (bytes: number) => boolean): number {
  // Both bounds are in MiB. `low` always fits. After the first loop, `high` never does.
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

/** Refuses a `maxmemory` that the server and the backlog would nearly use up by themselves. */
function refuseTooLittleData({ maxmemory, backlog }: MemorySettings, inputs: MemoryInputs): never {
  const smallest = formatBytes(smallestMaxmemory(inputs));
  const reason =
    `leaves too little memory for data: ${formatBytes(EMPTY_SERVER_MEMORY)} for the server and ` +
    `${formatBytes(backlog)} of backlog count as used memory, so the server would reject ` +
    'nearly every write, or evict a key on each';
  const wouldSmallerBacklogHelp = maxmemory >= smallestMaxmemory({ backlog: SMALLEST_BACKLOG });
  if (wouldSmallerBacklogHelp) {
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

function refuseExceededLimit(plan: MemorySettings, inputs: MemoryInputs): never {
  const { limit, volumeInMemory = 0 } = inputs;
  const needed = formatBytes(memoryNeeded(plan) + volumeInMemory);
  return refuse({
    ...propToBlame(inputs),
    reason: `the container would exceed its memory limit: ${describeUsage(plan, volumeInMemory)}`,
    allowed: `a memory limit of at least ${needed} (it is ${formatExactBytes(limit)})`,
  });
}

function describeUsage(plan: MemorySettings, volumeInMemory: number): string {
  const { server, bufferBeyondBacklog, data, copyOnWrite } = memoryUsage(plan);
  const items = [`${formatBytes(server)} for the server`];
  if (bufferBeyondBacklog > 0) {
    items.push(
      `${formatBytes(bufferBeyondBacklog)} for a replica's output buffer beyond the backlog`,
    );
  }
  items.push(
    `${formatBytes(data)} for a maxmemory of ${formatBytes(plan.maxmemory)} with ` +
      `${formatBytes(plan.backlog)} of backlog`,
    `${formatBytes(copyOnWrite)} for copy-on-write while the server saves`,
  );
  if (volumeInMemory > 0) items.push(`${formatBytes(volumeInMemory)} for the memory-backed volume`);
  return items.join(', ');
}

/**
 * Finds the prop to name in the error. That is the first prop that the user could leave out to make
 * the plan fit. If there is none, it is the memory limit.
 */
function propToBlame(inputs: MemoryInputs): { prop: string; got: unknown; fix: string } {
  const { limit, backlog, replicaBuffer, maxmemory } = inputs;
  const raiseLimit = 'raise resources.redis.memoryLimit';
  const lowerOrRaise = `lower it, or ${raiseLimit}`;
  if (backlog !== undefined && wouldFit({ ...inputs, backlog: undefined })) {
    return { prop: BACKLOG_PROP, got: formatExactBytes(backlog), fix: lowerOrRaise };
  }
  if (replicaBuffer !== undefined && wouldFit({ ...inputs, replicaBuffer: undefined })) {
    return { prop: REPLICA_BUFFER_PROP, got: formatExactBytes(replicaBuffer), fix: lowerOrRaise };
  }
  if (maxmemory !== undefined && wouldFit({ ...inputs, maxmemory: undefined })) {
    return {
      prop: 'maxmemory',
      got: formatExactBytes(parseBytes(maxmemory)),
      fix: `${raiseLimit}, or leave maxmemory out to derive it from the memory limit`,
    };
  }
  return { prop: 'resources.redis.memoryLimit', got: formatExactBytes(limit), fix: raiseLimit };
}

/** Whether any plan for these inputs fits the limit. */
function wouldFit(inputs: MemoryInputs): boolean {
  const maxmemory =
    inputs.maxmemory === undefined ? smallestMaxmemory(inputs) : parseBytes(inputs.maxmemory);
  return fitsLimit(memoryPlan(inputs, maxmemory), inputs);
}
