import { printable } from '../text';

/** Quotes a value as a single shell word on one line. */
export function shellWord(value: unknown): string {
  const text = printable(String(value));
  return /^\w[\w.-]*$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
