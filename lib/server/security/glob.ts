// The glob patterns of ACL rules: `*`, `?`, classes such as `[^a-c]`, and `\` to escape.

/** Plain text followed by `*`, such as `order:*`. Captures the text. */
const PREFIX_PATTERN = /^([^*?[\\]*)\*+$/;

/** Whether a pattern is `*`, or the equivalent `**`. */
export function matchesEverything(pattern: string): boolean {
  return /^\*+$/.test(pattern);
}

/**
 * Whether a pattern matches everything that a narrower one matches. It detects only two cases: the
 * patterns are equal, or `pattern` is a literal prefix followed by `*`. So `order:*` covers
 * `order:old:*`, but `*:old` is not found to cover `order:old`.
 */
export function globCovers(pattern: string, narrower: string): boolean {
  if (pattern === narrower) return true;
  const prefix = PREFIX_PATTERN.exec(pattern)?.[1];
  return prefix !== undefined && narrower.startsWith(prefix);
}

/**
 * Matches globs as the server does (util.c, stringmatchlen): an unclosed class extends to the end
 * of the pattern, and a range may be reversed. Runs in O(pattern x text).
 */
export function globMatches(pattern: string, text: string): boolean {
  // After a `*`, the pattern read so far can match prefixes of the text of several lengths. These
  // are the positions where those prefixes end, in ascending order. For the pattern `a*b` and the
  // text `abb`, they are [1] after `a`, [1, 2, 3] after `*`, and [2, 3] after `b`.
  let positions = [0];
  let index = 0;
  while (index < pattern.length && positions.length > 0) {
    if (pattern[index] === '*') {
      // `*` extends the shortest prefix by any number of characters.
      positions = integersBetween(positions[0], text.length);
      index += 1;
    } else {
      const element = readElement(pattern, index);
      positions = positions
        .filter((position) => position < text.length && element.matches(text[position]))
        .map((position) => position + 1);
      index = element.end;
    }
  }
  return positions.includes(text.length);
}

function integersBetween(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
}

/** A part of a pattern that matches one character. */
interface Element {
  readonly matches: (character: string) => boolean;
  /** The index in the pattern after this element. */
  readonly end: number;
}

function readElement(pattern: string, index: number): Element {
  if (pattern[index] === '?') return { matches: () => true, end: index + 1 };
  if (pattern[index] === '[') return readClass(pattern, index + 1);
  return readLiteral(pattern, index);
}

/** Reads `a` or `\*`. A backslash at the end of the pattern stands for itself. */
function readLiteral(pattern: string, index: number): Element {
  const literalIndex = isEscape(pattern, index) ? index + 1 : index;
  return { matches: (character) => character === pattern[literalIndex], end: literalIndex + 1 };
}

function isEscape(pattern: string, index: number): boolean {
  return pattern[index] === '\\' && index + 1 < pattern.length;
}

/** Reads a class such as `[^a-c_]`, from the index after the opening bracket. */
function readClass(pattern: string, start: number): Element {
  const isNegated = pattern[start] === '^';
  const entries: Element[] = [];
  let index = isNegated ? start + 1 : start;
  while (index < pattern.length && pattern[index] !== ']') {
    const entry = readClassEntry(pattern, index);
    entries.push(entry);
    index = entry.end;
  }
  const matches = (character: string) => {
    const isListed = entries.some((entry) => entry.matches(character));
    return isNegated ? !isListed : isListed;
  };
  return { matches, end: index + 1 };
}

/** Reads a range such as `a-c`, or a single character. */
function readClassEntry(pattern: string, index: number): Element {
  const isRange = pattern[index + 1] === '-' && index + 2 < pattern.length;
  if (isEscape(pattern, index) || !isRange) return readLiteral(pattern, index);
  const [low, high] = [pattern[index], pattern[index + 2]].sort();
  return { matches: (character) => character >= low && character <= high, end: index + 3 };
}
