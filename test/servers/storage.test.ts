/** @engines redis-8.2 valkey-9.1 */

import { appendFileSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describeReport } from '../support/load';
import { busybox } from './engines';
import { until } from './poll';
import type { LocalRelease } from './release';
import { withRelease } from './with-release';

// Storage that misbehaves while clients write.

async function underLoad(
  name: string,
  body: (release: LocalRelease, master: number) => Promise<void>,
  { untilSettled = true } = {},
) {
  const result: { lost: number; stall: number } = { lost: 0, stall: 0 };
  await withRelease('redis-8.2', { volumeMegabytes: 256 }, async (release) => {
    const master = await release.settled();
    const load = await release.load();
    await load.steady();
    await body(release, master);
    await load.steady({ deadlineMilliseconds: 60_000 });
    if (!untilSettled) await load.stop();
    await release.settled(60);
    const report = await load.finish();
    process.stderr.write(`figure: ${describeReport(name, report)}\n`);
    expect(await release.masters()).toHaveLength(1);
    Object.assign(result, {
      lost: Math.max(...report.lostPerWriter),
      stall: report.longestStallMs,
    });
  });
  return result;
}

async function hangs(release: LocalRelease, ordinals: number[]): Promise<void> {
  for (const ordinal of ordinals) release.freeze(ordinal);
  try {
    await sleep(10_000);
  } finally {
    for (const ordinal of ordinals) release.thaw(ordinal);
  }
}

test('a volume that hangs for ten seconds costs its member the lead, and no write', async () => {
  const { lost, stall } = await underLoad('volume of the master hangs', (release, master) =>
    hangs(release, [master]),
  );
  expect(lost).toBeLessThanOrEqual(1);
  expect(stall).toBeLessThan(10_000);
}, 120_000);

// Sentinels hang too, while they save their votes, and enter TILT mode. One that has won the
// election replaces the healthy master 30 s later. The writes of that second are not promised.
test('when all volumes hang for ten seconds, writes wait, and none is lost', async () => {
  const { lost } = await underLoad('all volumes hang', (release) => hangs(release, [0, 1, 2]), {
    untilSettled: false,
  });
  expect(lost).toBeLessThanOrEqual(1);
}, 120_000);

test('a master with a read-only volume is replaced, and rejoins with a new volume', async () => {
  const { lost } = await underLoad('volume of the master is read-only', async (release, master) => {
    release.breakVolume(master);
    await until(
      'another master',
      30,
      async () => (await release.named((master + 1) % 3)) !== master,
    );
    await release.restart(master);
    await until(
      'redis refuses to run on it',
      30,
      () => release.pod(master).container('redis').restarts > 0,
    );
    // As docs/runbooks says: the member gets a new volume.
    await release.crash(master);
    await release.loseVolume(master);
    release.start(master);
  });
  expect(lost).toBeLessThanOrEqual(1);
}, 120_000);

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
  120_000,
);

async function repair(release: LocalRelease): Promise<void> {
  await until('a server refuses its file', 30, () =>
    release.pods.some((pod) => pod?.container('redis').restarts),
  );
  const page = readFileSync(join(__dirname, '../../docs/runbooks/README.md'), 'utf8');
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
