// Storage that misbehaves while clients write.

import { appendFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { busybox } from '../../support/servers/engines';
import { awaitSuccessor, expectHandover, expectRecovery } from '../../support/servers/events';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { disableShortcut } from '../../support/servers/shortcut';
import { busyboxOnNfs, VOLUMES, whileFrozen } from '../../support/servers/storage';
import { withRelease } from '../../support/servers/with-release';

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
        if (needsRepair) await repair(release);
        const master = await release.settled();
        expect(await release.ask(master, (redis) => redis.get('greeting'))).toBe('hello');
      },
    );
  },
);

async function repair(release: LocalRelease): Promise<void> {
  await until('a server refuses its file', 60, () =>
    release.pods.some((pod) => pod?.container('redis').restarts),
  );
  const page = readFileSync(join(__dirname, '../../../docs/runbooks/README.md'), 'utf8');
  const command = /-c sentinel -- sh -c '(.*check-aof.*)'/.exec(page)?.[1];
  // As in the images, the program is a link to the server.
  const script =
    'ln -s "$(command -v redis-server)" /run/redis/redis-check-aof; ' +
    `PATH=$PATH:/run/redis; ${command}`;
  for (const ordinal of [0, 1, 2])
    expect(
      await release.pod(ordinal).container('sentinel').exec(['sh', '-c', script]),
    ).toMatchObject({
      output: expect.stringContaining('Successfully truncated'),
    });
}
