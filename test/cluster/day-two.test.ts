import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inTerminal } from '../cli/terminal';
import { findMaster, readBack } from '../load';
import { asking } from '../load/topology';
import { fill, picture } from '../servers/copied-data';
import { run } from './command';
import { FAULTS } from './faults';
import { story } from './story';

// The life of one release, with one command for each task.

const { release, folder, edit, command, step, attempt } = story();

const sized = (memoryLimit: string, size: string) => ({
  resources: { redis: { memoryLimit } },
  storage: { persistentVolumeClaim: { size } },
});

step('`apply` installs a release, with its Secret', async () => {
  await command('apply', edit(sized('256Mi', '1Gi')), '--yes');
  await release.locate();
  await release.settled();
});

// Inspecting and switching over.

step('`switchover` leads to the named member, and returns when `status` is content', async () => {
  const report = await release.underLoad(
    'switchover',
    async () => {
      expect(await command('switchover', '--to', 'redis-2', '--yes')).toMatch(
        /^redis-2 is the master now. Writes stopped for \d+ ms/,
      );
      expect(JSON.parse(await command('status', '--output', 'json'))).toMatchObject({
        master: 'redis-2',
        sentinels: { agree: 3, canFailOver: 3 },
        problems: [],
        unseen: [],
      });
    },
    { writers: 2, pauseMilliseconds: 20 },
  );
  expect(report.lost).toBe(0);
  expect(report.longestStallMs).toBeLessThan(FAULTS.deleted.limit);
});

step('`cli` finds the master that has moved, and fails with an error reply', async () => {
  expect(await command('cli', '--', 'SET', 'greeting', 'private-value')).toBe('OK\n');
  expect(await attempt('cli', '--replica', '--', 'SET', 'greeting', 'other')).toMatchObject({
    stderr: expect.stringContaining('READONLY'),
    code: 1,
  });
  const keys = [
    [/6379> /, 'GET greeting\r'],
    [/"private-value".*6379> /s, 'exit\r'],
  ] as const;
  expect((await inTerminal(['cli', '-n', release.namespace], { keys })).code).toBe(0);
});

// Changing the release.

step('`apply` doubles the memory and the volumes, and loses no write', async () => {
  const report = await release.underLoad(
    'twice the memory and the volumes',
    () => command('apply', edit(sized('512Mi', '2Gi')), '--yes'),
    { writers: 2, pauseMilliseconds: 20 },
  );
  expect([report, ...report.replicas].map(({ lost }) => lost)).toEqual([0, 0, 0]);
  expect(report.longestStallMs).toBeLessThan(3000);
  expect(await release.field('pvc', '.items[*].status.capacity.storage')).toBe('2Gi 2Gi 2Gi');
  expect(await release.field('pods', '..containers[0].resources.limits.memory')).toBe(
    '512Mi 512Mi 512Mi',
  );
  expect((await release.kubectl('get configmaps -o name')).match(/redis-config/g)).toHaveLength(1);
});

step('`apply` turns on users, and loses no write', async () => {
  const load = await release.load({ writers: 2, pauseMilliseconds: 20 });
  await load.steady();
  await command('apply', edit({ auth: { acl: {} } }), '--yes');
  await load.stop();
  const { password } = release.connection;
  await release.locate('internal-password');
  const { connection } = release;
  const app = { ...connection, username: 'app', password };
  const master = await findMaster(connection);
  expect(await asking(master, app, (redis) => redis.set('written-by', 'app'))).toBe('OK');
  expect((await readBack(load.ledger, master, connection)).lost).toBe(0);
});

// Losing the data, and getting it back.

const onMaster = async <T>(question: Parameters<typeof asking<T>>[2]) =>
  asking(await findMaster(release.connection), release.connection, question);
const json = async (...words: string[]) => JSON.parse(await command(...words, '--output', 'json'));

let before: object;

step('`backup create` makes a backup, and `backup list` finds it', async () => {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const claim = { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'backups' } };
  await release.kubectl('create -f -', { ...claim, spec });
  const backup = { schedule: '0 2 29 2 *', to: { volume: 'backups' } };
  await command('apply', edit({ backup }), '--yes');
  await onMaster(async (redis) => {
    await redis.flushall();
    await fill(redis, true);
    await redis.wait(2, 5000);
  });
  before = await onMaster(picture);
  const stored = await json('backup', 'create', '--yes');
  expect(await json('backup', 'list')).toEqual([stored]);
});

step('`restore` undoes a FLUSHALL, and saves every write that it replaces', async () => {
  await onMaster((redis) => redis.flushall());
  const load = await release.load({ writers: 2, pauseMilliseconds: 20 });
  const { saved } = await json('restore', 'latest', '--yes');
  await load.steady();
  await load.stop();
  expect(await onMaster(picture)).toMatchObject(before);
  const missing = async () =>
    (await readBack(load.ledger, await findMaster(release.connection), release.connection)).lost;
  const replaced = await missing();
  await command('restore', saved, '--yes');
  expect(replaced + (await missing())).toBe(load.ledger.acknowledged);
  expect(await release.kubectl('get jobs,networkpolicies -o name')).not.toContain('helper');
});

step('`backup download` takes the data home', async () => {
  await onMaster(async (redis) => {
    await redis.set('taken', 'home');
    await redis.wait(2, 5000);
  });
  const { file } = await json('backup', 'download');
  expect(readFileSync(join(folder, file), 'latin1')).toContain('\x05taken\x04home');
});

// Leaving.

step('`report` has logs and objects, and neither a password nor data', async () => {
  const file = (await command('report')).trim();
  const text = await run('tar', ['-xzOf', join(folder, file)]);
  expect(text).toContain('Ready to accept connections');
  expect(text).toContain('kind: StatefulSet');
  const passwords = Object.values<string>(JSON.parse(await release.field('secret/redis', '.data')));
  for (const secret of [...passwords, ...passwords.map(atob), 'private-value'])
    expect(text.includes(secret)).toBe(false);
});

step('`uninstall` leaves the data and the Secret, and with --delete-data nothing', async () => {
  const left = async () =>
    (await release.kubectl('get all,configmaps,networkpolicies,pdb,pvc,secrets -o name'))
      .split('\n')
      .filter((name) => /\/(data-)?redis/.test(name));
  await command('uninstall', '--yes');
  const claims = [0, 1, 2].map((ordinal) => `persistentvolumeclaim/data-redis-${ordinal}`);
  expect(await left()).toEqual([...claims, 'secret/redis']);
  await command('uninstall', '--yes', '--delete-data');
  expect(await left()).toEqual([]);
});
