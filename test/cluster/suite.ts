import type { Engine, RedisProps } from '../../lib';
import { FAULTS } from './faults';
import { ClusterRelease } from './release';

/**
 * A release for the tests of a file, each of which needs a healthy one. What a failed test needs to
 * be understood is printed.
 */
export function installedSuite(engine: Engine, props: RedisProps) {
  const release = new ClusterRelease(engine);
  let installed = false;

  /**
   * A test of the release, in the order of the file. Every wait in it has a deadline of its own,
   * which says what was missing.
   */
  function scenario(guarantee: string, run: () => Promise<void>): void {
    test(guarantee, async () => {
      if (!installed) throw new Error('the release was not installed');
      await run().catch(printDiagnostics);
    }, 600_000);
  }

  async function printDiagnostics(error: Error): Promise<never> {
    process.stderr.write(`${error.stack}\n${await release.diagnostics()}\n`);
    throw error;
  }

  /** The promises about an event. */
  function survives(name: keyof typeof FAULTS): void {
    const fault = FAULTS[name];
    const guarantee =
      fault.lost === 0 ? 'nothing is lost' : 'each connection loses at most the write under way';
    scenario(
      `${fault.event}: ${guarantee}, and writes go on within ${fault.limit / 1000} s`,
      async () => {
        const report = await release.underLoad(fault.event, (master) =>
          fault.inject(release, master),
        );
        expect(Math.max(...report.lostPerWriter)).toBeLessThanOrEqual(fault.lost);
        expect(report.replicas.map(({ lost }) => lost)).toEqual([report.lost, report.lost]);
        expect(report.longestStallMs).toBeLessThan(fault.limit);
      },
    );
  }

  beforeAll(async () => {
    await release.install(props).catch(printDiagnostics);
    installed = true;
  }, 600_000);
  afterAll(() => release.delete(), 60_000);
  return { release, scenario, survives };
}
