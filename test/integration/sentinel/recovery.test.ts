import { execSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { MemberProbe, probeCommand } from '../../../cli/release';
import { SENTINEL_SECTIONS } from '../../../cli/topology/sentinel/status';
import { LOGGED } from '../../support/logged';
import { busybox } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';

// All pods have ended, and the release starts from what is on its volumes.

const stopAll = (release: LocalRelease) =>
  Promise.all(release.pods.map((_, ordinal) => release.stop(ordinal)));

/** Waits until status.sh prints a text, and returns the pods whose copies it offers. */
async function status(release: LocalRelease, ordinal: number, expected: RegExp) {
  let output = '';
  const printsExpected = async () => {
    ({ output } = await release.script(ordinal, 'status.sh'));
    return expected.test(output);
  };
  await until(`status.sh prints ${expected}`, 60, printsExpected, () => output, 500);
  return [...output.matchAll(/exec redis-(\d) -- sh \S+choose-copy.sh/g)].map(([, n]) => Number(n));
}

test.each([
  ['empty', (release: LocalRelease, master: number) => release.loseVolume(master)],
  [
    'incomplete',
    async (release: LocalRelease, master: number) =>
      writeFileSync(
        join(release.folder, `data-${master}/appendonlydir/temp-appendonly.aof.incr`),
        '',
      ),
  ],
])(
  'when the disk of the last master is %s, nobody starts, and status.sh reports a tie',
  async (state, lose) => {
    await withRelease('redis-8.2', {}, async (release) => {
      const master = await release.settled();
      await release.ask(master, (redis) => redis.set('greeting', 'hello'));
      await stopAll(release);
      await lose(release, master);
      release.start();
      const [copy, other] = [(master + 1) % 3, (master + 2) % 3];
      const table = new RegExp(`down .* ${state}\\n(.* replica +1 .*Z +complete\\n){2}(.*\\n)*TIE`);
      expect((await status(release, master, table)).sort()).toEqual([copy, other]);
      expect(await release.masters()).toEqual([]);
      // The command line gets the same as fields.
      expect((await release.script(master, 'status.sh', '--fields')).output).toMatch(/^newest=2$/m);
      const container = release.pod(master).container('redis');
      const probe = new MemberProbe((await container.exec(probeCommand(SENTINEL_SECTIONS))).output);
      expect(probe.section('started')).toBe('no');
      expect(probe.section('disk')).toContain(state);
      expect((await release.script(copy, 'choose-copy.sh')).code).toBe(0);
      expect(await release.settled()).toBe(copy);
      expect(await release.ask(master, (redis) => redis.get('greeting'))).toBe('hello');
      expect((await release.script(other, 'choose-copy.sh')).code).toBe(1); // there is a master
    });
  },
);

test.each([
  ['an append-only file', {}, undefined],
  ['snapshots and BusyBox', { appendonly: false, save: '3600 1' }, busybox()],
])(
  'with %s, status.sh prefers a running member to a restarted one with more but older keys',
  async (_, redisConfig, programs) => {
    await withRelease('redis-8.2', { redis: { redisConfig }, programs }, async (release) => {
      const master = await release.settled();
      const [keptRunning, restarted] = [(master + 2) % 3, (master + 1) % 3];
      await release.ask(keptRunning, (redis) => redis.config('SET', 'replica-priority', 0));
      await release.burst(master, 10);
      await release.stop(restarted);
      await sleep(4000);
      await release.ask(master, (redis) =>
        redis.multi().flushall().set('greeting', 'hello').exec(),
      );
      await until('the write is replicated', 60, () =>
        release.ask(keptRunning, async (redis) => (await redis.dbsize()) === 1),
      );
      await release.crash(master);
      release.start(restarted);
      const table =
        /unknown\n.* (replica|stale) +10 .*Z.*\n.* replica +1 .*Z.*\nThe last master was redis-0/;
      expect(await status(release, restarted, table)).toEqual([keptRunning]);
      expect((await release.script(keptRunning, 'choose-copy.sh')).code).toBe(0);
      expect(await release.settled()).toBe(keptRunning);
      expect(await release.ask(restarted, (redis) => redis.keys('*'))).toEqual(['greeting']);
    });
  },
);

test('with snapshots, a restart does not make an old copy look like the newest', async () => {
  const redisConfig = { appendonly: false, save: '3600 1' };
  await withRelease('redis-8.2', { redis: { redisConfig } }, async (release) => {
    await release.ask(0, (redis) => redis.set('greeting', 'old'));
    await release.stop(1);
    await release.restart(0); // after a failover, the offsets are no longer comparable
    expect(await release.settled()).toBe(2);
    await sleep(3000);
    await release.ask(2, (redis) => redis.set('greeting', 'hello'));
    await Promise.all([release.stop(0), release.stop(2)]);
    await release.loseVolume(2);
    release.start();
    const table = /(.* replica +1 .*Z +complete\n){2}.* empty\nThe last master was redis-2/;
    expect(await status(release, 0, table)).toEqual([0]);
    await release.restart(1); // Redis saves a snapshot when it exits
    expect(await status(release, 0, table)).toEqual([0]);
  });
});

test('status.sh names the replica with the most writes, not with the newer file', async () => {
  await withRelease('valkey-9.1', {}, async (release) => {
    const master = await release.settled();
    const [ahead, behind] = [(master + 1) % 3, (master + 2) % 3];
    for (const replica of [ahead, behind])
      await release.ask(replica, (redis) => redis.config('SET', 'replica-priority', 0));
    await release.ask(master, async (redis) => [
      await redis.set('a', 1),
      await redis.wait(2, 5000),
    ]);
    release.network.cut(behind, [master]);
    await release.ask(master, async (redis) => [
      await redis.set('b', 2),
      await redis.wait(1, 5000),
    ]);
    await release.crash(master);
    await release.ask(behind, (redis) => redis.call('CLIENT', 'KILL', 'TYPE', 'master'));
    release.network.heal();
    execSync(`touch -d '1 minute' data-${behind}/appendonlydir/*`, { cwd: release.folder });
    await sleep(5500); // until report-disk.sh has seen that
    expect(await status(release, ahead, / stale .*Z/)).toEqual([ahead]);
  });
});

test('a stopping master does not wait for replicas that stopped before it', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const replicas = [(master + 1) % 3, (master + 2) % 3];
    const redis = release.pod(master).container('redis');
    await release.ask(master, (client) => client.set('greeting', 'hello'));
    // As their own hooks do when all pods are deleted, but in an order that load can't change.
    for (const replica of replicas)
      await release.ask(replica, (client) => client.config('SET', 'replica-priority', 0));
    const stopped = release.stop(master);
    await until('the master waits', 60, () => redis.log.includes(LOGGED.rejectingWrites));
    for (const replica of replicas) await release.stop(replica);
    await stopped;
    expect(redis.log).not.toContain(LOGGED.holdingBackReplicas);
    release.start();
    expect(await release.settled()).toBe(master);
    expect(await release.ask(master, (client) => client.get('greeting'))).toBe('hello');
  });
});

