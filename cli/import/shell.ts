import { quoteForShell } from '../command-lines';

/** Quotes a value as a single shell word on one line. */
export function shellWord(value: unknown): string {
  return quoteForShell(String(value));
}
