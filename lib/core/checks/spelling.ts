/** The most edits by which a misspelling can differ from the name that was meant. */
const MAX_EDITS = 2;

/**
 * Suggests the known name that the user probably meant. Ignores case, dashes and underscores, and
 * allows two edits, or one for a name of up to four characters. For example, `memebrs` suggests
 * `members`.
 */
export function closestMatch(name: string, known: readonly string[]): string | undefined {
  let closest: string | undefined;
  let fewestEdits = Number.POSITIVE_INFINITY;
  for (const candidate of known) {
    const edits = countEdits(normalize(name), normalize(candidate));
    const allowedEdits = candidate.length <= 4 ? 1 : MAX_EDITS;
    if (edits <= allowedEdits && edits < fewestEdits) {
      closest = candidate;
      fewestEdits = edits;
    }
  }
  return closest;
}

function normalize(name: string): string {
  return name.toLowerCase().replaceAll(/[-_]/g, '');
}

/**
 * How many insertions, deletions, substitutions and swaps of adjacent characters turn one text into
 * another: the Damerau-Levenshtein distance, in its "optimal string alignment" form.
 */
function countEdits(from: string, to: string): number {
  // Saves the work for a very long input, which cannot be close anyway.
  if (Math.abs(from.length - to.length) > MAX_EDITS) return Number.POSITIVE_INFINITY;

  // edits[i][j] is the distance between the first i characters of `from` and the first j of `to`.
  const edits = [Array.from({ length: to.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= from.length; i += 1) {
    edits[i] = [i];
    for (let j = 1; j <= to.length; j += 1) {
      const deletion = edits[i - 1][j] + 1;
      const insertion = edits[i][j - 1] + 1;
      const substitution = edits[i - 1][j - 1] + (from[i - 1] === to[j - 1] ? 0 : 1);
      const isSwapped = i > 1 && j > 1 && from[i - 1] === to[j - 2] && from[i - 2] === to[j - 1];
      const swap = isSwapped ? edits[i - 2][j - 2] + 1 : Number.POSITIVE_INFINITY;
      edits[i][j] = Math.min(deletion, insertion, substitution, swap);
    }
  }
  return edits[from.length][to.length];
}
