/** Escapes control and invisible characters, so that the text can't control a terminal. */
export function printable(text: string): string {
  return text.replaceAll(
    /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu,
    (character) => `\\u${character.codePointAt(0)?.toString(16).padStart(4, '0')}`,
  );
}

/** Quotes a value as a single shell word on one line. */
export function shellWord(value: unknown): string {
  const text = printable(String(value));
  return /^\w[\w.-]*$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** Wraps text into lines. A word, a `code span` or an item of a list is never split. */
export function wrapped(text: string | readonly string[], width: number): string[] {
  const words = typeof text === 'string' ? (text.match(/(?:`[^`]*`|[^ ])+/g) ?? []) : text;
  const lines: string[] = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last === undefined || last.length + 1 + word.length > width) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines;
}
