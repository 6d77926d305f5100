import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { BackupStore } from '../../../lib';
import { notRun } from '../../support/not-run';
import { programFolder, requireEngine } from '../../support/servers/engines';
import { type JobOptions, runJob } from '../../support/servers/job';
import { writeFiles } from '../../support/servers/kubelet';
import { LocalRelease } from '../../support/servers/release';

// Which files a backup deletes, and which one a restore takes: the containers with rclone alone.
// The content of a "backup" is a text that says whose it is.

interface Owner {
  readonly namespace: string;
  readonly name: string;
  readonly cluster: string;
}

const PROD: Owner = { namespace: 'prod', name: 'redis', cluster: 'east' };

function stores(): void {
  let release: LocalRelease;
  let store: string;

  beforeAll(() => {
    const engine = requireEngine('redis-8.2');
    const to = BackupStore.volume('backups');
    release = new LocalRelease({
      engine,
      redis: { backup: { schedule: '@daily', to, retention: 2 }, restore: { from: to } },
    });
  });
  afterAll(() => release.close());
  beforeEach(() => {
    store = mkdtempSync(join(release.folder, 'store-'));
  });

  const files = () => readdirSync(store).sort();
  const contents = () => files().map((file) => readFileSync(join(store, file), 'utf8'));
  const options = ({ namespace, name, cluster }: Owner, backup: string, env = {}): JobOptions => ({
    claims: { backups: store },
    volumes: { backup },
    cluster,
    env: { NAMESPACE: namespace, RELEASE: name, ...env },
  });

  let lastSecond = 0;
  const second = () => Math.floor(Date.now() / 1000);

  async function backUp(owner: Owner, keys: number, content: string, name?: string) {
    // Names have whole seconds, and a real backup takes longer than one.
    if (second() === lastSecond) await sleep(1010 - (Date.now() % 1000));
    const folder = writeFiles(mkdtempSync(join(release.folder, 'dump-')), {
      'dump.rdb': content,
      loaded: `${keys} ${second()}\n`,
    });
    const job = await runJob(release, 'backup', {
      ...options(owner, folder),
      only: ['upload'],
      name,
    });
    lastSecond = second();
    expect(job).toMatchObject({ code: 0 });
    return JSON.parse(String(job.message));
  }

  /** The content of the file that a restore takes, or the last line of its refusal. */
  async function restore(owner: Owner, BACKUP = 'latest'): Promise<string> {
    const folder = mkdtempSync(join(release.folder, 'dump-'));
    const { code, log } = await runJob(release, 'restore', {
      ...options(owner, folder, { BACKUP }),
      only: ['download'],
    });
    if (code === 0) return readFileSync(join(folder, 'dump.rdb'), 'utf8');
    expect(code).toBe(3);
    expect(readdirSync(folder)).toEqual([]);
    return `refused: ${log.trim().split('\n').at(-2)}`;
  }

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
