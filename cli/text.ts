/** Control and format characters, such as ESC or a right-to-left override, and line separators. */
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** A word. A code span such as `kubectl get pods` is one word, including its spaces. */
const WORD = /(?:`[^`]*`|[^ ])+/g;

/** Escapes control characters, so that untrusted text cannot control the terminal. */
export function printable(text: string): string {
  return text.replaceAll(UNPRINTABLE, (character) => {
    const hex = character.codePointAt(0)?.toString(16).padStart(4, '0');
    return `\\u${hex}`;
  });
}

/** Whether a name cannot be mistaken for a flag, or for a path into another folder. */
export const isPlainName = (name: string) => /^[^-.]/.test(name) && !/[/\\]/.test(name);

/** Wraps text into lines. A word or a `code span` is never split. */
export function wrap(text: string, width: number, wordPattern = WORD): string[] {
  const lines: string[] = [];
  for (const word of text.match(wordPattern) ?? []) {
    const lastLine = lines.at(-1);
    const fitsOnLastLine = lastLine !== undefined && lastLine.length + 1 + word.length <= width;
    if (fitsOnLastLine) lines[lines.length - 1] = `${lastLine} ${word}`;
    else lines.push(word);
  }
  return lines;
}
