import { mapAsync, uniqBy } from 'es-toolkit/array';

/** Two elements are duplicates if they have the same JSON. */
export function withoutDuplicates<T>(elements: readonly T[]): T[] {
  return uniqBy(elements, (element) => JSON.stringify(element));
}

/**
 * For work that runs commands in pods, or dry runs: hundreds of kubectl processes would exhaust the
 * memory. `Kubectl` bounds only its queries.
 */
export function mapFewAtATime<T, R>(
  items: readonly T[],
  work: (item: T) => Promise<R>,
): Promise<R[]> {
  return mapAsync(items, (item) => work(item), { concurrency: 10 });
}
