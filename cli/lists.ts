/** Two elements are duplicates if they have the same JSON. */
export function withoutDuplicates<T>(elements: readonly T[]): T[] {
  const byContent = new Map(elements.map((element) => [JSON.stringify(element), element]));
  return [...byContent.values()];
}

/** Like `filter`, with tests that run side by side. */
export async function filterAsync<T>(items: readonly T[], test: (item: T) => Promise<boolean>) {
  const results = await Promise.all(items.map(test));
  return items.filter((_, index) => results[index]);
}

/** Like `Map.groupBy`, which Node.js 20 lacks. The groups are in the order of their first items. */
export function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): [string, T[]][] {
  const keys = new Set(items.map(keyOf));
  return [...keys].map((key) => [key, items.filter((item) => keyOf(item) === key)]);
}
