import { mapAsync, uniqBy } from 'es-toolkit/array';

/** Two elements are duplicates if they have the same JSON. */
export function withoutDuplicates<T>(elements: readonly T[]): T[] {
  return uniqBy(elements, (element) => JSON.stringify(element));
}

/**
 * The groups, in the order of their first items. es-toolkit's returns an object, which would move
 * a key such as `0` to the front, and Node.js 20 lacks `Map.groupBy`.
 */
export function groupBy<T, Key>(items: readonly T[], keyOf: (item: T) => Key): [Key, T[]][] {
  const groups = new Map<Key, T[]>(items.map((item) => [keyOf(item), []]));
  for (const item of items) groups.get(keyOf(item))?.push(item);
  return [...groups];
}

/** Maps a few items at a time, because hundreds of kubectl processes would exhaust the memory. */
export function mapFewAtATime<T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
): Promise<R[]> {
  return mapAsync(items, (item) => work(item), { concurrency: 10 });
}
