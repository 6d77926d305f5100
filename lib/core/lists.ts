/** The index of the first value that repeats an earlier one; -1 if every value occurs once. */
export function indexOfDuplicate(values: (string | number)[]): number {
  const seen = new Set<string | number>();
  for (const [index, value] of values.entries()) {
    if (seen.has(value)) return index;
    seen.add(value);
  }
  return -1;
}
