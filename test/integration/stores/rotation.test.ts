import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BackupStore } from '../../../lib';
import { notRun } from '../../support/not-run';
import { programFolder } from '../../support/servers/engines';
import type { JobOptions } from '../../support/servers/job';
import { EARLIER_FOLDER, expectEarlierBackupsToWork } from '../../support/stores/earlier-backups';
import { StoreClient } from '../../support/stores/store-client';

// Which files a backup deletes, and which one a restore takes: the containers with rclone alone.
// The content of a "backup" is a text that says whose it is.

interface Owner {
  readonly namespace: string;
  readonly name: string;
  readonly cluster: string;
}

const PROD: Owner = { namespace: 'prod', name: 'redis', cluster: 'east' };

function stores(): void {
  let client: StoreClient;
  let store: string;

  beforeAll(() => {
    client = new StoreClient();
  });
  afterAll(() => client.release.close());
  beforeEach(() => {
    store = client.newFolder();
    client.use(BackupStore.volume('backups'), { claims: { backups: store } });
  });

  const files = () => readdirSync(store).sort();
  const contents = () => files().map((file) => readFileSync(join(store, file), 'utf8'));
  const options = ({ namespace, name, cluster }: Owner): JobOptions => ({
    cluster,
    env: { NAMESPACE: namespace, RELEASE: name },
  });

  const backUp = (owner: Owner, keys: number, content: string, name?: string) =>
    client.backUp(keys, content, { ...options(owner), name });

  /** The content of the file that a restore takes, or the last line of its refusal. */
  async function restore(owner: Owner, backup = 'latest'): Promise<string> {
    const download = await client.download(backup, options(owner));
    if (download.code === 0) return String(download.content);
    expect(download).toMatchObject({ code: 3, files: [] });
    return `refused: ${download.log.trim().split('\n').at(-2)}`;
  }

  test('the backups of an earlier version are listed, restored and rotated', async () => {
    cpSync(EARLIER_FOLDER, store, { recursive: true });
    await expectEarlierBackupsToWork(client);
  });

  test('the last backup of each earlier engine outlasts the retention', async () => {
    const written = ['REDIS0011 a', 'REDIS0011 b', 'REDIS0012 c', 'REDIS0013 d', 'REDIS0013 e'];
    for (const content of written) await backUp(PROD, 100, content);
    expect(contents()).toEqual(['REDIS0011 b', 'REDIS0012 c', 'REDIS0013 d', 'REDIS0013 e']);

    const [wayBack] = files();
    renameSync(join(store, wayBack), join(store, wayBack.replace(/\.\d{4}-/, '.2020-')));
    await backUp(PROD, 100, 'REDIS0013 f');
    expect(contents()).toEqual(['REDIS0012 c', 'REDIS0013 e', 'REDIS0013 f']);
  });

  test('the way back outlasts the first backups of the engine that it leads back to', async () => {
    const upgraded = ['REDIS0013 b', 'REDIS0013 c'];
    for (const content of ['REDIS0012 a', ...upgraded, 'REDIS0012 new'])
      await backUp(PROD, 100, content);
    expect(contents()).toEqual(['REDIS0012 a', 'REDIS0013 c', 'REDIS0012 new']);
  });

  test('releases that share a store delete and restore only their own backups', async () => {
    const others: Owner[] = [
      { ...PROD, namespace: 'staging' },
      { ...PROD, namespace: 'pre-prod' },
      { ...PROD, name: 'redis-2' },
      { ...PROD, name: 'red' },
      { ...PROD, cluster: 'west' },
    ];
    writeFileSync(join(store, 'dump.rdb'), 'by hand');
    await backUp(PROD, 100, 'prod 1');
    for (const other of others) {
      expect(await restore(other)).toMatch(/^refused: .*prod\.redis\.\w{8}\.\S+\.100-keys\.rdb/);
      // Far fewer keys than prod has, which is not a loss.
      expect(await backUp(other, 1, JSON.stringify(other))).not.toHaveProperty('lastGood');
    }
    expect(await restore(PROD)).toBe('prod 1');

    for (const content of ['prod 2', 'prod 3']) await backUp(PROD, 100, content);
    const theirs = others.map((other) => JSON.stringify(other));
    expect(contents().sort()).toEqual(['by hand', 'prod 2', 'prod 3', ...theirs].sort());
    for (const other of others) expect(await restore(other)).toBe(JSON.stringify(other));
    expect(await restore(PROD, 'dump.rdb')).toBe('by hand');
    expect(await restore(PROD, 'dump')).toMatch(/^refused/);
  });

  test('a backup reports an old one that it cannot delete, and the next deletes it', async () => {
    const oldest = join(store, (await backUp(PROD, 100, 'first')).file);
    await backUp(PROD, 100, 'second');
    // Not even root can delete a mount point.
    execFileSync('mount', ['--bind', oldest, oldest]);
    const result = await backUp(PROD, 100, 'third').finally(() => execFileSync('umount', [oldest]));
    expect(result.undeleted).toBe(1);
    expect(contents()).toEqual(['first', 'second', 'third']);
    expect(await backUp(PROD, 100, 'fourth')).toMatchObject({ undeleted: 0 });
    expect(contents()).toEqual(['third', 'fourth']);
  });

  test('after the loss of a cluster, the refusal names a file that restores', async () => {
    await backUp(PROD, 100, 'old');
    await backUp(PROD, 100, 'new');
    const rebuilt = { ...PROD, cluster: 'rebuilt' };
    const named = (await restore(rebuilt)).match(/\S+\.rdb/g) ?? [];
    expect(named).toHaveLength(1);
    expect(await restore(rebuilt, named[0])).toBe('new');
  });

  test('with acceptFewerKeys, the backup of a drained queue is the latest', async () => {
    client.use(BackupStore.volume('backups'), { claims: { backups: store } }, true);
    await backUp(PROD, 4000, 'busy');
    expect(await backUp(PROD, 2, 'drained')).not.toHaveProperty('lastGood');
    expect(await restore(PROD)).toBe('drained');
    await backUp(PROD, 0, 'empty');
    expect(contents()).toEqual(['drained', 'empty']);
  });

  test('after a loss of keys, no number of backups pushes out one from before it', async () => {
    await backUp(PROD, 4000, 'good 1');
    const { file: good } = await backUp(PROD, 2000, 'good 2');
    expect(await backUp(PROD, 999, 'first loss')).toMatchObject({ keys: 999, lastGood: good });
    for (const keys of [0, 1, 2])
      expect(await backUp(PROD, keys, `flushed ${keys}`)).toMatchObject({ keys, lastGood: good });
    expect(contents()).toEqual(['good 1', 'good 2', 'first loss', 'flushed 1', 'flushed 2']);
    expect((await restore(PROD)).match(/^refused|\S+\.rdb/g)).toEqual([
      'refused',
      good,
      files().at(-1),
    ]);

    const accepted = await backUp(PROD, 2, 'accepted', 'accept-fewer-keys-1798077600');
    expect(accepted).not.toHaveProperty('lastGood');
    expect(await restore(PROD)).toBe('accepted');
    await backUp(PROD, 2, 'next');
    expect(contents()).toEqual(['accepted', 'next']);
  });
}

if (programFolder('rclone') === undefined) notRun('backup stores: install rclone 1.65 or newer');
else describe('backup stores', stores);
