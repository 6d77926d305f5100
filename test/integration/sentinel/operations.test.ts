import { existsSync, mkdtempSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { helperJob } from '../../../cli/operations/backup/helper-objects';
import { shellCommand } from '../../../cli/release';
import { dumpCommand, loadCommand, replaceCommand } from '../../../cli/topology/sentinel/backup';
import { RESET_PRIORITY } from '../../../cli/topology/sentinel/switchover';
import { Auth, MaxmemoryPolicy, RedisStorage } from '../../../lib';
import { followMaster } from '../../support/load/connection';
import { Workers } from '../../support/load/workers';
import { fill, picture } from '../../support/servers/copied-data';
import type { Pod } from '../../support/servers/kubelet';
import { until } from '../../support/servers/poll';
import { JOB, type LocalRelease } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';

// What `restore` and `backup download` run in the pods. The e2e tests run the commands.

let helperPod: Pod | undefined;
let workers: Workers | undefined;
afterEach(() => workers?.stop());

/** The helper must end before the release, which deletes its folder. */
const withHelper: typeof withRelease = (engine, props, body) =>
  withRelease(engine, props, (release) => body(release).finally(() => helperPod?.crash()));

/** Starts the helper pod of a restore, with a snapshot of a member in it. */
async function helperWith(release: LocalRelease, ordinal: number) {
  const member = release.pod(ordinal);
  const dump = await member
    .container('redis')
    .exec(['sh', '-c', '"$@" > /data/taken.rdb', 'sh', ...dumpCommand()]);
  expect(dump).toMatchObject({ code: 0 });
  const file = join(member.volume('data'), 'taken.rdb');

  const { template } = release.manifest('StatefulSet', 'redis').spec;
  const plan = {
    template,
    container: 'redis',
    scratch: 'data',
    server: { connectsToMembers: false },
  };
  const { spec } = JSON.parse(JSON.stringify(helperJob(release, 'redis-helper', plan))).spec
    .template;
  spec.containers[0].volumeMounts.push({ name: 'member', mountPath: '/run/member' });
  const volumes = { member: member.volume('data'), data: mkdtempSync(join(release.folder, 'h-')) };
  spec.volumes = spec.volumes.filter(({ name }: { name: string }) => name !== 'data');
  helperPod = release.run('redis-helper-x7k2p', JOB, spec, volumes);
  const container = helperPod.container('helper');
  container.shouldRestart = false;
  await until('the helper', 60, async () => (await container.exec(['true'])).code === 0);
  const load = (bytes = statSync(file).size) =>
    container.exec(['sh', '-c', '"$@" < /run/member/taken.rdb', 'sh', ...loadCommand(bytes)]);
  return { file, container, load };
}

/** Runs replace.sh with what a shell command prints as its input. */
const replace = (release: LocalRelease, master: number, orders: string, timeout = 20) =>
  release
    .pod(master)
    .container('redis')
    .exec([
      ...['sh', '-c', `{ ${orders}; } | "$@"`, 'sh'],
      ...replaceCommand(release.network.address(JOB)).map((word) =>
        word.replace('TIMEOUT_SECONDS=20', `TIMEOUT_SECONDS=${timeout}`),
      ),
    ]);

const delay = (seconds: number) => ['CONFIG', 'SET', 'repl-diskless-sync-delay', `${seconds}`];

const write = (release: LocalRelease, master: number, key: string) =>
  release.ask(master, (redis) => redis.set(key, 1)).catch((error) => error.message);

it('a restore that outlasts down-after keeps the master, and reaches every member', () =>
  withHelper('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const replica = (master + 1) % 3;
    await release.ask(master, (redis) => fill(redis, false));
    await release.ask(master, (redis) => redis.wait(2, 5000));
    const before = await release.ask(master, picture);
    const helper = await helperWith(release, replica);
    expect(await helper.load()).toMatchObject({ code: 0 });
    await release.ask(master, (redis) => redis.flushall());
    await write(release, master, 'later');

    // The command line ends before it has saved the data.
    const interrupted = replace(release, master, 'until [ -e /data/end ]; do sleep 0.1; done');
    await until('writes to stop', 60, async () =>
      /NOREPLICAS/.test(await write(release, master, 'later')),
    );
    await release.pod(master).container('redis').exec(['touch', '/data/end']);
    expect(await interrupted).toMatchObject({ code: 1 });
    expect(await write(release, master, 'later')).toBe('OK');
    expect(await release.ask(master, (redis) => redis.dbsize())).toBe(1);

    // The transfer begins only when Sentinel has long been looking for another master.
    await helper.container.exec(['sh', '/etc/redis/cli.sh', ...delay(10)]);
    workers = new Workers((options) => followMaster(release.connection, options), 'jobs');
    await until('the blocked clients', 60, async () =>
      (await release.ask(master, (redis) => redis.info('clients'))).includes('blocked_clients:3'),
    );
    expect(await replace(release, master, 'printf ..r')).toMatchObject({ code: 0 });
    expect(release.logs()).toContain('-failover-abort-no-good-slave');
    expect(await release.settled()).toBe(master);
    for (const ordinal of [0, 1, 2]) expect(await release.ask(ordinal, picture)).toEqual(before);
    expect(await write(release, master, 'afterwards')).toBe('OK');
    await workers.expectServed(['READONLY']);
  }));

