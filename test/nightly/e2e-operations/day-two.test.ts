import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { CTRL_C, DOWN, ENTER, inTerminal } from '../../support/cli/terminal';
import { cliSession, GENTLE } from '../../support/e2e/cli-session';
import { run } from '../../support/e2e/command';
import { HANDOVER } from '../../support/e2e/faults';
import { s3Store } from '../../support/e2e/s3';
import { MEMBERS } from '../../support/e2e/sentinel-release';
import { everyVerb, serviceAccount } from '../../support/e2e/verbs';
import { findMaster, readBack } from '../../support/load';
import { asking, inSync } from '../../support/load/topology';
import { fill, picture } from '../../support/servers/copied-data';
import { until } from '../../support/servers/poll';

// The life of one release, with one command for each task.

const session = cliSession();
const { release, folder, edit, command, step, attempt } = session;

const sized = (memoryLimit: string, size: string) => ({
  resources: { redis: { memoryLimit } },
  storage: { persistentVolumeClaim: { size } },
});

step('every command says that there is no release', () => everyVerb(session, 'no release'));

step('`apply` installs a release, with its Secret', async () => {
  const backup = { schedule: '0 2 29 2 *', to: await s3Store(release) };
  await command('apply', edit({ ...sized('256Mi', '1Gi'), backup }), '--yes');
  await release.locate();
  await release.settled();
  expect(await command('status')).toMatch(/^backup .* 0 keys/m);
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
        readErrors: [],
      });
    },
    GENTLE,
  );
  expect(report).toMatchObject(HANDOVER);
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

step('every command names the permission that it lacks', async () => {
  const [nobody, viewer] = await Promise.all([
    serviceAccount(session, 'nobody'),
    serviceAccount(session, 'viewer', 'view'),
  ]);
  const report = await release.underLoad(
    'commands without permissions',
    async () => {
      await everyVerb(session, 'no permissions', nobody);
      await everyVerb(session, 'read-only', viewer);
    },
    GENTLE,
  );
  expect(report.lost).toBe(0);
});

// Changing the release.

step('`apply` removes a field that a server-side apply has set', async () => {
  const exposed = session.variant('exposed.yaml', { services: { client: { type: 'NodePort' } } });
  const objects = parseAllDocuments(await command('synth', exposed)).map((each) => each.toJS());
  const service = objects.find((each) => each.kind === 'Service' && each.spec.type === 'NodePort');
  await release.kubectl(
    'apply --server-side --force-conflicts --field-manager=other -f -',
    service,
  );
  await command('apply', edit({}), '--yes');
  expect(await release.field('service/redis', '.spec.type')).toBe('ClusterIP');
  expect(await command('apply', edit({}), '--yes')).toContain('up to date');
});

step('`apply` doubles the memory and the volumes, and loses no write', async () => {
  const countPods = async () => {
    const events =
      'get events --field-selector=reason=Scheduled -o custom-columns=:.involvedObject.name';
    return (await release.kubectl(events)).match(/^redis-\d$/gm)?.length ?? 0;
  };
  const earlier = await countPods();
  const report = await release.underLoad(
    'twice the memory and the volumes',
    () => command('apply', edit(sized('512Mi', '2Gi')), '--yes'),
    GENTLE,
  );
  // One for each member. On a slow machine, the old master is back before its PVC is deleted.
  expect((await countPods()) - earlier).toBeLessThanOrEqual(4);
  expect(report).toMatchObject(HANDOVER);
  expect(await release.field('pvc', '.items[*].status.capacity.storage')).toBe('2Gi 2Gi 2Gi');
  for (const member of MEMBERS)
    expect(
      await release.field(`pod/${member}`, '.spec.containers[0].resources.limits.memory'),
    ).toBe('512Mi');
  expect((await release.kubectl('get configmaps -o name')).match(/redis-config/g)).toHaveLength(1);
});

step('the previous file repairs an upgrade that is stuck, and loses no write', async () => {
  const report = await release.underLoad(
    'a bad upgrade, and its rollback',
    async () => {
      const bad = session.variant('bad.yaml', { engine: { valkey: '9.1.999' } });
      expect(await attempt('apply', bad, '--yes')).toMatchObject({ code: 1 });
      expect((await attempt('status')).stdout).toContain('apply PREVIOUS_FILE');
      expect(await command('apply', edit({}), '--yes')).toMatch(/repaired: redis-2.*9\.1\.999/s);
    },
    GENTLE,
  );
  expect(report.lost).toBe(0);
});

async function rotateUnderLoad(...flags: string[]) {
  const rotate = () => command('rotate-password', '--yes', ...flags);
  const report = await release.underLoad(`rotate-password ${flags}`, rotate, GENTLE);
  expect(report).toMatchObject(HANDOVER);
}

step('`rotate-password` does not lock out a client that has the old password', async () => {
  await rotateUnderLoad();
  expect(await command('status')).toContain('--finish');
});

step('`rotate-password --finish` locks out only the old password', async () => {
  const old = release.connection;
  await release.locate();
  await rotateUnderLoad('--finish');
  const master = await findMaster(release.connection);
  await expect(asking(master, old, (redis) => redis.ping())).rejects.toThrow();
});

