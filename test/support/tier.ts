// For a file of test/integration/ whose scenarios are too many for each commit. The nightly tier
// loads it too, with these globals from test/nightly/jest.config.js, and runs the rest.

const globals = globalThis as { IS_NIGHTLY?: boolean; NIGHTLY_ENGINE?: string };

export const isNightly = globals.IS_NIGHTLY === true;

/** The engine of this nightly job, for a file that has a job for each engine. */
export const nightlyEngine = globals.NIGHTLY_ENGINE;

/** The integration tier runs the essential scenarios, and the nightly tier the others. */
export function isInThisTier({ isEssential = false }: { readonly isEssential?: boolean }): boolean {
  return isNightly ? !isEssential : isEssential;
}
