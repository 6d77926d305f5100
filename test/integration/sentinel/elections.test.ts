import { setTimeout as sleep } from 'node:timers/promises';
import { LOGGED } from '../../support/logged';
import { TEST_HOST } from '../../support/servers/network';
import { until } from '../../support/servers/poll';
import { type LocalRelease, PASSWORD } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';
import { enginesForTier } from '../../support/tier';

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
    const { network } = release;
    const hello = `${network.address(1)},26379,${id},0,redis,${network.address(0)},6379,0`;
    await release.ask(0, (redis) => redis.publish('__sentinel__:hello', hello));
    await sleep(1000);
    expect(await release.askSentinel(1, 'SENTINELS', 'redis')).toHaveLength(2);
  });
});

test('a stopping master with lagging replicas loses nothing, even if it stalls', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const script = (text: string) => ['sh', '/etc/redis/cli.sh', 'EVAL', text, '0'];
    await release
      .pod(master)
      .container('redis')
      .exec(script("for i = 1, 80000 do redis.call('SET', 'key' .. i, i) end"));
    await release.settled();
    await copySlowly(release, master);
    // Both replicas lose their connection before they get these writes, which are more than the
    // master keeps for them.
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
    const redis = release.pod(master).container('redis');
    const restarted = release.restart(master);
    await sleep(2000);
    redis.signal('STOP'); // longer than the timeout of the hook's commands
    await sleep(1800);
    redis.signal('CONT');
    await restarted;
    const next = await release.settled();
    expect(await release.ask(next, (redis) => redis.dbsize())).toBe(80_020);
  });
});

test('a disconnected replica never replaces a stopping master, despite a pinned peer', async () => {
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
    await release.ask(inSync, (redis) => redis.config('SET', 'replica-priority', 0));
    await release.ask(master, (redis) => redis.set('greeting', 'hello'));
    const restarted = release.restart(master);
    await sleep(3000);
    expect(await release.masters()).toEqual([master]); // it waits for one that can take over
    await release.ask(behind, (redis) => redis.config('SET', 'masterauth', PASSWORD));
    await restarted;
    await until('a new master', 60, async () => (await release.masters()).includes(behind));
    expect(await release.ask(behind, (redis) => redis.get('greeting'))).toBe('hello');
    await until('the old master is released', 60, () => release.probe(master));
    expect(await release.ask(inSync, (redis) => redis.info())).toContain('slave_priority:0');
  });
});

test('the Sentinels agree on one master if the old one wakes up mid-failover', async () => {
  await withRelease('valkey-9.1', {}, async (release) => {
    const old = await release.settled();
    // A replica that is gone for good, like that of a finished backup. It must not keep the
    // Sentinels from dropping their votes against the old master, which `settled` waits for.
    const other = (old + 1) % 3;
    const ghost = `. /etc/redis/library.sh
      print_setting masterauth "$REDISCLI_AUTH" | timeout 3 valkey-server - --port 7000 \\
        --dir /run/redis --replicaof ${release.network.address(old)} 6379`;
    await release.pod(other).container('redis').exec(['sh', '-c', ghost]);
    expect(await release.askSentinel(other, 'REPLICAS', 'redis')).toHaveLength(3);
    const redis = release.pod(old).container('redis');
    redis.signal('STOP');
    await until('the election', 60, () => release.failovers > 0, undefined, 10);
    redis.signal('CONT');
    // Which it is depends on whether it answers before Sentinel has chosen a replica.
    const isOver = () =>
      [LOGGED.canceledFailover, '+switch-master'].some((line) => release.logs(1000).includes(line));
    await until('the end of the failover', 60, isOver);
    const master = await release.settled(40);
    expect(await release.masters()).toEqual([master]);
  });
});

test('a master that comes back from a cut does not win with its old data', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const old = await release.settled();
    const script = (text: string) => ['sh', '/etc/redis/cli.sh', 'EVAL', text, '0'];
    await release
      .pod(old)
      .container('redis')
      .exec(script("for i = 1, 40000 do redis.call('SET', 'key' .. i, i) end"));
    await release.settled();
    for (const other of [0, 1, 2, TEST_HOST]) if (other !== old) release.network.cut(old, [other]);
    // Its offset is the highest from now on.
    await release
      .pod(old)
      .container('redis')
      .exec(script("for i = 1, 200 do redis.call('SET', 'cut off', string.rep('x', 100000)) end"));
    const others = [0, 1, 2].filter((ordinal) => ordinal !== old);
    const master = await until('another master', 60, async () =>
      (await release.masters()).find((ordinal) => others.includes(ordinal)),
    );
    await copySlowly(release, master);
    const load = await release.load({ witness: true });
    await load.steady();
    release.network.heal();
    await until('the old master copies the new one', 60, async () =>
      (await release.ask(old, (redis) => redis.info('replication'))).includes(
        'master_sync_in_progress:1',
      ),
    );
    release.pod(master).container('redis').signal('KILL');
    await load.steady({ deadlineMilliseconds: 90_000 });
    await release.settled(90);
    expect((await load.finish()).lostConfirmed).toBe(0);
  });
});

test.each(enginesForTier('redis-8.2', 'valkey-9.1'))(
  '%s: a master that stops while its replicas are seven seconds behind loses nothing',
  async (engine) => {
    await withRelease(engine, {}, async (release) => {
      const master = await release.settled();
      for (const ordinal of [0, 1, 2]) if (ordinal !== master) release.network.throttle(ordinal, 8);
      expect(await release.burst(master, 7500)).toBe(7500);
      await release.stop(master);
      const [next] = await until('a new master', 60, async () => {
        const masters = await release.masters();
        return masters.length > 0 && masters;
      });
      expect(await release.ask(next, (redis) => redis.dbsize())).toBe(7500);
    });
  },
);

test('a master replaced in a partition steps down at once, and is not promoted again', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const old = await release.settled();
    const others = [0, 1, 2].filter((ordinal) => ordinal !== old);
    release.network.cut(old, others);
    const { master } = await until('a new master with a replica', 60, async () => {
      const master = await release.named(others[0]);
      return master !== old && (await release.burst(master, 100)) === 100 && { master };
    });
    release.network.heal();
    await until('its Sentinel knows', 60, async () => (await release.named(old)) === master);
    await until('it steps down', 60, async () => !(await release.masters()).includes(old));
    // Sentinel alone would do that too, but only eight seconds later.
    expect(release.pod(old).container('sentinel').log).toContain(LOGGED.steppingDown);
    await Promise.all(others.map((ordinal) => release.restart(ordinal)));
    expect(await release.ask(await release.settled(90), (redis) => redis.dbsize())).toBe(100);
  });
});

test.each(enginesForTier('valkey-9.1', 'redis-8.2'))(
  '%s: a healthy master is not replaced because the new connections of the Sentinels hang',
  async (engine) => {
    await withRelease(engine, {}, async (release) => {
      const master = await release.settled();
      const clients = String(await release.ask(master, (redis) => redis.client('LIST')));
      const links = [...clients.matchAll(/ addr=([\d.]+):(\d+) .* name=sentinel-\w+-cmd /g)];
      expect(links).toHaveLength(3);
      for (const [, address, port] of links) release.network.dropConnection(address, port);
      await sleep(6500);
      expect(await release.settled()).toBe(master);
    });
  },
);
