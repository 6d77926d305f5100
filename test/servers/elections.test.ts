import { setTimeout as sleep } from 'node:timers/promises';
import { until } from './poll';
import { type LocalRelease, PASSWORD } from './release';
import { withRelease } from './with-release';

// Moments in which the wrong member could become master.

/** Each copy of this member's data takes some seconds. */
const copySlowly = (release: LocalRelease, ordinal: number) =>
  release.ask(ordinal, (redis) => redis.config('SET', 'rdb-key-save-delay', 100));

test('a sentinel does not count its previous run as one more voter', async () => {
  await withRelease('valkey-9.1', {}, async (release) => {
    const id = await release.askSentinel(1, 'MYID');
    await release.restart(1);
    await release.settled();
    // Its last message, which a cut of the network has held back
    const hello = `${release.network.address(1)},26379,${id},0,redis,${release.network.address(0)},6379,0`;
    await release.ask(0, (redis) => redis.publish('__sentinel__:hello', hello));
    await sleep(1000);
    expect(await release.askSentinel(1, 'SENTINELS', 'redis')).toHaveLength(2);
  });
}, 60_000);

test('a master that stops while no replica has all data loses nothing', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const script = (text: string) => ['sh', '/etc/redis/cli.sh', 'EVAL', text, '0'];
    await release
      .pod(master)
      .container('redis')
      .exec(script("for i = 1, 80000 do redis.call('SET', 'key' .. i, i) end"));
    await release.settled();
    await copySlowly(release, master);
    // Both replicas lose their connection before they get these writes, which are more than the master keeps for them.
    await release.ask(master, (redis) => redis.config('SET', 'repl-backlog-size', '16kb'));
    await release.ask(master, (redis) =>
      redis
        .multi()
        .eval("for i = 1, 20 do redis.call('SET', 'large' .. i, string.rep('x', 100000)) end", 0)
        .call('CLIENT', 'KILL', 'TYPE', 'replica')
        .exec(),
    );
    expect(await release.ask(master, (redis) => redis.dbsize())).toBe(80_020);
    await sleep(1000);
    await release.restart(master);
    const next = await release.settled();
    expect(await release.ask(next, (redis) => redis.dbsize())).toBe(80_020);
  });
}, 120_000);

test('a master that stops is not replaced by a replica that has lost its connection, while the other one is not ready', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const [behind, inSync] = [(master + 1) % 3, (master + 2) % 3];
    await release.ask(behind, (redis) =>
      redis
        .multi()
        .config('SET', 'masterauth', 'wrong')
        .call('CLIENT', 'KILL', 'TYPE', 'master')
        .exec(),
    );
    // As while it writes its first copy to the disk
    await release.pod(inSync).container('redis').exec(['touch', '/run/redis/fixed-priority']);
    await release.ask(inSync, (redis) => redis.config('SET', 'replica-priority', 0));
    await release.ask(master, (redis) => redis.set('greeting', 'hello'));
    await release.restart(master);
    await release.ask(behind, (redis) => redis.config('SET', 'masterauth', PASSWORD));
    await release.pod(inSync).container('redis').exec(['rm', '/run/redis/fixed-priority']);
    expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe(
      'hello',
    );
  });
}, 120_000);

test('a master that stops is not replaced by a replica that crashes in this second', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const crashes = (master + 1) % 3;
    await release.ask(crashes, (redis) => redis.config('SET', 'replica-priority', 10)); // Sentinel prefers it
    const load = await release.load();
    await load.steady();
    const restarted = release.restart(master);
    await sleep(1500); // Sentinel has just read the replicas, for the last time before the failover
    release.pod(crashes).container('redis').signal('KILL');
    await restarted;
    await load.steady();
    await release.settled();
    expect((await load.finish()).lost).toBe(0);
  });
}, 120_000);

test('the sentinels agree on the new master, if the old one wakes up and probes run while the failover is not over', async () => {
  await withRelease('valkey-9.1', {}, async (release) => {
    const old = await release.settled();
    const redis = release.pod(old).container('redis');
    const leads = async (ordinal: number) =>
      String(await release.askSentinel(ordinal, 'MASTER', 'redis')).includes('reconf_slaves');
    redis.signal('STOP');
    const leader = await until('the promotion', 30, async () => {
      const ordinal = (await Promise.all([0, 1, 2].map(leads))).indexOf(true);
      return ordinal >= 0 && { ordinal };
    }).finally(() => redis.signal('CONT'));
    while (await leads(leader.ordinal)) await release.probe(leader.ordinal);
    expect(await release.settled(40)).not.toBe(old);
  });
}, 120_000);

test('a master that comes back from a cut does not win with its old data', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const old = await release.settled();
    const script = (text: string) => ['sh', '/etc/redis/cli.sh', 'EVAL', text, '0'];
    await release
      .pod(old)
      .container('redis')
      .exec(script("for i = 1, 40000 do redis.call('SET', 'key' .. i, i) end"));
    await release.settled();
    for (const other of [0, 1, 2, 253]) if (other !== old) release.network.cut(old, [other]);
    // Its offset is the highest from now on.
    await release
      .pod(old)
      .container('redis')
      .exec(script("for i = 1, 200 do redis.call('SET', 'cut off', string.rep('x', 100000)) end"));
    const others = [0, 1, 2].filter((ordinal) => ordinal !== old);
    const master = await until('another master', 20, async () =>
      (await release.masters()).find((ordinal) => others.includes(ordinal)),
    );
    await copySlowly(release, master);
    const load = await release.load();
    await load.steady();
    release.network.heal();
    await until('the old master copies the new one', 30, async () =>
      (await release.ask(old, (redis) => redis.info('replication'))).includes(
        'master_sync_in_progress:1',
      ),
    );
    release.pod(master).container('redis').signal('KILL');
    await load.steady({ deadlineMilliseconds: 90_000 });
    await release.settled(90);
    const report = await load.finish();
    expect(Math.max(...report.lostPerWriter)).toBeLessThanOrEqual(1);
  });
}, 180_000);
