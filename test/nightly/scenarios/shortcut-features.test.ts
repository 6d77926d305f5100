// The shortcut of a planned stop, with the features that test/integration has no time for.

import { dirname } from 'node:path';
import { openReconnectingWriter } from '../../support/load';
import { expectHandover } from '../../support/servers/events';
import { until } from '../../support/servers/poll';
import {
  expectShortcut,
  repeatUntilLogged,
  replicasOf,
  TOOK_SHORTCUT,
} from '../../support/servers/shortcut';
import { createWithSource, startMigration } from '../../support/servers/source-servers';
import { withLogs, withRelease } from '../../support/servers/with-release';

test.each([
  ['five members', { members: 5 }],
  ['minReplicasToWrite 0', { failover: { minReplicasToWrite: 0, allowMinorityWrites: true } }],
  ['minReplicasToWrite 2 of three members', { failover: { minReplicasToWrite: 2 } }],
])('a planned stop with %s takes the shortcut', (_, redis) =>
  withRelease('redis-8.2', { redis }, expectShortcut),
);

test.each([
  ['a preferred replica, as for `switchover`', 3, 1, 10],
  ['the second replica of four, if the first has priority 0', 5, 0, 0],
])('the shortcut promotes %s', (_, members, index, priority) =>
  withRelease('redis-8.2', { redis: { members } }, (release) =>
    repeatUntilLogged(release, TOOK_SHORTCUT, () =>
      expectHandover(release, async (master) => {
        const replicas = replicasOf(release, master);
        const setPriority = (ordinal: number, value: number) =>
          release.ask(ordinal, (redis) => redis.config('SET', 'replica-priority', value));
        await setPriority(replicas[index], priority);
        await release.stop(master);
        const successor = await until('a master', 60, async () => (await release.masters())[0]);
        expect(successor).toBe(replicas[1]);
        await setPriority(replicas[0], 99);
        release.start(master);
      }),
    ),
  ),
);

test('clients of the proxy lose nothing in the shortcut', () => {
  const programs = dirname(process.env.TEST_HAPROXY ?? '');
  return withRelease('redis-8.2', { redis: { proxy: {} }, programs }, async (release) => {
    release.runProxy();
    const proxy = { host: release.proxyAddress, port: 6379 };
    const connect = () => openReconnectingWriter(proxy, release.connection);
    const load = await release.load({ writers: 2, connect });
    await expectShortcut(release);
    await load.steady();
    expect((await load.finish()).lost).toBe(0);
  });
});

test('a migration that has taken over takes the shortcut', async () => {
  const { release, servers } = createWithSource('redis-8.2', 'redis-8.2', 'server');
  try {
    await withLogs(release, async () => {
      await startMigration(release, servers);
      const takeOver = () => release.script(0, 'take-over.sh');
      await until('the takeover', 60, async () => (await takeOver()).code === 0);
      await expectShortcut(release);
    });
  } finally {
    await servers.close();
    await release.close();
  }
});
