// Storage that misbehaves while clients write.

import { execFile, execFileSync } from 'node:child_process';
import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { LOGGED } from '../../support/logged';
import { findCode } from '../../support/markdown';
import { busybox, requireEngine } from '../../support/servers/engines';
import { awaitSuccessor, expectHandover, expectRecovery } from '../../support/servers/events';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { disableShortcut } from '../../support/servers/shortcut';
import {
  AS_STRANGER,
  AS_USER,
  busyboxOnNfs,
  VOLUMES,
  whileFrozen,
  wrapPrograms,
} from '../../support/servers/storage';
import { withRelease, withStartingRelease } from '../../support/servers/with-release';

test('a volume that hangs costs its member the lead, and no confirmed write', () =>
  withRelease('redis-8.2', VOLUMES, async (release) => {
    await expectRecovery(release, (master) =>
      whileFrozen(release, [master], () => awaitSuccessor(release, master)),
    );
  }));

test('a master with a read-only volume is replaced, and rejoins with a new volume', () =>
  withRelease('redis-8.2', VOLUMES, async (release) => {
    await expectRecovery(release, async (master) => {
      release.breakVolume(master);
      await awaitSuccessor(release, master);
      await release.restart(master);
      const redis = release.pod(master).container('redis');
      await until('redis refuses to run on it', 60, () => redis.restarts > 0);
      // As docs/runbooks says: the member gets a new volume.
      await release.crash(master);
      await release.loseVolume(master);
      release.start(master);
    });
  }));

test('with BusyBox on NFS, only a master that has exited is replaced', () =>
  withRelease('redis-8.2', { programs: busyboxOnNfs() }, async (release) => {
    const master = await release.settled();
    const sentinel = release.pod(master).container('sentinel');
    expect(await sentinel.exec(['flock', '-n', '/data/lock', 'true'])).toMatchObject({
      output: expect.stringContaining('Bad file descriptor'),
    });

    // The hook of the container "sentinel" must still be waiting when `timeout` ends it.
    const hook = sentinel.manifest.lifecycle?.preStop?.exec?.command ?? [];
    expect(await sentinel.exec(['/usr/bin/timeout', '2', ...hook])).toMatchObject({ code: 124 });

    await release.warmedUp(master);
    expect(release.logs(Infinity)).not.toContain('failover.sh');
    disableShortcut(release); // so that the failover depends on the lock
    await expectHandover(release);
  }));

test.each([1, 3])("with %i members, another chart's data stays untouched until asked", (members) =>
  withRelease('redis-8.2', { redis: { members } }, async (release) => {
    const file = (number: number, name: string) => join(release.dataDirectory(number), name);
    const allWait = () =>
      until('every member waits', 60, () =>
        release.pods.every((pod) => pod?.container('redis').log.includes(LOGGED.foreignData)),
      );
    await release.ask(await release.settled(), async (redis) => {
      await redis.set('greeting', 'hello');
      await redis.wait(members - 1, 10_000);
    });
    // What is left is what a stock server writes.
    await Promise.all(release.numbers.map((number) => release.crash(number)));
    for (const number of release.numbers)
      for (const name of readdirSync(file(number, '.')))
        if (name !== 'appendonlydir') rmSync(file(number, name), { recursive: true });

    release.start();
    await allWait();
    // Nothing that a stopping pod leaves behind may make the volume look like ours.
    await Promise.all(release.numbers.map((number) => release.stop(number)));
    release.start();
    await allWait();
    for (const number of release.numbers)
      await expect(release.ask(number, (redis) => redis.ping())).rejects.toThrow();

    for (const number of release.numbers) writeFileSync(file(number, 'lock'), '');
    const master = await release.settled();
    expect(await release.ask(master, (redis) => redis.get('greeting'))).toBe('hello');
  }),
);

