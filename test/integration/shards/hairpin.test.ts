import { requireEngine } from '../../support/servers/engines';
import { LocalShards } from '../../support/servers/shards';

// Unlike a member with Sentinel, a member of a shard never needs to reach its own Service.

test('without hairpin, shards start, and a planned stop loses nothing', async () => {
  const release = new LocalShards({ engine: requireEngine('valkey-9.1') });
  try {
    for (const number of release.numbers) release.network.dropHairpin(number);
    release.start();
    const [master] = await release.settled(240);
    const askItself = '. /etc/redis/library.sh; redis_info "$SELF"';
    const container = release.pod(master).container('redis');
    expect(await container.exec(['sh', '-c', askItself])).toMatchObject({ code: 1 });

    const load = await release.load({ writers: 2 });
    await release.restart(master);
    expect(await release.settled(240)).not.toContain(master);
    expect((await load.finish()).lost).toBe(0);
    expect(release.elections).toBe(0);
  } finally {
    await release.close();
  }
}, 600_000);