it('a single member keeps its data until a whole, valid file is served', () => {
  const redis = { members: 1, auth: Auth.none(), storage: RedisStorage.emptyDir() };
  return withHelper('valkey-9.1', { redis }, async (release) => {
    await release.ask(0, (client) => fill(client, true));
    const before = await release.ask(0, picture);
    const helper = await helperWith(release, 0);
    expect(existsSync(join(release.pod(0).volume('data'), 'dump.rdb'))).toBe(false);
    await release.ask(0, (client) => client.flushall());

    const { size } = statSync(helper.file);
    expect(await helper.load(size + 1)).toMatchObject({ code: 1 });
    const copy = ['cp', '/run/member/taken.rdb', '/run/member/whole.rdb'];
    await helper.container.exec(copy);
    truncateSync(helper.file, Math.floor(size / 2));
    expect(await helper.load()).toMatchObject({ code: 1 });
    await helper.container.exec([copy[0], copy[2], copy[1]]);
    const loaded = await helper.load();
    expect(loaded).toMatchObject({ code: 0 });

    expect(await replace(release, 0, 'printf r')).toMatchObject({ code: 0 });
    // The helper reports about as much memory as the member then counts toward maxmemory.
    const info = await release.ask(0, (client) => client.info('memory'));
    const bytes = (name: string) => Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(info)?.[1]);
    const counted = bytes('used_memory') - bytes('mem_not_counted_for_evict');
    expect(Number(/(\d+)\s*$/.exec(loaded.output)?.[1]) / counted).toBeGreaterThan(0.8);
    expect(await release.ask(0, picture)).toEqual(before);
    release.pod(0).container('redis').signal('KILL');
    await until('the restart', 60, async () => release.pod(0).container('redis').restarts > 0);
    await release.settled();
    expect(await release.ask(0, picture)).toEqual(before);

    // The helper is deleted before it has sent anything, as on Ctrl-C.
    await write(release, 0, 'later');
    await helper.container.exec(['sh', '/etc/redis/cli.sh', ...delay(60)]);
    const abandoned = replace(release, 0, 'printf r', 5);
    await until('the sync', 60, async () => /READONLY/.test(await write(release, 0, 'later')));
    await helperPod?.crash();
    expect(await abandoned).toMatchObject({ code: 1 });
    expect(await release.ask(0, (client) => client.incr('later'))).toBe(2);
  });
});

