import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, statSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis as Client } from 'ioredis';
import { Auth, BackupStore, MaxmemoryPolicy } from '../../../lib';
import { fill, picture } from '../../support/servers/copied-data';
import { busybox, requireEngine } from '../../support/servers/engines';
import { runJob, startJob } from '../../support/servers/job';
import { until } from '../../support/servers/poll';
import {
  JOB,
  type LocalRelease,
  type LocalReleaseProps,
  PASSWORD,
} from '../../support/servers/release';
import { withStartingRelease } from '../../support/servers/with-release';

// A new release starts with a backup. The file is in the folder of the Job already: backup.test.ts
// has the way there.

const folder = mkdtempSync(join(tmpdir(), 'restore-'));

/** A folder with the dump.rdb of a server, and the keys in it. */
async function createBackup(
  name: string,
  write: (client: Client) => Promise<unknown> = (client) => fill(client, false),
) {
  const { engine, programs } = requireEngine(name);
  const files = mkdtempSync(join(folder, 'backup-'));
  const server = spawn(join(programs, engine.server), ['--port', '0', '--unixsocket', 'socket'], {
    cwd: files,
    stdio: 'ignore',
  });
  const client = new Client({ path: join(files, 'socket') }).on('error', () => undefined);
  try {
    await write(client);
    await client.save();
    return { files, keys: await picture(client) };
  } finally {
    client.disconnect();
    server.kill('SIGKILL');
  }
}

async function withNewRelease(
  name: string,
  props: Partial<LocalReleaseProps>,
  body: (release: LocalRelease) => Promise<void>,
) {
  const jobs: LocalReleaseProps['jobs'] = () => ({
    restore: { from: BackupStore.volume('backups') },
  });
  await withStartingRelease(name, { jobs, ...props }, body);
}

/** Runs the Job until it ends, and returns its log. */
async function restore(release: LocalRelease, files: string): Promise<string> {
  return (await runJob(release, 'restore', { volumes: { backup: files }, only: ['restore'] })).log;
}

test.each<[string, string, Partial<LocalReleaseProps>]>([
  ['redis-7.0', 'one member and no password', { redis: { members: 1, auth: Auth.none() } }],
  [
    'valkey-8.1',
    'one member, snapshots only, and busybox',
    {
      redis: { members: 1, redisConfig: { appendonly: false, save: '3600 1' } },
      programs: busybox(),
    },
  ],
  [
    'redis-8.2',
    'snapshots only, and busybox',
    {
      redis: { redisConfig: { appendonly: false, save: '3600 1' } },
      programs: busybox(),
    },
  ],
  [
    'valkey-8.1',
    'an open Sentinel',
    {
      redis: { passwordlessDiscovery: true },
    },
  ],
])('%s with %s starts with every key of the backup', async (engine, _, props) => {
  const { files, keys } = await createBackup('redis-7.0');
  await withNewRelease(engine, props, async (release) => {
    expect(await restore(release, files)).toContain('ended with 0');
    await release.settled();
    expect(await release.ask(release.members - 1, picture)).toEqual(keys);
  });
});

