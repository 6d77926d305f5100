// The default release, with its rendered scripts, on whichever real server this machine has.

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { setUpFailover } from '../support/failover/setup';
import type { LoadReport } from '../support/load';
import { notRun } from '../support/not-run';

const PROGRAM = [
  process.execPath,
  `--require=${require.resolve('tsx/cjs')}`,
  require.resolve('../support/failover/main'),
];

function describeOutcome({ longestStallMs, lost, acknowledged }: LoadReport): string {
  const seconds = (longestStallMs / 1000).toFixed(2);
  return `writes stalled for ${seconds} s, ${lost} of ${acknowledged} were lost`;
}

const setup = setUpFailover();

if (setup.state === 'unavailable') notRun(setup.reason);
else
  test('a planned stop loses no write, and a crash none that WAIT confirmed', async () => {
    const { sandbox, server } = setup;
    const env = { ...process.env, TEST_ENGINES: `${server.name}=${server.programs}` };
    const options = { env, maxBuffer: 2 ** 26 };
    const { stdout } = await promisify(execFile)('unshare', [...sandbox, ...PROGRAM], options);
    const { plannedStop, crash, crashed, successor } = JSON.parse(stdout);
    process.stderr.write(
      `\nThree members of ${server.name}, with the rendered scripts:\n` +
        `  planned stop of the master: ${describeOutcome(plannedStop)}\n` +
        `  crash of the master: ${describeOutcome(crash)}\n\n`,
    );
    expect(plannedStop.lost).toBe(0);
    expect(crash.lostConfirmed).toBe(0);
    expect(successor).not.toBe(crashed);
  });
