import { mapAsync, uniqBy } from 'es-toolkit/array';

/** Two elements are duplicates if they have the same JSON. */
export function withoutDuplicates<T>(elements: readonly T[]): T[] {
  return uniqBy(elements, (element) => JSON.stringify(element));
}

/** Maps a few items at a time, because hundreds of kubectl processes would exhaust the memory. */
export function mapFewAtATime<T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
): Promise<R[]> {
  return mapAsync(items, (item) => work(item), { concurrency: 10 });
}