step('`apply` turns on users, and loses no write', async () => {
  const load = await release.load(GENTLE);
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

step('`backup create` stores a backup in S3, where `list` and `download` find it', async () => {
  await onMaster(async (redis) => {
    await redis.flushall();
    await fill(redis, true);
    await redis.wait(2, 5000);
  });
  before = await onMaster(picture);
  const stored = await json('backup', 'create', '--yes');
  const [listed, { file }] = await Promise.all([
    json('backup', 'list'),
    json('backup', 'download', 'latest'),
  ]);
  expect(listed[0]).toEqual(stored);
  const inBucket = await release.kubectl(`exec s3 -- md5sum /data/backups/redis/${stored.file}`);
  expect(inBucket).toContain(
    createHash('md5')
      .update(readFileSync(join(folder, file)))
      .digest('hex'),
  );
});

step('`restore` undoes a FLUSHALL, and saves every write that it replaces', async () => {
  await onMaster((redis) => redis.flushall());
  await command('backup', 'create', '--yes');
  const advice = await attempt('status');
  const [, backup] = /the\s+backup\s+(\S+)\s+has/.exec(advice.stdout) ?? [];
  const load = await release.load(GENTLE);
  const { saved } = await json('restore', backup, '--yes');
  await command('status');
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

step('Ctrl-C while `restore` replaces the data leaves a master, and the backups on', async () => {
  const load = await release.load(GENTLE);
  await load.steady();
  const { file } = await json('backup', 'download');
  await command('cli', '--', 'SET', 'newer', 'than the file');
  const saveTo = `--save-to=${join(folder, 'interrupted.rdb')}`;
  const args = ['restore', join(folder, file), saveTo, '--yes', '-n', release.namespace];
  const keys = [[/Replacing the data/, CTRL_C] as const];
  expect(await inTerminal(args, { keys, seconds: 120 })).toMatchObject({ code: 130 });
  await load.steady().finally(() => load.stop());
  await until('status is healthy', 60, async () => (await attempt('status')).code === 0);
  // Had its source ended with the command, the master would have given up and kept its data.
  expect(await onMaster((redis) => redis.get('newer'))).toBeNull();
  await release.kubectl('delete jobs -l app.kubernetes.io/component=helper');
});

step('`backup download` takes the data home', async () => {
  await onMaster(async (redis) => {
    await redis.set('taken', 'home');
    await redis.wait(2, 5000);
  });
  const { file } = await json('backup', 'download');
  expect(readFileSync(join(folder, file), 'latin1')).toContain('\x05taken\x04home');
});

step('`promote` keeps the copy that the user picks when the master is lost for good', async () => {
  const lost = await release.settled();
  const load = await release.load(GENTLE);
  await load.steady();
  await load.stop();
  await inSync(release.connection, 2);
  await release.loseVolumeOf(lost);

  // Without --to, it only compares the copies.
  const [first, second] = MEMBERS.filter((member) => member !== lost);
  let said = '';
  const compares = async () => {
    said = (await attempt('promote', '--yes')).stderr;
    return said.includes(`choose ${first} or ${second} with --to`);
  };
  await until('two copies to choose from', 90, compares, () => said, 1000);
  const advises = async () => (await attempt('status')).stdout.includes('the promote command');
  await until('status advises a promotion', 30, advises);
  const keys = [
    [/want to keep/, DOWN + ENTER],
    [/confirm\./, `redis${ENTER}`],
  ] as const;
  const { screen, code } = await inTerminal(['promote', '-n', release.namespace], { keys });
  expect({ screen, code }).toEqual({ screen: expect.not.stringContaining('kubectl'), code: 0 });
  expect(screen).toMatch(new RegExp(`^${second} +replica +\\d+ .* complete$`, 'm'));
  expect(screen).toMatch(new RegExp(`${first}-before-promote-\\S+\\.rdb`));
  expect(await release.settled()).toBe(second);
  for (const { host } of release.connection.sentinels)
    expect((await readBack(load.ledger, { host, port: 6379 }, release.connection)).lost).toBe(0);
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

step('`uninstall` leaves the data, and --delete-data only the Secret of the user', async () => {
  const left = async () =>
    (await release.kubectl('get all,configmaps,networkpolicies,pdb,pvc,secrets -o name'))
      .split('\n')
      .filter((name) => /\/(data-)?redis/.test(name));
  await command('uninstall', '--yes');
  const claims = [0, 1, 2].map((ordinal) => `persistentvolumeclaim/data-redis-${ordinal}`);
  expect(await left()).toEqual([...claims, 'secret/redis', 'secret/redis-store']);
  const older = session.variant('older.yaml', { engine: { valkey: '8.1' } });
  expect((await attempt('apply', older, '--yes')).stderr).toContain('other settings (valkey 9.1)');
  expect(await command('apply', edit({}), '--dry-run')).not.toContain('Up to you');
  await command('uninstall', '--yes', '--delete-data');
  expect(await left()).toEqual(['secret/redis-store']);
});
