import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { LIST_SCRIPT } from '../../../cli/operations/backup/store';
import type { BackupStore } from '../../../lib';
import { requireEngine } from '../servers/engines';
import { type JobOptions, type JobResult, runJob } from '../servers/job';
import { LocalRelease, PASSWORD } from '../servers/release';

/** The content of the Secret `store`. */
export const STORE_KEYS = { 'access-key-id': 'a-key-id', 'secret-access-key': 'a-secret-key' };

const currentSecond = () => Math.floor(Date.now() / 1000);

/** Runs the Jobs' containers that have the real rclone, for a release that has not started. */
export class StoreClient {
  readonly release = new LocalRelease({
    engine: requireEngine('redis-8.2'),
    secrets: { redis: { 'redis-password': PASSWORD }, store: { ...STORE_KEYS } },
  });
  private options: JobOptions = {};
  private lastUploadSecond = 0;

  /** Sets the store, with a retention of 2, and the options of all later Jobs. */
  use(store: BackupStore, options: JobOptions = {}, acceptFewerKeys?: boolean): void {
    const backup = { schedule: '@daily', to: store, retention: 2, acceptFewerKeys };
    this.release.apply({ members: 1, backup, restore: { from: store } });
    this.options = options;
  }

  newFolder(): string {
    return mkdtempSync(join(this.release.folder, 'files-'));
  }

  /** Uploads any content as a backup that has this many keys. */
  async upload(keys: number, content: string | Buffer, options?: JobOptions): Promise<JobResult> {
    // Names have whole seconds, and a real backup takes longer than one.
    if (currentSecond() === this.lastUploadSecond) await sleep(1010 - (Date.now() % 1000));
    const backup = this.newFolder();
    writeFileSync(join(backup, 'dump.rdb'), content);
    writeFileSync(join(backup, 'loaded'), `${keys} ${currentSecond()}\n`);
    const job = await this.run('backup', { ...options, volumes: { backup }, only: ['upload'] });
    this.lastUploadSecond = currentSecond();
    return job;
  }

  /** The same for an upload that must succeed. Returns what it reports to `status`. */
  async backUp(keys: number, content: string | Buffer, options?: JobOptions) {
    const job = await this.upload(keys, content, options);
    if (job.code !== 0) throw new Error(`the upload has failed:\n${job.log}`);
    return JSON.parse(String(job.message));
  }

  /** Runs the first container of a restore. `files` are those that it leaves in `folder`. */
  async download(BACKUP = 'latest', options?: JobOptions) {
    const folder = this.newFolder();
    const job = await this.run('restore', {
      ...options,
      env: { ...options?.env, BACKUP },
      volumes: { backup: folder },
      only: ['download'],
    });
    const dump = join(folder, 'dump.rdb');
    const content = existsSync(dump) ? readFileSync(dump) : undefined;
    return { ...job, folder, files: readdirSync(folder), content };
  }

  /** The backup that a restore must get, as text. */
  async fetch(name = 'latest'): Promise<string> {
    const { code, content, log } = await this.download(name);
    if (code !== 0) throw new Error(`the download has failed:\n${log}`);
    return String(content);
  }

  /** Starts the release from the folder of a download, and returns its number of keys. */
  async startFrom(backup: string): Promise<number> {
    this.release.start();
    const { code, log } = await this.run('restore', { volumes: { backup }, only: ['restore'] });
    if (code !== 0) throw new Error(`the restore has failed:\n${log}`);
    return this.release.ask(await this.release.settled(), (server) => server.dbsize());
  }

  /** The names that the command line finds, sorted. Undefined if it fails. */
  async list(): Promise<string[] | undefined> {
    const command = ['sh', '-c', LIST_SCRIPT];
    const { code, log } = await this.run('backup', { command, only: ['upload'] });
    return code === 0 ? (log.match(/(?<=^\d+;).+/gm) ?? []).sort() : undefined;
  }

  private run(component: 'backup' | 'restore', options: JobOptions): Promise<JobResult> {
    const env = { ...this.options.env, ...options.env };
    return runJob(this.release, component, { ...this.options, ...options, env });
  }
}

/** Expects that an empty store takes backups, lists them, rotates them and gives them back. */
export async function expectWorkingStore(client: StoreClient): Promise<void> {
  expect(await client.list()).toEqual([]);
  const results = [];
  for (const content of ['first', 'second', 'third'])
    results.push(await client.backUp(100, content));
  expect(await client.list()).toEqual([results[1].file, results[2].file]);
  expect(await client.fetch()).toBe('third');
}
