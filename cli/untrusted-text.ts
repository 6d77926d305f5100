/** Control and format characters, such as ESC or a right-to-left override, and line separators. */
const UNPRINTABLE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** Escapes control characters, so that untrusted text cannot control the terminal. */
export function printable(text: string): string {
  return text.replaceAll(UNPRINTABLE, (character) => {
    const hex = character.codePointAt(0)?.toString(16).padStart(4, '0');
    return `\\u${hex}`;
  });
}

/** Whether a name cannot be mistaken for a flag, or for a path into another folder. */
export const isPlainName = (name: string) => /^[^-.]/.test(name) && !/[/\\]/.test(name);
