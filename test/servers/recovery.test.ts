import { execSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'node:tls';
import { Tls } from '../../lib';
import { describeReport } from '../load';
import { Authority } from './certificates';
import { until } from './poll';
import { type LocalRelease, PASSWORD } from './release';
import { withRelease } from './with-release';

// What a person does at night, or before it.

const stopAll = (release: LocalRelease) => Promise.all(release.pods.map((_, ordinal) => release.stop(ordinal)));

test.each([
  ['is gone', (release: LocalRelease, master: number) => release.loseVolume(master)],
  [
    'is older than a copy that it did not get whole',
    async (release: LocalRelease, master: number) => writeFileSync(join(release.folder, `data-${master}`, 'dump.rdb'), ''),
  ],
])(
  'when the data of the last master %s, the release waits until a person chooses a copy',
  async (_, lose) => {
    await withRelease('redis-8.6', {}, async (release) => {
      const master = await release.settled();
      await release.ask(master, (redis) => redis.set('greeting', 'hello'));
      await stopAll(release);
      await lose(release, master);
      release.start();
      const copy = (master + 1) % 3;
      await until('the copy has loaded its data', 30, () =>
        release.ask(copy, (redis) => redis.get('greeting')).then((value) => value === 'hello'),
      );
      expect(await release.masters()).toEqual([]);
      // As the README of the ConfigMap says.
      const { output } = await release
        .pod(copy)
        .container('redis')
        .exec(['sh', '/etc/redis/cli.sh', 'CONFIG', 'SET', 'replica-priority', '100']);
      expect(output).toContain('OK');
      expect(await release.settled()).toBe(copy);
      expect(await release.ask(master, (redis) => redis.get('greeting'))).toBe('hello');
    });
  },
  120_000,
);

test('a release that is deleted and applied again has its data, although its Services have new addresses', async () => {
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
}, 120_000);

test('a release starts with the volumes of version 0.1, whose Sentinel has not noted the members', async () => {
  await withRelease('redis-8.6', {}, async (old) => {
    await old.restart(0);
    await old.ask(await old.settled(), (redis) => redis.set('greeting', 'hello'));
    await stopAll(old);
    execSync("sed -i '/^# members/d' data-*/sentinel/sentinel.conf", { cwd: old.folder });
    await withRelease('redis-8.6', { volumes: old.folder }, async (release) => {
      expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe('hello');
    });
  });
}, 120_000);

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

test('a password changes while clients write, by restarts alone', async () => {
  await withRelease('redis-8.6', {}, async (release) => {
    const secret = release.secrets.redis;
    const restartAll = async () => {
      for (const ordinal of [2, 1, 0]) {
        await release.restart(ordinal);
        await release.settled();
      }
    };
    const load = await release.load();
    secret['redis-password-other'] = 'the new one';
    await restartAll();
    Object.assign(secret, { 'redis-password': 'the new one', 'redis-password-other': PASSWORD });
    await restartAll();
    release.client.password = 'the new one';
    await load.steady();
    const report = await load.finish();
    expect(report.lost).toBe(0);
    expect(report.longestStallMs).toBeLessThan(2000); // of two rolling updates
    delete secret['redis-password-other'];
    await release.restart(0);
    await release.settled();
    await expect(release.ask(0, (redis) => redis.ping(), { password: PASSWORD })).rejects.toThrow();
  });
}, 180_000);

test('a renewed certificate is used without a restart of redis', async () => {
  const authority = new Authority(mkdtempSync(join(tmpdir(), 'authority-')));
  const certificate = (serial: number) => ({ ...authority.sign({ name: 'redis.shop.svc', serial }) });
  const props = {
    redis: { tls: Tls.fromSecret('redis-tls') },
    secrets: { redis: { 'redis-password': PASSWORD }, 'redis-tls': certificate(1) },
    client: { password: PASSWORD, tls: authority.client('redis.shop.svc') },
  };
  const serial = (release: LocalRelease, port: number) =>
    new Promise<string>((resolve, reject) => {
      const socket = connect({ host: release.network.address(1), port, ...props.client.tls }, () => {
        resolve(socket.getPeerCertificate().serialNumber);
        socket.destroy();
      });
      socket.on('error', reject);
    });
  await withRelease('valkey-9.1', props, async (release) => {
    const load = await release.load();
    expect(await serial(release, 6379)).toBe('01');
    release.changeSecret('redis-tls', certificate(2));
    await release.probe(1);
    await until(
      'both servers have the new certificate',
      30,
      async () => (await serial(release, 6379)) === '02' && (await serial(release, 26379)) === '02',
    );
    // One that does not fit its key stops nothing.
    release.changeSecret('redis-tls', { ...certificate(3), 'tls.key': certificate(4)['tls.key'] });
    await release.probe(1);
    expect(await serial(release, 26379)).toBe('02');
    const report = await load.finish();
    expect(report.lost).toBe(0);
    expect(report.longestStallMs).toBeLessThan(1000);
  });
}, 120_000);

test('an authority changes its key while clients write, in the three steps of the docs', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'authority-'));
  const [old, next] = ['old', 'next'].map((name) => ({ ...new Authority(folder, name).sign({ name: 'redis.shop.svc', serial: 1 }) }));
  const both = old['ca.crt'] + next['ca.crt'];
  const tls = { ca: both, servername: 'redis.shop.svc' };
  const secrets = { redis: { 'redis-password': PASSWORD }, 'redis-tls': old };
  await withRelease(
    'valkey-9.1',
    { redis: { tls: Tls.fromSecret('redis-tls') }, secrets, client: { password: PASSWORD, tls } },
    async (release) => {
      const load = await release.load();
      for (const files of [{ ...old, 'ca.crt': both }, { ...next, 'ca.crt': both }, next]) {
        release.changeSecret('redis-tls', files);
        for (const ordinal of [2, 1, 0]) {
          await release.restart(ordinal);
          await release.settled();
        }
      }
      const report = await load.finish();
      process.stderr.write(`figure: ${describeReport('another authority', report)}\n`);
      expect(report.lost).toBe(0);
      expect(await release.ask(0, (redis) => redis.ping(), { tls: { ...tls, ca: next['ca.crt'] } })).toBe('PONG');
    },
  );
}, 240_000);

