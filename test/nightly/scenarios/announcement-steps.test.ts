// failover.sh can end at any step, or stall at any step.

import {
  awaitMasterBesides,
  CALLS,
  type Call,
  withCrash,
} from '../../support/servers/announcement';

const STEPS = Object.keys(CALLS) as Call[];

test.each(STEPS)('before the %s the script is killed', (call) =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil(call))) return false;
    await crash.killScript();
    return true;
  }),
);

describe.each(STEPS)('before the %s', (call) => {
  test('the script stalls until after a second failover', () =>
    withCrash(async (crash) => {
      if (!(await crash.runUntil(call))) return false;
      const { release, master } = crash;
      await awaitMasterBesides(release, master, master);
      const first = await release.settled();
      // Sentinel breaks a tie by run ID. The third member keeps its ID, so it could always lose.
      const [third] = crash.replicas.filter((ordinal) => ordinal !== first);
      await release.ask(third, (redis) => redis.config('SET', 'replica-priority', 1));
      await release.killRedis(first);
      const second = await awaitMasterBesides(release, master, first);
      await crash.resume();
      // With more data, the script's own pod still wins. It can then order one more failover, which
      // is a double fault in the guarantees. That crash must lose nothing either, but is repeated.
      if (second === master) return false;
      expect(await release.settled()).toBe(second);
      return true;
    }));
});
