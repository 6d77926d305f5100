/**
 * Matches globs as the server does (util.c, stringmatchlen): an unclosed class extends to the end
 * of the pattern, and a range may be reversed. Runs in O(pattern x text).
 */
export function globMatches(pattern: string, text: string): boolean {
  // The lengths of the prefixes of the text that match the pattern so far, in ascending order.
  let lengths = [0];
  for (let at = 0; at < pattern.length && lengths.length > 0; ) {
    if (pattern[at] === '*') {
      const [shortest] = lengths;
      lengths = Array.from({ length: text.length - shortest + 1 }, (_, more) => shortest + more);
      at += 1;
    } else {
      const { matches, end } = readElement(pattern, at);
      lengths = lengths.flatMap((n) => (n < text.length && matches(text[n]) ? [n + 1] : []));
      at = end;
    }
  }
  return lengths.includes(text.length);
}

/**
 * Whether a pattern matches everything that another one matches. Recognizes only equal patterns,
 * and a literal prefix followed by `*`.
 */
export function globCovers(pattern: string, other: string): boolean {
  const [, prefix] = /^([^*?[\\]*)\*+$/.exec(pattern) ?? [];
  return pattern === other || (prefix !== undefined && other.startsWith(prefix));
}

/** A part of a pattern that matches one character, and the index after it. */
interface Element {
  readonly matches: (character: string) => boolean;
  readonly end: number;
}

function readElement(pattern: string, at: number): Element {
  if (pattern[at] === '?') return { matches: () => true, end: at + 1 };
  if (pattern[at] === '[') return readClass(pattern, at + 1);
  const literal = pattern[at] === '\\' && at + 1 < pattern.length ? at + 1 : at;
  return { matches: (character) => character === pattern[literal], end: literal + 1 };
}

/** A class in brackets, from the index after the opening bracket. */
function readClass(pattern: string, start: number): Element {
  const negated = pattern[start] === '^';
  const ranges: string[][] = [];
  let at = negated ? start + 1 : start;
  while (at < pattern.length && pattern[at] !== ']') {
    const left = pattern.length - at;
    if (pattern[at] === '\\' && left >= 2) {
      ranges.push([pattern[at + 1], pattern[at + 1]]);
      at += 2;
    } else if (left >= 3 && pattern[at + 1] === '-') {
      ranges.push([pattern[at], pattern[at + 2]].sort());
      at += 3;
    } else {
      ranges.push([pattern[at], pattern[at]]);
      at += 1;
    }
  }
  return {
    matches: (character) =>
      ranges.some(([low, high]) => character >= low && character <= high) !== negated,
    end: at + 1,
  };
}
