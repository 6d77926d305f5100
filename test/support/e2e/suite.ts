import type { Engine, RedisProps } from '../../../lib';
import { SentinelRelease } from './sentinel-release';

/**
 * A release for the tests of a file, each of which needs a healthy one. What a failed test needs to
 * be understood is printed.
 */
export function installedSuite(engine: Engine, props: RedisProps, ...needed: object[]) {
  const release = new SentinelRelease(engine);
  let installed = false;

  /**
   * A test of the release, in the order of the file. Every wait in it has a deadline of its own,
   * which says what was missing.
   */
  function scenario(guarantee: string, run: () => Promise<void>): void {
    test(guarantee, async () => {
      if (!installed) throw new Error('the release was not installed');
      await run().catch(printDiagnostics);
    }, 900_000);
  }

  async function printDiagnostics(error: Error): Promise<never> {
    process.stderr.write(`${error.stack}\n${await release.diagnostics()}\n`);
    throw error;
  }

  beforeAll(async () => {
    await release.install(props, ...needed).catch(printDiagnostics);
    installed = true;
  }, 900_000);
  afterAll(() => release.delete(), 60_000);
  return { release, scenario };
}
