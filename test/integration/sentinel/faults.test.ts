import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { requireEngine } from '../../support/servers/engines';
import { awaitSuccessor, expectHandover, expectRecovery } from '../../support/servers/events';
import { LocalRelease } from '../../support/servers/release';
import { disableShortcut } from '../../support/servers/shortcut';
import { withLogs, withRelease } from '../../support/servers/with-release';
import { isNightly } from '../../support/tier';

const CRASHES: Record<string, (release: LocalRelease, master: number) => Promise<void>> = {
  "the master's Redis is killed": (release, master) => release.killRedis(master),

  async 'the master is deleted by force'(release, master) {
    await release.forceStop(master);
    release.start(master);
  },

  async "the master's node is lost"(release, master) {
    await release.crash(master);
    await awaitSuccessor(release, master);
    release.start(master);
  },

  async 'all pods are killed'(release) {
    await Promise.all([0, 1, 2].map((ordinal) => release.crash(ordinal)));
    release.start();
  },

  async 'the master hangs, and wakes up after it was replaced'(release, master) {
    const redis = release.pod(master).container('redis');
    redis.signal('STOP');
    await awaitSuccessor(release, master);
    redis.signal('CONT');
  },

  async 'the master loses its volume'(release, master) {
    await release.crash(master);
    await release.loseVolume(master);
    release.start(master);
  },
};

const engine = isNightly ? 'valkey-9.1' : 'redis-8.2';

// Each stop and crash, on one release.
describe(engine, () => {
  let release: LocalRelease;
  beforeAll(() => {
    release = new LocalRelease({ engine: requireEngine(engine) });
    release.start();
  });
  afterAll(() => release?.close());

  test('a planned stop loses nothing, and needs no election', () =>
    withLogs(release, () => expectHandover(release)));

  test.each(Object.entries(CRASHES))('no confirmed write is lost when %s', (_, crash) =>
    withLogs(release, () => expectRecovery(release, (master) => crash(release, master))),
  );

  test('a fault that does nothing is no proof', () =>
    expect(expectRecovery(release, () => undefined)).rejects.toThrow('missed the master'));
});

// Only the last step is slow. If the checks before it are too, they race with MAX_SILENCE_MS, after
// which failover.sh rightly leaves the failover to an election.
if (!isNightly)
  test('a stopping Sentinel waits for failover.sh, even if that is slow', async () => {
    const programs = mkdtempSync(join(tmpdir(), 'slow-cli-'));
    const cli = join(requireEngine('redis-8.2').programs, 'redis-cli');
    const script = `#!/bin/sh\ncase $* in *WAIT*) sleep 0.25 ;; esac\nexec ${cli} "$@"\n`;
    writeFileSync(join(programs, 'redis-cli'), script, { mode: 0o755 });
    await withRelease('redis-8.2', { programs }, async (release) => {
      disableShortcut(release);
      await expectHandover(release);
    }).finally(() => rmSync(programs, { recursive: true }));
  });