describe('the check of the volume', () => {
  test.each(['chmod', 'touch'])('stops a member if %s is refused', (program) =>
    withStartingRelease(
      'redis-8.2',
      { programs: wrapPrograms([program], AS_STRANGER) },
      async (release) => {
        for (const container of release.pod(0).containers) {
          await until('a failed start', 30, () => container.restarts > 0);
          // After this exit code, `status` shows the end of the log, and suggests no restore.
          expect(container.log).toMatch(/chmod.*\n.* ended with 126/);
        }
      },
    ),
  );

  test('does not apply to one server', () => {
    const programs = wrapPrograms(['chmod', 'touch'], AS_STRANGER);
    return withRelease('redis-8.2', { programs, redis: { members: 1 } }, async (release) => {
      expect(await release.ask(0, (redis) => redis.set('greeting', 'hello'))).toBe('OK');
    });
  });

  test('accepts the files of an earlier user', () =>
    withRelease(
      'redis-8.2',
      { programs: wrapPrograms(['chmod', 'touch'], AS_USER) },
      async (release) => {
        await release.crash(2);
        for (const leftover of ['last-write', 'volume-check'])
          writeFileSync(join(release.dataDirectory(2), leftover), '');
        execFileSync('chown', ['-R', '1234', release.dataDirectory(2)]);
        release.start(2);
        await release.settled();
        const redis = release.pod(2).container('redis');
        expect(await redis.exec(['chmod', '600', '/data/lock'])).toMatchObject({ code: 1 });
        expect(redis.restarts).toBe(0);
      },
    ));

  test.each([
    ['blocks', 4096],
    ['inodes', 0],
  ])('accepts a volume without free %s', (_, fileBytes) =>
    withRelease('redis-8.2', { volumeMegabytes: 16 }, async (release) => {
      await release.stop(2);
      const fill = () => {
        for (let file = 0; ; file++)
          writeFileSync(join(release.dataDirectory(2), `filler-${file}`), Buffer.alloc(fileBytes));
      };
      expect(fill).toThrow('ENOSPC');
      release.start(2);
      // Whether Redis can then open its append-only file is up to Redis.
      const redis = release.pod(2).container('redis');
      await until('the start of Redis', 60, () => redis.log.includes('Server initialized'));
      expect(await release.named(2)).toBe(await release.named(0));
    }),
  );
});

const TORN = '*3\r\n$3\r\nSET\r\n$5\r\ngre';
const ZEROS = '\0'.repeat(4096);

test.each([
  ['valkey-9.1', 'half a command and zeros', TORN + ZEROS, false],
  ['redis-8.2', 'half a command and zeros', TORN + ZEROS, false],
  ['redis-8.2', 'garbage, which the command of the runbook cuts off,', ZEROS + TORN, true],
])(
  'after a power cut that leaves %s with %s at the end of each file, all data before it is there',
  async (engineName, _, tail, needsRepair) => {
    await withRelease(
      engineName,
      { programs: needsRepair ? undefined : busybox() },
      async (release) => {
        await release.ask(await release.settled(), (redis) => redis.set('greeting', 'hello'));
        await Promise.all([0, 1, 2].map((ordinal) => release.crash(ordinal)));
        for (const ordinal of [0, 1, 2]) {
          const folder = join(release.folder, `data-${ordinal}`, 'appendonlydir');
          const file = readdirSync(folder).filter((name) => name.endsWith('.incr.aof'));
          appendFileSync(join(folder, file.sort().at(-1) ?? ''), tail);
        }
        release.start();
        if (needsRepair) await Promise.all([0, 1, 2].map((ordinal) => repair(release, ordinal)));
        const master = await release.settled();
        expect(await release.ask(master, (redis) => redis.get('greeting'))).toBe('hello');
      },
    );
  },
);

test('the runbook repairs the file and the manifest of one server, and keeps what it cuts off', () =>
  withRelease('redis-8.2', { redis: { members: 1 } }, async (release) => {
    const file = join(release.dataDirectory(0), 'appendonlydir/appendonly.aof.1.incr.aof');
    const manifest = join(file, '../appendonly.aof.manifest');
    const damages: [damage: () => void, lost: string][] = [
      [() => appendFileSync(file, ZEROS + TORN), ZEROS + TORN], // "Bad file format"
      [() => writeFileSync(manifest, ''), ''], // "Found an empty AOF manifest"
      [() => rmSync(manifest), ''], // Redis itself would start empty
    ];
    await release.ask(0, (redis) => redis.incr('counter'));
    for (const [damage, lost] of damages) {
      await release.crash(0);
      damage();
      release.start();
      const [, lostFile] = (await repair(release, 0)).trim().split(': see ');
      expect(readFileSync(lostFile, 'utf8')).toBe(lost);
      expect(await release.ask(await release.settled(), (redis) => redis.get('counter'))).toBe('1');
    }
  }));

/** Runs the runbook's command on a member's volume, and returns its output. */
async function repair(release: LocalRelease, ordinal: number): Promise<string> {
  await until('a failed start', 90, () => release.pod(ordinal).container('redis').restarts > 0);
  const command = findCode('docs/runbooks/README.md', 'sh', 'check-aof')
    .replace(/^kubectl .*? -- /, '')
    .replaceAll('/data/', `${release.dataDirectory(ordinal)}/`);
  const path = `PATH=${requireEngine('redis-8.2').programs}:$PATH`;
  const options = { cwd: release.dataDirectory(ordinal), timeout: 60_000 };
  return (await promisify(execFile)('sh', ['-c', `${path}; ${command}`], options)).stdout;
}
