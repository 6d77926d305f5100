// The default release on whichever server this machine has: test/run/failover.ts provides one.

import { namedFolders } from '../servers/engines';
import { expectHandover, expectRecovery } from '../servers/events';
import { withRelease } from '../servers/with-release';
import type { LoadReport } from '../support/load';
import { notRun } from '../support/not-run';

const [engine] = namedFolders().keys();

function print(event: string, { longestStallMs, lost, acknowledged }: LoadReport): void {
  const stall = `writes stalled for ${(longestStallMs / 1000).toFixed(2)} s`;
  process.stderr.write(`  ${event}: ${stall}, ${lost} of ${acknowledged} were lost\n`);
}

if (engine === undefined) notRun('a failover: use npm test -- failover');
else
  test('a planned stop loses no write, and a crash none that WAIT confirmed', async () => {
    process.stderr.write(`\nThree members of ${engine}, with the rendered scripts:\n`);
    await withRelease(engine, {}, async (release) => {
      print('planned stop of the master', await expectHandover(release));
      const master = await release.settled();
      print('crash of the master', await expectRecovery(release, () => release.killRedis(master)));
      expect(await release.settled()).not.toBe(master);
    });
  });
