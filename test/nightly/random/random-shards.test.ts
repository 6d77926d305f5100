// Faults in a random order, under load and while the number of shards changes. No old key is lost,
// and a counter goes back only by what a crash or a cut may lose.
//   RANDOM_MINUTES=15 TEST_SEED=7 npm run test:nightly -- random

import { setTimeout as sleep } from 'node:timers/promises';
import { requireEngine } from '../../support/servers/engines';
import {
  AWAY,
  COMMON_FAULTS,
  cutOff,
  type Fault,
  losesVolume,
  minutes,
  mostWritesWithin,
  randomNumbers,
  seed,
} from '../../support/servers/random-faults';
import type { LocalShards } from '../../support/servers/shards';
import { lostCommands, ShardsRun } from '../../support/servers/shards-run';
import { memberNumber, nodeOf } from '../../support/servers/workloads';

const OLD_KEYS = 200_000;

const MEMBER_FAULTS: Record<string, Fault> = {
  ...COMMON_FAULTS,
  hangs: async (release, number, random) => {
    const server = release.pod(number).container('redis');
    server.signal('STOP');
    await sleep(random() * 9000);
    server.signal('CONT');
  },
};

const neighbors = (release: LocalShards, number: number) =>
  release.numbers.filter((other) => nodeOf(other) === nodeOf(number));

/** Each is the only fault of its round, because it meets several shards. */
const NODE_FAULTS: Record<string, Fault<LocalShards>> = {
  'is on a node that is cut off': (release, number, random) =>
    cutOff(release, neighbors(release, number), random() * 12_000),
  'is on a node that fails': async (release, number, random) => {
    await Promise.all(neighbors(release, number).map((each) => release.crash(each)));
    await sleep(random() * 12_000);
    release.start();
  },
  'is on a node that is drained': async (release, number) => {
    await Promise.all(neighbors(release, number).map((each) => release.restart(each)));
  },
};

const FAULTS = { ...MEMBER_FAULTS, ...NODE_FAULTS, 'loses its volume': losesVolume } as Record<
  string,
  Fault<LocalShards>
>;
const PLANNED = ['is stopped', 'is on a node that is drained'];

interface Round {
  /** The number of shards at its end. */
  readonly shards: number;
  readonly faults: readonly { number: number; name: string; delay: number }[];
}

/** At most one fault in each shard. Half of the rounds add or drain a shard meanwhile. */
function pick(release: LocalShards, random: () => number): Round {
  const one = <T>(choices: readonly T[]) => choices[Math.floor(random() * choices.length)];
  const before = release.groups.length;
  const isScaling = random() < 0.5;
  const shards = isScaling
    ? one([3, 4, 5].filter((count) => Math.abs(count - before) === 1))
    : before;
  // The shard that comes or goes takes part in every move, so it is the first to get a fault.
  const others = [0, 1, 2].sort(() => random() - 0.5);
  const groups = isScaling ? [Math.max(before, shards) - 1, ...others] : others;
  // Not promised: the target of a move loses its volume before its replica has the keys.
  const memberFaults = [...Object.keys(MEMBER_FAULTS), ...(isScaling ? [] : ['loses its volume'])];
  const isNode = random() < 0.3;
  const faults = groups.slice(0, isNode ? 1 : one([1, 1, 2, 2, 3])).map((group) => ({
    number: memberNumber(group, one([0, 1])),
    name: one(isNode ? Object.keys(NODE_FAULTS) : memberFaults),
    delay: random() * 5000,
  }));
  return { shards, faults };
}

async function play(run: ShardsRun, { shards, faults }: Round, random: () => number) {
  const { release } = run;
  const drainingShards = Math.max(0, release.groups.length - shards);
  if (shards !== release.groups.length) {
    await run.apply({ shards, drainingShards });
    await release.reported('moving', 180);
  }
  await Promise.all(
    faults.map(async ({ number, name, delay }) => {
      await sleep(delay);
      await FAULTS[name](release, number, random);
    }),
  );
  await run.expectEven(shards);
  await run.apply({ drainingShards: 0 });
}

test.each(['valkey-9.1', 'redis-8.8'])(
  `${minutes} minutes of random faults lose no old key on %s (seed ${seed})`,
  async (engineName) => {
    const random = randomNumbers(seed);
    const run = new ShardsRun({ engine: requireEngine(engineName) });
    const { release } = run;
    try {
      await run.start(OLD_KEYS);
      const end = Date.now() + minutes * 60_000;
      for (let count = 1; Date.now() < end; count++) {
        const round = pick(release, random);
        const names = round.faults.map(({ name }) => name);
        const title = [
          `round ${count}, ${release.groups.length} to ${round.shards} shards`,
          ...round.faults.map(({ number, name }) => `member ${number} ${name}`),
        ].join(', ');
        process.stderr.write(`${new Date().toISOString()} ${title}\n`);
        const report = await run.underLoad(`round ${count}`, () => play(run, round, random));

        // Reading all old keys takes too long for each round. The load has deleted its own.
        const masters = await release.settled();
        const sizes = await Promise.all(
          masters.map((each) => release.ask(each, (redis) => redis.dbsize())),
        );
        expect(sizes.reduce((sum, size) => sum + size)).toBeGreaterThanOrEqual(OLD_KEYS);

        // A crash may lose the last command of each connection. A master that returns just after
        // it was replaced takes writes until it hears of that; each is two commands.
        const crashes = names.filter((name) => !PLANNED.includes(name)).length;
        const comesBack = names.some((name) => AWAY.includes(name) || name.endsWith('cut off'));
        for (const [writer, lost] of lostCommands(report).entries())
          expect(lost).toBeLessThanOrEqual(
            crashes + (comesBack ? 2 * mostWritesWithin(4, report.ledger, writer) : 0),
          );
      }
      await run.expectOldKeys();
    } catch (error) {
      process.stderr.write(`seed ${seed} failed: ${error}\n${release.logs(200)}\n`);
      throw error;
    } finally {
      await release.close();
    }
  },
  minutes * 60_000 + 900_000,
);
