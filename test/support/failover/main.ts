// Stops and then crashes the master of the default release, on the first server of TEST_ENGINES.
// It prints the load's report of each event as JSON. test/unit/failover.test.ts runs it in
// namespaces of its own, which a Jest worker cannot enter.

import { namedFolders, requireEngine } from '../servers/engines';
import { expectHandover, expectRecovery } from '../servers/events';
import { LocalRelease } from '../servers/release';

async function main(): Promise<void> {
  const [engine] = namedFolders().keys();
  const release = new LocalRelease({ engine: requireEngine(engine) });
  try {
    release.start();
    const plannedStop = await expectHandover(release);
    const crashed = await release.settled();
    const crash = await expectRecovery(release, () => release.killRedis(crashed));
    const successor = await release.settled();
    console.log(JSON.stringify({ plannedStop, crash, crashed, successor }));
  } catch (error) {
    console.error(release.logs());
    throw error;
  } finally {
    await release.close();
  }
}

void main();
