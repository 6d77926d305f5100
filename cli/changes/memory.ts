// Whether the data of a running release still fits after a change to its memory.

import { largestRoom, MEBIBYTE } from '../../lib/internal';
import { parseQuantity } from '../kube';
import type { RenderedRelease } from '../release';
import { type Change, HEADROOM, type MemoryFit, maxmemory } from '../topology';

export const policy = ({ conf }: RenderedRelease) => conf.value('maxmemory-policy') ?? 'noeviction';

/** The `volatile-` policies evict only keys with a TTL. */
export const evictsAnyKey = (release: RenderedRelease) => policy(release).startsWith('allkeys-');

/** Whether a full server can evict keys that it had to keep before. */
export function evictsMore({ before, after }: Change): boolean {
  if (policy(before) === 'noeviction') return policy(after) !== 'noeviction';
  return !evictsAnyKey(before) && evictsAnyKey(after);
}

export const backlogSize = ({ conf }: RenderedRelease) => conf.number('repl-backlog-size') ?? 0;

const backlogGrowth = ({ before, after }: Change) =>
  Math.max(backlogSize(after) - backlogSize(before), 0);

/** The highest `maxmemory` that synth accepts for the server's container. */
function largestMaxmemory(release: RenderedRelease): number {
  const limit = release.pod.containers[0].resources?.limits?.memory;
  if (limit === undefined) return Infinity;
  const backlog = backlogSize(release);
  return largestRoom(parseQuantity(limit), { backlog }) + backlog;
}

/** Only a patch of the container's memory limit can cause this. */
export const exceedsLimit = (release: RenderedRelease): boolean =>
  maxmemory(release) > largestMaxmemory(release);

export const usableMemory = (release: RenderedRelease): number =>
  Math.min(maxmemory(release), largestMaxmemory(release));

/** The backlog counts toward `maxmemory`, so a larger one displaces data as it fills. */
const remainingRoom = (change: Change) => usableMemory(change.after) - backlogGrowth(change);

export const losesRoom = (change: Change) => remainingRoom(change) < usableMemory(change.before);

/**
 * Whether a server loses only the room for the backlog of its first replicas. That small share
 * matters only if the server is known to be nearly full, and cannot evict keys to make room.
 */
function losesNegligibleRoom({ before, after, live }: Change): boolean {
  const getsOnlyBacklog = before.members === 1 && usableMemory(after) >= usableMemory(before);
  return getsOnlyBacklog && (evictsAnyKey(after) || live.usedMemory === undefined);
}

/**
 * Whether a cache that keeps nothing on disk may not fit its new memory. It can evict keys until it
 * does, and no file brings them back.
 */
export function evictsToFit(change: Change): boolean {
  return canEvictToFit(change) && ['full', 'unknown'].includes(measureFit(change));
}

const canEvictToFit = ({ before, after }: Change) =>
  !before.isDurable && before.replicas > 0 && evictsAnyKey(after) && !exceedsLimit(after);

/** A cache that evicts to fit has a row of its own in the table of changes. */
export function memoryFit(change: Change): MemoryFit {
  return evictsToFit(change) ? 'unchanged' : measureFit(change);
}

function measureFit(change: Change): MemoryFit {
  const { usedMemory } = change.live;
  if (!losesRoom(change) || losesNegligibleRoom(change)) return 'unchanged';
  if (usedMemory === undefined) return 'unknown';
  return usedMemory * HEADROOM <= remainingRoom(change) ? 'fits' : 'full';
}

const mebibytes = (size: number) => `${Math.round(size / MEBIBYTE)} MiB`;

/** `90 MiB in use, maxmemory 128 MiB`. If the usage is unknown, `maxmemory 256 MiB -> 128 MiB`. */
export function describeMemoryChange(change: Change): string {
  const { before, after, live } = change;
  const growth = backlogGrowth(change);
  const backlogNote = growth > 0 ? `, with ${mebibytes(growth)} more backlog` : '';
  const limitNote = exceedsLimit(after) ? ' within the memory limit' : '';
  const newLimit = mebibytes(usableMemory(after)) + limitNote + backlogNote;
  if (live.usedMemory === undefined)
    return `maxmemory ${mebibytes(usableMemory(before))} -> ${newLimit}`;
  return `${mebibytes(live.usedMemory)} in use, maxmemory ${newLimit}`;
}
