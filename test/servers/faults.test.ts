/** @engines redis-8.2 valkey-9.1 */

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Load, LoadReport } from '../support/load';
import { describeReport } from '../support/load';
import { installedEngine } from './engines';
import { LocalRelease } from './release';
import { withRelease } from './with-release';

/**
 * The promises of a release with the defaults, each under the load of four writers: nothing is
 * lost, and there is one master.
 */
describe.each(['redis-8.2', 'valkey-9.1'])('%s', (engineName) => {
  let release: LocalRelease;
  beforeAll(async () => {
    const engine = installedEngine(engineName);
    if (engine === undefined)
      throw new Error(
        `${engineName} is not here: TEST_ENGINES="${engineName}=/folder" names its programs`,
      );
    release = new LocalRelease({ engine });
    release.start();
    await release.settled();
  }, 60_000);
  afterAll(() => release?.close());

  /** Breaks something while clients write, and returns what they saw when all is well again. */
  async function underLoad(
    name: string,
    fault: (master: number, load: Load) => Promise<void>,
  ): Promise<LoadReport> {
    const master = await release.settled();
    const load = await release.load();
    try {
      await load.steady();
      await fault(master, load);
      await load.steady({ deadlineMilliseconds: 90_000 });
      await release.settled(90);
      const report = await load.finish();
      process.stderr.write(`figure: ${engineName}: ${describeReport(name, report)}\n`);
      expect(await release.masters()).toHaveLength(1);
      return report;
    } catch (error) {
      process.stderr.write(`${name} failed: ${error}\n${release.logs()}\n`);
      throw error;
    }
  }

  test('a master that is stopped loses nothing, and writes stall for a second', async () => {
    const report = await underLoad('planned stop', (master) => release.restart(master));
    expect(report.lost).toBe(0);
    expect(report.longestStallMs).toBeLessThan(2000);
  }, 120_000);

  test('a crash of redis loses at most the write that each connection has under way', async () => {
    const report = await underLoad('redis killed', async (master) =>
      release.pod(master).container('redis').signal('KILL'),
    );
    expect(Math.max(...report.lostPerWriter)).toBeLessThanOrEqual(1);
    expect(report.longestStallMs).toBeLessThan(4000);
  }, 120_000);

  test('a force-deleted master loses nothing, and is replaced without a vote', async () => {
    const report = await underLoad('forced deletion', async (master) => {
      await release.forceStop(master);
      release.start(master);
    });
    expect(report.lost).toBe(0);
    expect(report.longestStallMs).toBeLessThan(3500);
  }, 120_000);

  test('a lost node is replaced', async () => {
    const report = await underLoad('pod killed', async (master) => {
      await release.crash(master);
      await sleep(8000); // the others do not need it
      release.start(master);
    });
    expect(Math.max(...report.lostPerWriter)).toBeLessThanOrEqual(1);
    expect(report.longestStallMs).toBeLessThan(10_000);
  }, 120_000);

  test('after the loss of all pods the newest data wins', async () => {
    const report = await underLoad('all pods killed', async () => {
      await Promise.all([0, 1, 2].map((ordinal) => release.crash(ordinal)));
      release.start();
    });
    expect(Math.max(...report.lostPerWriter)).toBeLessThanOrEqual(1);
    expect(report.longestStallMs).toBeLessThan(20_000);
  }, 120_000);

  test('a master that hangs is replaced, and follows the new one when it wakes up', async () => {
    const report = await underLoad('redis hangs for 12 s', async (master) => {
      const redis = release.pod(master).container('redis');
      redis.signal('STOP');
      await sleep(12_000);
      redis.signal('CONT');
    });
    expect(Math.max(...report.lostPerWriter)).toBeLessThanOrEqual(1);
    expect(report.longestStallMs).toBeLessThan(10_000);
  }, 120_000);

  test('a master that loses its volume while the others run gets their data', async () => {
    const report = await underLoad('volume of the master lost', async (master) => {
      await release.crash(master);
      await release.loseVolume(master);
      release.start(master);
    });
    expect(Math.max(...report.lostPerWriter)).toBeLessThanOrEqual(1);
  }, 120_000);
});

test('a planned stop needs no election, even if each command of the scripts is slow', async () => {
  const programs = mkdtempSync(join(tmpdir(), 'slow-cli-'));
  const cli = join(installedEngine('redis-8.2')?.programs ?? '', 'redis-cli');
  const script = `#!/bin/sh\n[ ! -e ${programs}/slow ] || sleep 0.25\nexec ${cli} "$@"\n`;
  writeFileSync(join(programs, 'redis-cli'), script, { mode: 0o755 });
  const redis = { failover: { downAfter: '15s' } };
  await withRelease('redis-8.2', { programs, redis }, async (release) => {
    const master = await release.settled();
    const load = await release.load();
    await load.steady();
    writeFileSync(join(programs, 'slow'), '');
    await release.stop(master);
    await load.steady({ deadlineMilliseconds: 30_000 });
    const report = await load.finish({ replicas: 1 });
    expect(report.lost).toBe(0);
    expect(report.longestStallMs).toBeLessThan(12_000);
  }).finally(() => rmSync(programs, { recursive: true }));
}, 120_000);