test('a changed kind of data files never makes a release start empty or old', async () => {
  const redisConfig = { appendonly: false, save: '3600 1' };
  await withRelease('redis-8.6', {}, async (release) => {
    await release.restart(0); // the next master has a copy of this moment, as a dump
    await release.ask(await release.settled(), (redis) => redis.set('greeting', 'hello'));
    await stopAll(release);
    release.apply({ redisConfig });
    release.start();
    await sleep(10_000);
    expect(await release.masters()).toEqual([]);
    await stopAll(release);
    release.apply({});
    release.start();
    expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe('hello');
  });
}, 120_000);

test('a copy that BGSAVE made does not keep the release from starting', async () => {
  await withRelease('redis-8.6', {}, async (release) => {
    const master = await release.settled();
    await release.ask(master, (redis) => redis.set('greeting', 'hello'));
    await sleep(1500); // the file of the copy is newer than the append-only one
    await release.ask(master, (redis) => redis.bgsave());
    await until('the copy', 10, async () => (await release.ask(master, (redis) => redis.info())).includes('rdb_bgsave_in_progress:0'));
    await release.probe(master);
    await stopAll(release);
    release.start();
    expect(await release.ask(await release.settled(), (redis) => redis.get('greeting'))).toBe('hello');
  });
}, 120_000);

test('a master that stops while no replica has all data loses nothing', async () => {
  // Each copy of the data takes some seconds.
  await withRelease('redis-8.6', { redis: { redisConfig: { 'rdb-key-save-delay': 100 } } }, async (release) => {
    const master = await release.settled();
    const script = (text: string) => ['sh', '/etc/redis/cli.sh', 'EVAL', text, '0'];
    await release.pod(master).container('redis').exec(script("for i = 1, 80000 do redis.call('SET', 'key' .. i, i) end"));
    await release.settled();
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

test('a master that comes back from a cut does not win with its old data', async () => {
  // It copies the data of the new master for some seconds.
  const redisConfig = { 'rdb-key-save-delay': 100 };
  await withRelease('redis-8.6', { redis: { redisConfig } }, async (release) => {
    const old = await release.settled();
    const script = (text: string) => ['sh', '/etc/redis/cli.sh', 'EVAL', text, '0'];
    await release.pod(old).container('redis').exec(script("for i = 1, 40000 do redis.call('SET', 'key' .. i, i) end"));
    await release.settled();
    for (const other of [0, 1, 2, 253]) if (other !== old) release.network.cut(old, [other]);
    // Its offset is the highest from now on.
    await release.pod(old).container('redis').exec(script("for i = 1, 200 do redis.call('SET', 'cut off', string.rep('x', 100000)) end"));
    const others = [0, 1, 2].filter((ordinal) => ordinal !== old);
    const master = await until('another master', 20, async () => (await release.masters()).find((ordinal) => others.includes(ordinal)));
    const load = await release.load();
    await load.steady();
    release.network.heal();
    await until('the old master copies the new one', 30, async () =>
      (await release.ask(old, (redis) => redis.info('replication'))).includes('master_sync_in_progress:1'),
    );
    release.pod(master).container('redis').signal('KILL');
    await load.steady({ deadlineMilliseconds: 90_000 });
    await release.settled(90);
    const report = await load.finish();
    expect(Math.max(...report.lostPerWriter)).toBeLessThanOrEqual(1);
  });
}, 180_000);
