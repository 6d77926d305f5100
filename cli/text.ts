/** Control and format characters, such as ESC or a right-to-left override, and line separators. */
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** A run of characters up to a space, where a space between backticks does not count. */
const WORD = /(?:`[^`]*`|[^ ])+/g;

/** Escapes the characters with which text from outside could control a terminal. */
export function printable(text: string): string {
  return text.replaceAll(UNPRINTABLE, (character) => {
    const hex = character.codePointAt(0)?.toString(16).padStart(4, '0');
    return `\\u${hex}`;
  });
}

/** Wraps text into lines. A word or a `code span` is never split. */
export function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.match(WORD) ?? []) {
    const last = lines.at(-1);
    if (last === undefined || last.length + 1 + word.length > width) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines;
}
