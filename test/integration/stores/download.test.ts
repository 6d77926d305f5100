// `backup download` from a real member, with a stand-in for the transport of `kubectl exec`.

import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecOptions } from '../../../cli/kube';
import { saveData } from '../../../cli/operations/backup/dump';
import type { InstalledRelease } from '../../../cli/release';
import { dumpCommand } from '../../../cli/topology/sentinel/backup';
import { busybox } from '../../support/servers/engines';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';

/** Saves the member's data to a file. What `transport` returns arrives, and kubectl succeeds. */
function download(release: LocalRelease, file: string, transport = (bytes: Buffer) => bytes) {
  const member = release.pod(0);
  async function exec(_: string, command: readonly string[], { output }: ExecOptions) {
    const stream = `stream-of-${file}`;
    const redirected = ['sh', '-c', `"$@" > /run/redis/${stream}`, 'sh', ...command];
    const { code, output: log } = await member.container('redis').exec(redirected);
    output?.end(transport(readFileSync(join(member.volume('run'), 'redis', stream))));
    if (code !== 0) throw new Error(log);
  }
  const installed = { kubectl: { exec } } as unknown as InstalledRelease;
  const sources = [{ pod: 'redis-0', command: dumpCommand() }];
  return saveData(installed, sources, join(release.folder, file), () => {});
}

const dataFiles = (release: LocalRelease) => readdirSync(release.pod(0).volume('data')).sort();

test.each(['redis-8.2', 'valkey-9.1'])('%s: no stream that is cut off is accepted', (engine) =>
  withRelease(engine, { redis: { members: 1 } }, async (release) => {
    // A small hash ends with the byte that also ends an RDB file, before its checksum of 8 bytes.
    for (const key of ['first', 'second', 'third'])
      await release.ask(0, (client) => client.hset(key, 'field', 'value'));
    const afterFirstHash = (bytes: Buffer) =>
      bytes.subarray(0, bytes.indexOf(0xff, bytes.indexOf('value')) + 9);
    const withoutLastByte = (bytes: Buffer) => bytes.subarray(0, -1);
    for (const cut of [afterFirstHash, withoutLastByte]) {
      await expect(download(release, 'cut.rdb', cut)).rejects.toThrow(/transfer failed/);
      expect(existsSync(join(release.folder, 'cut.rdb'))).toBe(false);
    }

    await download(release, 'whole.rdb');
    const whole = readFileSync(join(release.folder, 'whole.rdb'));
    expect(whole.toString('latin1').match(/first|second|third/g)).toHaveLength(3);
    expect(whole.at(-9)).toBe(0xff);
  }),
);

test.each([
  ['redis-8.2', 'coreutils'],
  ['valkey-9.1', 'coreutils'],
  ['valkey-8.1', 'BusyBox'],
])("%s with %s: a download leaves the user's dump.rdb alone", (engine, tools) => {
  const programs = tools === 'BusyBox' ? busybox() : undefined;
  return withRelease(engine, { redis: { members: 1 }, programs }, async (release) => {
    await release.ask(0, (client) => client.set('key', 'before').then(() => client.save()));
    const dump = join(release.pod(0).volume('data'), 'dump.rdb');
    const readState = () => [dataFiles(release), readFileSync(dump), statSync(dump).mtimeMs];
    const before = readState();

    await release.ask(0, (client) => client.set('key', 'later'));
    await Promise.all([download(release, 'one.rdb'), download(release, 'two.rdb')]);
    for (const file of ['one.rdb', 'two.rdb'])
      expect(readFileSync(join(release.folder, file), 'latin1')).toContain('later');
    expect(readState()).toEqual(before);

    // The process that writes the snapshot is killed.
    await release.ask(0, (client) => client.config('SET', 'rdb-key-save-delay', 60_000_000));
    const failure = download(release, 'failed.rdb').catch((error) => error);
    await killSnapshot(release);
    expect(await failure).toBeInstanceOf(Error);
    expect(readState()).toEqual(before);

    await release.ask(0, (client) => client.config('SET', 'rdb-key-save-delay', 0));
    rmSync(dump);
    const withoutDump = dataFiles(release);
    await download(release, 'three.rdb');
    expect(dataFiles(release)).toEqual(withoutDump);
  });
});

async function killSnapshot(release: LocalRelease): Promise<void> {
  const server = release.pod(0).container('redis').serverProcessId();
  const readChild = () => readFileSync(`/proc/${server}/task/${server}/children`, 'utf8');
  await until('the snapshot', 60, async () =>
    (await release.ask(0, (client) => client.info())).includes('rdb_bgsave_in_progress:1'),
  );
  const isSnapshot = (id: string) => readFileSync(`/proc/${id}/cmdline`, 'utf8').includes('-rdb-');
  const child = await until('its process', 60, () =>
    readChild().trim().split(' ').find(isSnapshot),
  );
  process.kill(Number(child), 'SIGKILL');
}
