import { findRefusal, type Refusal } from '../../lib/internal';

/** A file can have thousands of errors, and nobody reads more than this. */
export const MAX_REFUSALS = 50;

/** The refusal behind an error that was caught. Any other error is thrown again. */
export function toRefusal(error: unknown): Refusal {
  const refusal = findRefusal(error);
  if (refusal === undefined) throw error;
  return refusal;
}

/** Runs a check, and returns its refusal; undefined if the check passes. */
export function catchRefusal(check: () => void): Refusal | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    return toRefusal(error);
  }
}
