// The announcement of a crash, with each engine and with the features that affect it.

import { readBaseline } from '../../../tools/package/baseline';
import type { Manifest } from '../../support/manifests';
import { type Crash, expectSafeCrash, withCrash } from '../../support/servers/announcement';
import { busybox, requireEngine } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import { LocalRelease } from '../../support/servers/release';
import { createWithSource, startMigration } from '../../support/servers/source-servers';
import { withLogs } from '../../support/servers/with-release';

async function announcesFirst(crash: Crash): Promise<boolean> {
  await crash.run();
  return crash.wasFirst;
}

const failover = { minReplicasToWrite: 0, allowMinorityWrites: true };

test.each([
  ['redis-7.0', 'BusyBox', { programs: busybox() }],
  ['redis-8.6', 'five members', { redis: { members: 5 } }],
  ['valkey-8.1', 'minReplicasToWrite 0', { redis: { failover } }],
  ['valkey-9.1', 'the defaults', {}],
])('%s with %s announces a crash', (engine, _, props) => withCrash(announcesFirst, props, engine));

test('in a migration, the source follows the new master', async () => {
  const { release, servers } = createWithSource('redis-8.2', 'redis-8.2', 'server');
  try {
    await withLogs(release, async () => {
      await startMigration(release, servers);
      const takeOver = () => release.script(0, 'take-over.sh');
      await until('the takeover', 60, async () => (await takeOver()).code === 0);
      await expectSafeCrash(release, async (crash) => {
        await crash.run();
        const [promoted] = await crash.findPromoted();
        const hasBoth = async () =>
          (await release.ask(promoted, (redis) => redis.info())).match(/state=online/g)?.length;
        await until('the other member and the source', 60, async () => Number(await hasBoth()) > 1);
        return crash.log.includes('fence.sh: announced');
      });
    });
  } finally {
    await servers.close();
    await release.close();
  }
});

test("in a rollout, members with the last release's scripts follow the announcement", async () => {
  const release = new LocalRelease({ engine: requireEngine('redis-8.2') });
  try {
    release.start(0);
    release.manifests = readBaseline('three members') as Manifest[];
    release.start();
    release.apply({});
    await withLogs(release, () => expectSafeCrash(release, announcesFirst));
  } finally {
    await release.close();
  }
});
