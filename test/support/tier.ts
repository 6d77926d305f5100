// For a file of test/integration/ whose scenarios are too many for each commit. The nightly tier
// loads it too, with these globals from test/nightly/jest.config.js, and runs the rest.

import { createHash } from 'node:crypto';

const globals = globalThis as {
  IS_NIGHTLY?: boolean;
  NIGHTLY_ENGINE?: string;
  NIGHTLY_TLS?: boolean;
};

export const isNightly = globals.IS_NIGHTLY === true;

/** The engine of this nightly job, for a file that has a job for each engine. */
export const nightlyEngine = globals.NIGHTLY_ENGINE;

/** Whether this nightly job runs its file with TLS. */
export const hasNightlyTls = globals.NIGHTLY_TLS === true;

/** The integration tier runs the essential scenarios, and the nightly tier the others. */
export function isInThisTier({ isEssential = false }: { readonly isEssential?: boolean }): boolean {
  return isNightly ? !isEssential : isEssential;
}

/** The first engine, or the first case with an engine, for each commit, and the others at night. */
export function enginesForTier<T>(...engines: T[]): T[] {
  return isNightly ? engines.slice(1) : engines.slice(0, 1);
}

/**
 * The cases of a sweep: all of them in the nightly tier, and otherwise about a quarter, which
 * `TEST_SEED` chooses. A new case does not change which others are chosen.
 */
export function sampleForTier<T>(cases: readonly T[], nameOf: (each: T) => string): T[] {
  const seed = process.env.TEST_SEED || '1';
  const isChosen = (each: T) =>
    createHash('sha256')
      .update(`${seed} ${nameOf(each)}`)
      .digest()[0] %
      4 ===
    0;
  return cases.filter((each) => isNightly || isChosen(each));
}