it('a single server accepts no write until the restored data is on its disk', () =>
  withHelper('redis-8.2', { redis: { members: 1 } }, async (release) => {
    await write(release, 0, 'restored');
    expect(await (await helperWith(release, 0)).load()).toMatchObject({ code: 0 });
    await release.ask(0, (client) => client.rename('restored', 'old'));
    await release.ask(0, (client) => client.config('SET', 'rdb-key-save-delay', 600_000_000));

    const replaced = replace(release, 0, 'printf r');
    await until('a master with the new data', 60, () =>
      release.ask(0, async (client) => {
        const hasNewData = (await client.exists('restored')) === 1;
        return hasNewData && (await client.role())[0] === 'master';
      }),
    );
    await sleep(2000); // writes would have resumed by now
    expect(await write(release, 0, 'later')).toMatch(/NOREPLICAS/);

    release.pod(0).container('redis').signal('KILL');
    expect(await replaced).not.toMatchObject({ code: 0 });
    await until('the restart', 60, () => release.pod(0).container('redis').restarts > 0);
    await release.settled();
    expect(await release.ask(0, (client) => client.keys('*'))).toEqual(['old']);

    expect(await replace(release, 0, 'printf r')).toMatchObject({ code: 0 });
    expect(await write(release, 0, 'later')).toBe('OK');
    await release.restart(0);
    await release.settled();
    expect(await release.ask(0, (client) => client.mget('old', 'restored', 'later'))).toEqual([
      null,
      '1',
      '1',
    ]);
  }));

it('a full cache evicts none of the restored keys while it frees the old ones', () => {
  const redis = {
    members: 1,
    maxmemory: '100Mi',
    maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU,
    redisConfig: { appendonly: false },
  };
  return withHelper('redis-8.2', { redis }, async (release) => {
    const repeat = (count: number, call: string) =>
      release.ask(0, (client) => client.eval(`for i = 1, ${count} do redis.call(${call}) end`, 0));
    // Few large keys load faster than many small ones are freed.
    await repeat(140, "'SETRANGE', i, 600000, 'x'");
    expect(await (await helperWith(release, 0)).load()).toMatchObject({ code: 0 });
    await release.ask(0, (client) => client.flushall('SYNC'));
    for (let part = 0; part < 30; part++) await repeat(50_000, `'SET', '${part}:' .. i, 1`);

    expect(await replace(release, 0, 'printf r')).toMatchObject({ code: 0 });
    expect(await release.ask(0, (client) => client.dbsize())).toBe(140);
    expect(await release.ask(0, (client) => client.info('memory'))).toContain(
      'maxmemory:104857600',
    );
  });
});

it('a failed switchover resets its priority, but does not release a held-back replica', () =>
  withRelease('redis-8.2', {}, async (release) => {
    const replica = ((await release.settled()) + 1) % 3;
    const reset = async (priority: string) => {
      await release.ask(replica, (redis) => redis.config('SET', 'replica-priority', priority));
      const command = shellCommand(RESET_PRIORITY, 'sh', '10', '100');
      await release.pod(replica).container('redis').exec(command);
      return release.ask(replica, (redis) => redis.config('GET', 'replica-priority'));
    };
    expect(await reset('10')).toEqual(['replica-priority', '100']);
    expect(await reset('0')).toEqual(['replica-priority', '0']);
  }));

// A full master of Redis 7.0 refuses every command in a transaction.
it('a restore replaces the data of a full Redis 7.0', () =>
  withHelper('redis-7.0', { redis: { members: 1 } }, async (release) => {
    await write(release, 0, 'restored');
    expect(await (await helperWith(release, 0)).load()).toMatchObject({ code: 0 });
    await release.ask(0, async (client) => {
      await client.rename('restored', 'old');
      await client.config('SET', 'maxmemory', '100kb');
    });
    expect(await write(release, 0, 'later')).toMatch(/OOM/);

    expect(await replace(release, 0, 'printf r')).toMatchObject({ code: 0 });
    expect(await release.ask(0, (client) => client.keys('*'))).toEqual(['restored']);
  }));
