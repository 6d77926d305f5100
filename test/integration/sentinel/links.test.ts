// A new pod closes the Sentinels' connections to it, because one may keep its Sentinel in a busy
// loop. Only a cluster shows that loop: see test/e2e/rest.test.ts.

import { setTimeout as sleep } from 'node:timers/promises';
import { Auth, type RedisProps } from '../../../lib';
import { openMember } from '../../support/load/connection';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

const PORTS = [6379, 26379];

/** Longer than the wait before the closing, and one more attempt. */
const QUIET_MILLISECONDS = 11_000;

/** The IDs of a server's clients whose line in CLIENT LIST matches. */
async function listClients(release: LocalRelease, ordinal: number, port: number, pattern: RegExp) {
  const { output } = await release.script(ordinal, 'cli.sh', '-p', `${port}`, 'CLIENT', 'LIST');
  const lines = output.split('\n').filter((line) => pattern.test(line));
  return lines.map((line) => `${port} ${line.split(' ')[0]}`).sort();
}

async function listLinks(release: LocalRelease, ordinal: number): Promise<string[]> {
  const pattern = / name=sentinel-\w{8}-(cmd|pubsub) /;
  const lists = PORTS.map((port) => listClients(release, ordinal, port, pattern));
  return (await Promise.all(lists)).flat();
}

/** Each of three Sentinels has two links to a Redis, and one to each other Sentinel. */
function waitForAllLinks(release: LocalRelease, ordinal: number): Promise<string[]> {
  return until('all links', 60, async () => {
    const links = await listLinks(release, ordinal);
    return links.length === 8 && links;
  });
}

test.each(
  enginesForTier<[string, RedisProps]>(['redis-7.0', {}], ['valkey-9.1', { auth: Auth.none() }]),
)('with %s, it closes their links, and no other connection', async (engine, props) => {
  await withRelease(engine, props, async (release) => {
    const master = await release.settled();
    await release.renewedLinks(master);
    const links = await waitForAllLinks(release, master);
    const listOthers = async () => {
      const pattern = / (name=sentinel-app|flags=S)/;
      const lists = PORTS.map((port) => listClients(release, master, port, pattern));
      return (await Promise.all(lists)).flat();
    };
    const host = release.network.address(master);
    const applications = PORTS.map((port) => openMember({ host, port }, release.connection));
    try {
      for (const application of applications)
        await application.client('SETNAME', 'sentinel-app-cmd');
      const others = await listOthers();
      expect(others).toHaveLength(4);

      // A second run of the script, as in a new pod, whose first seconds are too short for this.
      const container = release.pod(master).container('redis');
      const again = 'rm /run/redis/links-renewed; sh /etc/redis/renew-links.sh > /dev/null 2>&1 &';
      await container.exec(['sh', '-c', again]);
      await release.renewedLinks(master);

      const renewed = await waitForAllLinks(release, master);
      expect(renewed.filter((link) => links.includes(link))).toEqual([]);
      expect(await listOthers()).toEqual(others);
      expect(await release.settled()).toBe(master);
    } finally {
      for (const application of applications) application.disconnect();
    }
  });
});

test('a container that restarts closes nothing', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const replica = ((await release.settled()) + 1) % 3;
    await release.renewedLinks(replica);
    await release.killRedis(replica);
    await release.settled();
    const links = await waitForAllLinks(release, replica);
    await sleep(QUIET_MILLISECONDS);
    expect(await listLinks(release, replica)).toEqual(links);
  });
});