test('nothing starts from a truncated or foreign file, and a retry restores the data', async () => {
  const [short, foreign, good] = await Promise.all([
    createBackup('valkey-9.1'),
    createBackup('redis-8.6'),
    createBackup('valkey-9.1'),
  ]);
  const file = join(short.files, 'dump.rdb');
  truncateSync(file, statSync(file).size - 100);
  await withNewRelease('valkey-9.1', {}, async (release) => {
    expect(await restore(release, short.files)).toMatch(/can't read it: .+\n.*ended with 3/);
    expect(await restore(release, foreign.files)).toMatch(
      /can't read it: .*version.*\n.*ended with 3/,
    );
    await sleep(4000); // a release without a restore has a master by now
    expect(await release.masters()).toEqual([]);
    expect(await restore(release, good.files)).toContain('ended with 0');
    expect(await release.ask(await release.settled(), picture)).toEqual(good.keys);
  });
});

test('a restore has functions and module types, and never replaces newer data', async () => {
  const { files } = await createBackup('redis-8.2', async (client) => {
    await client.call('VADD', 'vectors', 'VALUES', 2, 1, 2, 'one');
    await client.call(
      'FUNCTION',
      'LOAD',
      "#!lua name=shop\nredis.register_function('answer', function() return 42 end)",
    );
  });
  await withNewRelease('redis-8.2', {}, async (release) => {
    expect(await restore(release, files)).toContain('ended with 0');
    const master = await release.settled();
    expect(
      await release.ask(master, (redis) =>
        redis.multi().call('VCARD', 'vectors').fcall('answer', 0).exec(),
      ),
    ).toEqual([
      [null, 1],
      [null, 42],
    ]);
    await release.ask(master, (redis) =>
      redis.set('greeting', 'newer').then(() => redis.wait(2, 2000)),
    );

    await release.crash(0);
    await release.loseVolume(0);
    release.start(0);
    expect(await restore(release, files)).toMatch(/Nothing changed.*\n.*ended with 3/);
    await release.settled();
    expect(await release.ask(0, (redis) => redis.get('greeting'))).toBe('newer');
  });
});

test('a release that loses its volumes one by one starts from the backup, not empty', async () => {
  const { files, keys } = await createBackup('redis-8.2');
  await withNewRelease('redis-8.2', {}, async (release) => {
    await restore(release, files);
    await release.settled();
    await release.restart(0); // the sentinels now name another member than the first
    const master = await release.settled();
    const others = [0, 1, 2].filter((ordinal) => ordinal !== master);
    await Promise.all([0, 1, 2].map((ordinal) => release.crash(ordinal)));
    await release.loseVolume(master);
    release.start(...others);
    await until(
      'the sentinels of the others',
      60,
      async () => (await Promise.all(others.map((each) => release.named(each)))).length > 0,
    );
    release.start(master);
    for (const ordinal of others) {
      await sleep(3000); // the master has seen that this one has data
      await release.crash(ordinal);
      await release.loseVolume(ordinal);
      release.start(ordinal);
    }
    expect(await restore(release, files)).toContain('ended with 0');
    expect(await release.ask(await release.settled(), picture)).toEqual(keys);
  });
});

test('a release that would evict part of the backup starts only when it has room', async () => {
  const { files } = await createBackup('redis-8.2', async (client) => {
    for (let key = 0; key < 20; key++) await client.set(`large:${key}`, 'x'.repeat(1_000_000));
  });
  const redis = { members: 1, maxmemoryPolicy: MaxmemoryPolicy.ALLKEYS_LRU };
  await withNewRelease('redis-8.2', { redis: { ...redis, maxmemory: '16Mi' } }, async (release) => {
    const job = startJob(release, 'restore', { volumes: { backup: files }, only: ['restore'] });
    const member = release.pod(0).container('redis');
    await until('the member exits', 60, () => member.restarts > 0);
    expect(member.log).toContain('maxmemory is 16 MiB');
    expect(await release.masters()).toEqual([]);
    await job.crash();
    await job.ended;

    await release.crash(0);
    release.apply({ ...redis, maxmemory: '64Mi' });
    release.start(0);
    expect(await restore(release, files)).toContain('ended with 0');
    expect(await release.ask(await release.settled(), (client) => client.dbsize())).toBe(20);
  });
});

test('the Job serves the backup with the protections of a member, or not at all', async () => {
  const { files } = await createBackup('redis-8.2', (client) => client.set('secret', 1));
  const redis = { members: 1, redisConfig: { 'rename-command KEYS': '' } };
  const secrets = { redis: { 'redis-password': '\n' } }; // so no member starts, and the Job waits
  await withNewRelease('redis-8.2', { redis, secrets }, async (release) => {
    /** What the Job's server replies to a command, or else the Job's exit code. */
    async function reply(password: string | undefined, ...words: [string, ...string[]]) {
      const job = startJob(release, 'restore', { volumes: { backup: files }, only: ['restore'] });
      const call = (client: Client) => client.call(...words);
      const outcome = await until('a reply', 60, () =>
        release
          .askAt(release.network.address(JOB), 6379, call, { password })
          .catch((error) =>
            error.command ? error.message : /ended with \d+/.exec(job.log())?.[0],
          ),
      );
      await job.crash().then(() => job.ended);
      return outcome;
    }

    expect(await reply(undefined, 'GET', 'secret')).toBe('ended with 1');
    await release.crash(0);
    release.secrets.redis = { 'redis-password': PASSWORD };
    expect(await reply(PASSWORD, 'KEYS', '*')).toMatch(/unknown command/);
  });
});

test('without persistence, no file stays that a restart would load', async () => {
  const { files } = await createBackup('redis-8.2', (client) => client.set('session', 1));
  const redis = { redisConfig: { appendonly: false, save: "''" } };
  await withNewRelease('redis-8.2', { redis }, async (release) => {
    expect(await restore(release, files)).toContain('ended with 0');
    const master = await release.settled();
    expect(await release.ask(master, (client) => client.del('session'))).toBe(1);
    const dump = join(release.pod(master).volume('data'), 'dump.rdb');
    await until('the file is deleted', 60, () => !existsSync(dump));
  });
});
