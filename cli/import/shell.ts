import { quoteForShell } from '../command';
import { printable } from '../text';

/** Quotes a value as a single shell word on one line. */
export function shellWord(value: unknown): string {
  return quoteForShell(printable(String(value)));
}
