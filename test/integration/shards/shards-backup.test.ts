// The scripts of a RedisCluster's backup and restore. The e2e tests run the commands.

import { execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import {
  copyFileSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Redis as Client } from 'ioredis';
import { parseHeader } from '../../../cli/operations/backup/header';
import { parseFields } from '../../../cli/release';
import { Auth, BackupStore, ClientAuthentication, type RedisClusterProps, Tls } from '../../../lib';
import { askingCluster } from '../../support/load';
import { notRun } from '../../support/not-run';
import { Authority } from '../../support/servers/certificates';
import { fill, picture } from '../../support/servers/copied-data';
import { busybox, programFolder, requireEngine } from '../../support/servers/engines';
import { startJob } from '../../support/servers/job';
import { until } from '../../support/servers/poll';
import { LocalShards } from '../../support/servers/shards';
import { ShardsRestore, SLOTS } from '../../support/servers/shards-restore';
import { JOB, PASSWORD, type WorkloadsProps } from '../../support/servers/workloads';
import { enginesForTier } from '../../support/tier';

const folder = mkdtempSync(join(tmpdir(), 'shards-backup-'));
afterAll(() => rmSync(folder, { recursive: true }));

const LIBRARY = "#!lua name=shop\nredis.register_function('answer', function() return 42 end)";
const PATIENT = { commandTimeout: 30_000, connectTimeout: 10_000 };

let release: LocalShards;
let restore: ShardsRestore;
afterEach(async () => {
  await restore.stopHelper();
  await release.close();
});

function start(props: WorkloadsProps<RedisClusterProps>): Promise<number[]> {
  release = new LocalShards(props);
  restore = new ShardsRestore(release);
  release.start();
  return release.settled(240);
}

const addresses = (numbers: readonly number[]) =>
  numbers.map((number) => release.network.address(number)).join(' ');

/** The keys of these members together. A TTL may end a little later than in the backup. */
async function expectKeys(numbers: readonly number[], wanted: Record<string, unknown>) {
  const read = async (redis: Client) => {
    await redis.readonly();
    return picture(redis, [0]);
  };
  const pictures = await Promise.all(numbers.map((each) => release.ask(each, read, PATIENT)));
  const rounded = (keys: object) =>
    Object.entries(keys)
      .map(([key, [type, expiry, value]]) => {
        const delay = expiry - (wanted[key] as number[])?.[1];
        return JSON.stringify([key, type, delay >= 0 && delay < 10, value]);
      })
      .sort();
  const [found, expected] = [pictures.flatMap(rounded), rounded(wanted)].map((all) => new Set(all));
  const differing = [...found, ...expected].filter((key) => found.has(key) !== expected.has(key));
  expect(differing.map((line) => line.slice(0, 200)).slice(0, 5)).toEqual([]);
}

/** Has a plain Redis 8.2 save three files, of which a Valkey cluster can take only the last. */
async function writeFiles(): Promise<Record<string, unknown>> {
  const path = join(folder, 'socket');
  const program = join(requireEngine('redis-8.2').programs, 'redis-server');
  const server = spawn(program, ['--port', '0', '--unixsocket', path, '--save', ''], {
    cwd: folder,
  });
  const redis = new Client({ path, maxRetriesPerRequest: null }).on('error', () => {});
  const save = async (name: string) => {
    await redis.save();
    writeFileSync(join(folder, name), readFileSync(join(folder, 'dump.rdb')));
  };
  try {
    await fill(redis, false);
    await redis.function('LOAD', LIBRARY);
    // More than the members accept in one value, or send in one reply.
    await redis.rpush('huge', ...Array.from({ length: 15 }, () => randomBytes(1e6)));
    for (const key of ['{a}', 'b{a}{c}', '{}{a}', '{{a}}', '}{', 'é{ü}']) await redis.set(key, key);
    await save('databases.rdb');
    await redis.multi().select(3).flushdb().select(0).exec();
    await redis.call('HSETEX', 'fleeting', 'EX', 9999, 'FIELDS', 1, 'field', 'value');
    await save('field-times.rdb');
    await redis.del('fleeting');
    await save('good.rdb');
    await redis.del('huge');
    return await picture(redis);
  } finally {
    redis.disconnect();
    server.kill('SIGKILL');
  }
}

test('a Redis 8.2 file replaces the data of Valkey shards, whose users are blocked', async () => {
  const authority = new Authority(folder);
  const users = [{ name: 'shop', keys: ['shop\\?:*'], readableKeys: ['*'] }];
  const masters = await start({
    engine: requireEngine('valkey-9.1'),
    redis: {
      development: true,
      membersPerShard: 1,
      auth: Auth.acl({ users }),
      tls: Tls.fromSecret('tls', { clientAuthentication: ClientAuthentication.REQUIRED }),
      redisConfig: {
        'rename-command FLUSHALL': '',
        'proto-max-bulk-len': '12mb',
        'maxmemory-clients': '12mb',
        'client-output-buffer-limit normal': '12mb 0 0',
      },
    },
    secrets: {
      redis: { 'internal-password': PASSWORD, 'shop-password': 'shop', 'exporter-password': 'e' },
      tls: { ...authority.sign({ name: 'redis', serial: 1 }) },
    },
    client: { password: PASSWORD, tls: authority.client('redis') },
  });
  const wanted = await writeFiles();
  await askingCluster(release.connection, (cluster) => cluster.set('old', 1));
  const variables = {
    FILES: 'dump.rdb/0-16383',
    TARGETS: masters.map((master, shard) => `${addresses([master])}/${SLOTS[shard]}`).join(' '),
  };
  const withSize = (file: string) => ({
    ...variables,
    BYTES: `${statSync(join(folder, file)).size}`,
  });
  // A refusal leaves its private server running, so each file gets a pod, as in a real restore.
  const reasons = { 'databases.rdb': 'database 3', 'field-times.rdb': 'does not load' };
  for (const [file, reason] of Object.entries(reasons)) {
    const refusal = await (await restore.startHelper(folder))('check', withSize(file), file);
    expect(refusal).toEqual({ code: 1, output: expect.stringContaining(reason) });
  }
  const distribute = await restore.startHelper(folder);
  const checked = await distribute('check', withSize('good.rdb'), 'good.rdb');
  expect(checked).toEqual({ code: 0, output: expect.any(String) });
  const { keys, used_memory } = parseFields(checked.output);
  expect(Number(keys)).toBe(Object.keys(wanted).length + 1);
  expect(Number(used_memory)).toBeGreaterThan(15e6);

  const readOld = () => askingCluster(release.connection, (cluster) => cluster.get('old'));
  expect(await distribute('replace', variables)).toMatchObject({ code: 1 });
  expect(await readOld()).toBe('1');

  const readSettings = () =>
    release.ask(masters[0], async (redis) => [
      await redis.acl('LIST'),
      await redis.config('GET', '*max*'),
    ]);
  const settings = await readSettings();
  await restore.whileBlocked(masters, [], async () => {
    for (const login of [{}, { username: 'shop', password: 'shop' }]) {
      const read = release.ask(masters[0], (redis) => redis.get('b'), login);
      await expect(read).rejects.toThrow('NOPERM');
      const list = release.ask(masters[0], (redis) => redis.keys('*'), login);
      await expect(list).rejects.toThrow('NOPERM');
    }
    expect(await distribute('replace', variables)).toMatchObject({ code: 0 });
    // The manager leaves a cluster alone while a member is held back.
    expect((await release.self(masters[0])).flags).toContain('nofailover');
    expect(await release.probe(masters[0])).toBe(true);
  });
  await release.settled();
  expect(await readSettings()).toEqual(settings);
  await askingCluster(release.connection, async (cluster) => {
    expect(await cluster.llen('huge')).toBe(15);
    expect(await cluster.del('huge')).toBe(1);
  });
  await expectKeys(masters, wanted);
  for (const master of masters)
    expect(await release.ask(master, (redis) => redis.fcall('answer', 0))).toBe(42);
});

describe('the test load', () => {
  const redis = { development: true, membersPerShard: 1 };

  /** Packs the masters' snapshots, and returns a function that test-loads some of them. */
  async function backUp(masters: readonly number[]) {
    const files = masters.map((_, shard) => `shard${shard}.rdb`);
    for (const [shard, master] of masters.entries()) {
      await release.ask(master, (client) => client.save(), PATIENT);
      copyFileSync(join(release.dataDirectory(master), 'dump.rdb'), join(folder, files[shard]));
    }
    execFileSync('tar', ['-cf', 'backup.tar', ...files], { cwd: folder });
    return async (shards: number[], slots = SLOTS) => {
      const variables = {
        FILES: shards.map((shard) => `${files[shard]}/${SLOTS[shard]}`).join(' '),
        TARGETS: shards.map((shard) => `${addresses([masters[shard]])}/${slots[shard]}`).join(' '),
      };
      return (await restore.startHelper(folder))('check', variables, 'backup.tar');
    };
  }

  test('finds that a full cache fits in its own maxmemory, and not in much less', async () => {
    const masters = await start({ engine: requireEngine('valkey-9.1'), redis });
    const maxmemory = 12e6;
    const fillCache = async (client: Client) => {
      await client.config('SET', 'maxmemory', maxmemory, 'maxmemory-policy', 'allkeys-lru');
      const script = "for n = 1, 2000 do redis.call('SET', KEYS[1] .. n, 'v' .. n) end";
      // In the slots 3300 and 0.
      for (let page = 0; /evicted_keys:0/.test(await client.info('stats')); page++)
        await client.eval(script, 1, `${page % 2 ? '{b}' : '{06S}'}${page}:`);
    };
    await release.ask(masters[0], fillCache, PATIENT);
    const check = await backUp(masters);
    const shareOf = async (slots: string) =>
      Number(parseFields((await check([0], [slots])).output).used_memory) / maxmemory;
    const all = await shareOf(SLOTS[0]);
    expect(all).toBeLessThanOrEqual(1);
    expect(all).toBeGreaterThan(0.6);
    expect((await shareOf('0')) / all).toBeCloseTo(0.5, 1);
  });

  test('refuses libraries that end in "ERR Function answer already exists"', async () => {
    const masters = await start({ engine: requireEngine('valkey-9.1'), redis });
    const load = (shard: number, library: string) =>
      release.ask(masters[shard], (client) => client.function('LOAD', library), PATIENT);
    await load(0, LIBRARY);
    await load(2, LIBRARY.replace('shop', 'renamed'));
    const check = await backUp(masters);
    const output = expect.stringMatching(/answer already exists.*--shard/);
    expect(await check([0, 1, 2])).toEqual({ code: 1, output });
    expect(await check([2])).toMatchObject({ code: 0 });
  });
});

async function restoreLostShard(): Promise<void> {
  const backup = { schedule: '@daily', to: BackupStore.volume('backups'), retention: 1 };
  const masters = await start({
    engine: requireEngine('redis-8.8'),
    redis: { auth: Auth.none(), backup },
    programs: busybox(),
  });
  await askingCluster(release.connection, (cluster) =>
    Promise.all(
      Array.from({ length: 300 }, (_, key) =>
        cluster.call('hsetex', `${key}`, 'EX', 9999, 'FIELDS', 1, '7', key),
      ),
    ),
  );
  const pictures = await Promise.all(
    masters.map((master) => release.ask(master, (redis) => picture(redis, [0]), PATIENT)),
  );
  const store = mkdtempSync(join(folder, 'store-'));
  const backUp = () => startJob(release, 'backup', { claims: { backups: store }, seconds: 180 });
  const { message, log } = await backUp().ended;
  expect(message ?? log).toContain('"keys":300');
  const [file] = readdirSync(store);
  const path = join(store, file);
  expect(String(execFileSync('tar', ['-tf', path]))).toBe(
    'shards.txt\nshard0.rdb\nshard1.rdb\nshard2.rdb\n',
  );
  const { parts = [], engine } = await parseHeader(file, readFileSync(path));
  expect(engine?.family).toBe('redis');
  expect(parts.map(({ slots }) => slots)).toEqual(SLOTS);

  const lost = release.shard(1);
  await Promise.all(lost.map((number) => release.crash(number)));
  for (const number of lost) await release.loseVolume(number);
  release.start(...lost);
  await release.reported('lost-shard', 180);
  // A backup without that shard must not replace the last complete one.
  expect(await backUp().ended).toMatchObject({ code: 1 });
  expect(readdirSync(store)).toEqual([file]);

  const [master] = (await release.masters()).filter((number) => lost.includes(number));
  let distribute = await restore.startHelper(store);
  const variables = {
    FILES: `shard1.rdb/${SLOTS[1]}`,
    TARGETS: `${addresses([master])}/${SLOTS[1]}`,
    CLAIM: 'yes',
    MEMBERS: addresses(release.numbers),
    REPLICAS: addresses(lost.filter((number) => number !== master)),
  };
  const archive = readFileSync(path);
  writeFileSync(join(store, 'cut.tar'), archive.subarray(0, archive.indexOf('shard1.rdb\0') + 600));
  expect(await distribute('check', variables, 'cut.tar')).toMatchObject({ code: 1 });
  expect(await distribute('check', variables, file)).toMatchObject({ code: 0 });
  const replicas = lost.filter((number) => number !== master);
  // A restore that ends after it has claimed or erased the shard leaves a mark, which stops backups.
  await restore.whileBlocked([master], replicas, async () => {
    // No server has the helper's own address, so this keeps waiting for all members to agree.
    const MEMBERS = addresses([...release.numbers, JOB]);
    const interrupted = distribute('replace', { ...variables, MEMBERS });
    await until('the claim', 60, async () => (await release.slots(master)) > 0);
    await restore.stopHelper();
    await interrupted;
    const libraries = await release.ask(master, (redis) => redis.function('LIST'), PATIENT);
    expect(String(libraries)).toContain('unfinished_restore');
    distribute = await restore.startHelper(store);
    const failing = { ...variables, FILES: `../run/input/cut.tar/${SLOTS[1]}` };
    expect(await distribute('replace', failing)).toMatchObject({ code: 1 });
  });
  await release.settled();
  expect(await backUp().ended).toMatchObject({ code: 1, log: expect.stringContaining('restore') });
  distribute = await restore.startHelper(store);
  expect(await distribute('check', variables, file)).toMatchObject({ code: 0 });
  await restore.whileBlocked([master], replicas, async () => {
    expect(await distribute('replace', { ...variables, CLAIM: 'no' })).toMatchObject({ code: 0 });
  });
  await expectKeys(await release.settled(), Object.assign({}, ...pictures));
  for (const number of lost) await expectKeys([number], pictures[1]);

  // Nor must one during which a slot has moved.
  await release.manager.stop();
  const job = backUp();
  await until('the first file', 60, () => job.log().includes('shard0.rdb'), job.log, 20);
  await release.ask(master, (redis) => redis.call('CLUSTER', 'MIGRATION', 'IMPORT', 5460, 5460));
  expect(await job.ended).toMatchObject({ code: 1, log: expect.stringContaining('have moved') });
  expect(readdirSync(store)).toEqual([file, 'cut.tar'].sort());
}

/** Without a password, because a bus with its own key rules out such moves. */
async function repairHalfMovedSlot(engine: string): Promise<void> {
  const backup = { schedule: '@daily', to: BackupStore.volume('backups') };
  const redis = { development: true, membersPerShard: 1, backup, auth: Auth.none() };
  const [source, target] = await start({ engine: requireEngine(engine), redis });
  const send = (member: number, command: string, ...args: (string | number)[]) =>
    release.ask(member, (client) => client.call(command, ...args), PATIENT);
  // Both keys are in slot 0.
  await send(source, 'MSET', '{06S}a', 1, '{06S}b', 2);
  await send(target, 'CLUSTER', 'SETSLOT', 0, 'IMPORTING', (await release.self(source)).id);
  await send(source, 'CLUSTER', 'SETSLOT', 0, 'MIGRATING', (await release.self(target)).id);
  await send(source, 'MIGRATE', addresses([target]), 6379, '{06S}a', 0, 20_000);
  const store = mkdtempSync(join(folder, 'store-'));
  const backUp = () => startJob(release, 'backup', { claims: { backups: store }, seconds: 180 });
  expect(await backUp().ended).toMatchObject({
    code: 1,
    log: expect.stringContaining('half moved'),
  });
  expect(readdirSync(store)).toEqual([]);

  // The cure that `status` prints.
  await release.scriptMustSucceed(
    source,
    'cli.sh',
    '--cluster',
    'fix',
    `${addresses([source])}:6379`,
  );
  await until(
    'the manager has evened out the slots',
    120,
    async () => (await release.slots(source)) === 5461,
  );
  await release.settled();
  expect(
    await askingCluster(release.connection, (cluster) => cluster.mget('{06S}a', '{06S}b')),
  ).toEqual(['1', '2']);
  expect((await backUp().ended).message).toContain('"keys":2');
}

if (programFolder('rclone') === undefined)
  notRun('backups of shards: install rclone 1.65 or newer');
else {
  test('a lost shard comes back from a backup, and no backup lacks it', restoreLostShard);
  test.each(enginesForTier('valkey-9.1', 'redis-8.8'))(
    '%s: no backup succeeds with a half-moved slot',
    repairHalfMovedSlot,
  );
}