test('a former master does not start on the vote of a Sentinel that lost its disk', async () => {
  await withRelease('redis-8.2', {}, async (release) => {
    await release.crash(0); // its Sentinel still names it
    const master = await until('a new master', 60, async () => (await release.masters())[0]);
    const other = 3 - master;
    const saved = join(release.folder, `data-${master}/sentinel/sentinel.conf`);
    await until('its disk to name it', 60, () =>
      readFileSync(saved, 'utf8').includes(` ${release.network.address(master)} 6379 `),
    );
    await until('a write', 60, () =>
      release.ask(master, (redis) => redis.set('greeting', 'hello')),
    );
    await Promise.all([release.crash(master), release.crash(other)]);
    await release.loseVolume(other);
    for (const ordinal of [0, other]) release.start(ordinal);
    await until('it waits', 60, () => release.logs(20).includes(LOGGED.tooFewDisks));
    expect(await release.masters()).toEqual([]);
    release.start(master);
    expect(await release.settled(60)).toBe(master);
    expect(await release.ask(0, (redis) => redis.get('greeting'))).toBe('hello');
  });
});

test('after a long outage, a restarted master does not overwrite a running replica', async () => {
  const redisConfig = { appendonly: false, save: '3600 1' };
  await withRelease('redis-8.2', { redis: { redisConfig } }, async (release) => {
    const master = await release.settled();
    const [crashed, survivor] = [(master + 1) % 3, (master + 2) % 3];
    await release.ask(master, async (redis) => {
      await redis.save();
      await redis.set('greeting', 'hello');
      await redis.wait(2, 5000);
    });
    await Promise.all([release.crash(master), release.crash(crashed)]);
    // With every Sentinel restarted after ten times downAfter, none of them promotes the survivor.
    await sleep(46_000);
    release.pod(survivor).container('sentinel').signal('KILL');
    release.start();
    const isDecided = async () =>
      release.logs(20).includes(LOGGED.newerDataElsewhere) || (await release.masters()).length > 0;
    await until('the master waits or starts', 70, isDecided);
    expect(await release.masters()).toEqual([]);
    expect(await status(release, survivor, /Take the newest/)).toEqual([survivor]);
    expect((await release.script(survivor, 'choose-copy.sh')).code).toBe(0);
    expect(await release.settled()).toBe(survivor);
    expect(await release.ask(master, (redis) => redis.get('greeting'))).toBe('hello');
  });
});

