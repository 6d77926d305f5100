import type { Engine, RedisProps } from '../../../lib';
import { FAULTS, type Fault, HANDOVER, throughProxy } from './faults';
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

  /** The promises about an event. */
  function survives(name: keyof typeof FAULTS): void {
    const { event, inject, outcome }: Fault = FAULTS[name];
    const witness = 'lostConfirmed' in outcome;
    const workers = outcome === HANDOVER;
    scenario(`${event}: nothing is lost${witness ? ' that WAIT confirmed' : ''}`, async () => {
      const clients = name === 'proxy' ? await throughProxy(release) : { witness, workers };
      const report = await release.underLoad(event, (master) => inject(release, master), clients);
      expect(report).toMatchObject(outcome);
      await release.atRest();
    });
  }

  beforeAll(async () => {
    await release.install(props, ...needed).catch(printDiagnostics);
    installed = true;
  }, 900_000);
  afterAll(() => release.delete(), 60_000);
  return { release, scenario, survives };
}
