import { requireEngine } from './engines';
import { awaitSuccessor, expectHandover, expectRecovery } from './events';
import { LocalRelease } from './release';
import { withLogs } from './with-release';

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

/** Defines a test of each stop and crash, on one release of this engine. */
export function testFaults(engine: string): void {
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
}