test('a recreated release has its data, although its Services have new addresses', async () => {
  await withRelease('valkey-9.1', {}, async (old) => {
    await old.restart(0); // the first member is no longer the master
    const master = await old.settled();
    expect(master).not.toBe(0);
    await old.ask(master, (redis) => redis.set('greeting', 'hello'));
    await stopAll(old);
    await withRelease('valkey-9.1', { volumes: old.folder }, async (release) => {
      expect(release.network.address(0)).not.toBe(old.network.address(0));
      expect(await release.settled()).toBe(master);
      expect(await release.ask(0, (redis) => redis.get('greeting'))).toBe('hello');
    });
  });
});

test('a changed kind of data files never makes a release start empty or old', async () => {
  const redisConfig = { appendonly: false, save: '3600 1' };
  await withRelease('redis-8.2', {}, async (release) => {
    await release.restart(0); // the next master has a copy of this moment, as a dump
    await release.ask(await release.settled(), (redis) => redis.set('greeting', 'hello'));
    await stopAll(release);
    release.apply({ redisConfig });
    release.start();
    await sleep(6000);
    expect(await release.masters()).toEqual([]);
    await stopAll(release);
    release.apply({});
    release.start();
    expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe(
      'hello',
    );
  });
});

test.each([1, 3])(
  'snapshots beside the append-only file stay, and do not keep %i members from starting',
  async (members) => {
    const redis = { members, redisConfig: { save: '900 1' } };
    await withRelease('redis-8.2', { redis }, async (release) => {
      const master = await release.settled();
      const file = (name: string) => join(release.folder, `data-${master}`, name);
      await release.ask(master, (redis) => redis.set('greeting', 'hello'));
      await sleep(1100); // the snapshot is newer than the append-only file
      await release.ask(master, (redis) => redis.save());
      for (const name of ['temp-backup.rdb', 'temp-4711.rdb']) writeFileSync(file(name), '');
      await release.probe(master);
      await stopAll(release);
      release.start();
      expect(await release.settled()).toBe(master);
      expect(await release.ask(master, (redis) => redis.get('greeting'))).toBe('hello');
      expect(readdirSync(file('')).filter((name) => name.endsWith('.rdb'))).toEqual([
        'dump.rdb',
        'temp-backup.rdb',
      ]);
    });
  },
);
