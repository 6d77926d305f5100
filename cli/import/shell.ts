import { printable } from '../text';

/** A word that a shell reads as it is, such as `redis-password` or `tls.crt`. */
const SAFE_WORD = /^\w[\w.-]*$/;

/** Quotes a value as a single shell word on one line. */
export function shellWord(value: unknown): string {
  const text = printable(String(value));
  if (SAFE_WORD.test(text)) return text;
  // Single quotes cannot contain a single quote, so `it's` becomes `'it'\''s'`.
  const escaped = text.replaceAll("'", "'\\''");
  return `'${escaped}'`;
}
