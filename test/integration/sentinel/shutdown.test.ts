// SIGTERM without the preStop hook, as in a forced deletion. That leaves two seconds, and the
// failover needs most of them. `npm run faults` measures whether they are enough.

import { awaitSuccessor, expectHandover } from '../../support/servers/events';
import { until } from '../../support/servers/poll';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

const redis = { redisConfig: { 'enable-debug-command': 'yes' } };

test.each(enginesForTier('valkey-9.1', 'redis-8.2'))(
  "%s: the master hands over, without waiting for its replicas' periodic acknowledgment",
  (engine) =>
    withRelease(engine, { redis }, async (release) => {
      await expectHandover(release, async (master) => {
        // Without their timers, replicas acknowledge only on request.
        const pauseTimers = async (flag: number) => {
          // The promotion disconnects a replica's clients, which can include this one.
          for (const replica of [0, 1, 2].filter((ordinal) => ordinal !== master))
            await until('the reply to PAUSE-CRON', 30, () =>
              release.ask(replica, (client) => client.call('DEBUG', 'PAUSE-CRON', flag)),
            );
        };
        await pauseTimers(1);
        await release.burst(master, 1);
        const container = release.pod(master).container('redis');
        container.signal('TERM');
        await until('the shutdown', 90, () => container.log.includes('ready to exit'));
        await pauseTimers(0);
        expect(container.log).not.toContain('Waiting for replicas');
      });
    }),
);

test('the master still waits for replicas that lack writes', () =>
  withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const replicas = [0, 1, 2].filter((ordinal) => ordinal !== master);
    const container = release.pod(master).container('redis');
    for (const replica of replicas) release.network.throttle(replica, 2);
    expect(await release.burst(master, 7500)).toBe(7500);
    container.signal('TERM');
    await until('the wait', 60, () => container.log.includes('Waiting for replicas'));
    for (const replica of replicas) release.network.unthrottle(replica);
    await awaitSuccessor(release, master);
    expect(await release.ask(await release.settled(), (client) => client.dbsize())).toBe(7500);
  }));
