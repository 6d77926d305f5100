// Runs before each test file.

// A timeout only tells a hang from a slow machine.
jest.setTimeout(900_000);

// Through a factory, so that only the files that use fast-check take the time to load it.
jest.mock('fast-check', () => {
  const fc = jest.requireActual<typeof import('fast-check')>('fast-check');
  fc.configureGlobal({ seed: Number(process.env.TEST_SEED || 1) });
  return fc;
});
