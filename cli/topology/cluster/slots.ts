// Sets of slots, as ascending lists of their numbers.

import { SLOT_COUNT } from '../../../lib/internal';
import { parseRange, type SlotRange } from './nodes';

export const ALL_SLOTS = Array.from({ length: SLOT_COUNT }, (_, slot) => slot);

export function listSlots(ranges: readonly SlotRange[]): number[] {
  return ranges.flatMap(([first, last]) => ALL_SLOTS.slice(first, last + 1));
}

/** Parses a text such as `0-99,200`. */
export function parseSlots(text: string): number[] {
  return listSlots(text.split(',').map(parseRange));
}

/** Writes slots as CLUSTER NODES does, but with commas: `0-99,200`. */
export function formatSlots(slots: readonly number[]): string {
  const ranges: { first: number; last: number }[] = [];
  for (const slot of slots) {
    const current = ranges.at(-1);
    if (current?.last === slot - 1) current.last = slot;
    else ranges.push({ first: slot, last: slot });
  }
  return ranges.map(({ first, last }) => (first === last ? first : `${first}-${last}`)).join(',');
}
