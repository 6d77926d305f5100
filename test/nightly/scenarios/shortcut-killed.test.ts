// A preStop hook can end at any moment, as in a forced deletion or for lack of memory.

import { describeReport } from '../../support/load';
import { LOGGED } from '../../support/logged';
import { expectNoLoss } from '../../support/servers/events';
import type { LocalRelease } from '../../support/servers/release';
import { interceptHook, TOOK_SHORTCUT } from '../../support/servers/shortcut';
import { withRelease } from '../../support/servers/with-release';

/** Of calls that run in parallel, only those with a lower number are made. */
const killBeforeCall = (call: number) => `
  count=$(flock /run/redis/calls sh -c 'echo >> /run/redis/calls; wc -l < /run/redis/calls')
  if [ "$count" -ge ${call} ]; then
    log 'killed before:' "$@" $input
    kill -9 $$
    exit
  fi`;

/** Stops the master under load, and returns the log of its hook. */
async function stopAndKill(release: LocalRelease, call: number): Promise<string> {
  const container = release.pod(await release.settled()).container('redis');
  const report = await expectNoLoss(release, (master) => {
    interceptHook(release, master, killBeforeCall(call));
    return release.restart(master);
  });
  const [step] = /killed before: .{1,50}/.exec(container.log) ?? ['not killed'];
  process.stderr.write(`figure: ${describeReport(`call ${call}, ${step}`, report)}\n`);
  return container.log;
}

/** On a starved machine, some hooks decline the shortcut, and so make other calls. */
const MAX_DECLINED = 10;

jest.setTimeout(3_600_000);

test('a hook that is killed before any of its calls loses nothing, and leaves one master', () =>
  withRelease('redis-8.2', {}, async (release) => {
    let call = 1;
    let declined = 0;
    let log = '';
    while (!log.includes(TOOK_SHORTCUT)) {
      log = await stopAndKill(release, call);
      if (log.includes(LOGGED.leftToSentinel)) declined++;
      else call++;
      expect(declined).toBeLessThan(MAX_DECLINED);
    }
    expect(log).toContain('killed before'); // its last call, which follows the shortcut
  }));
