import { closeSync, openSync, rmSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { requireEngine } from '../../support/servers/engines';
import { killHelper, RESET, SYN } from '../../support/servers/gray-failures';
import { until } from '../../support/servers/poll';
import {
  AWAY,
  COMMON_FAULTS,
  type Fault,
  losesVolume,
  minutes,
  mostWritesWithin,
  randomNumbers,
  seed,
} from '../../support/servers/random-faults';
import { LocalRelease } from '../../support/servers/release';

// Faults in a random order, several at once, under load. After each round one master is there, and
// nothing is lost that was promised.
//   RANDOM_MINUTES=15 TEST_SEED=7 npm run test:nightly -- random
// With RANDOM_ONLY=away, the only faults are hangs and those of the network.

const HELPERS = ['heartbeat', 'reconcile', 'watch', 'elections', 'fence', 'failover'].map(
  (name) => `${name}.sh`,
);

const randomUpTo = (highest: number, random: () => number) => Math.floor(random() * (highest + 1));

/** Applies an nftables rule between a member and the others, in one direction or in both. */
function grayNetwork(
  rule: (random: () => number) => readonly [string, string?],
): Fault<LocalRelease> {
  return async ({ network, numbers }, ordinal, random) => {
    const others = numbers.filter((number) => number !== ordinal);
    const direction = random();
    if (direction < 2 / 3) network.filter([ordinal], others, ...rule(random));
    if (direction > 1 / 3) network.filter(others, [ordinal], ...rule(random));
    await sleep(random() * 12_000);
    network.heal();
  };
}

const FAULTS: Record<string, Fault<LocalRelease>> = {
  ...COMMON_FAULTS,
  'loses its Sentinel': async (release, ordinal) =>
    release.pod(ordinal).container('sentinel').signal('KILL'),
  hangs: async (release, ordinal, random) => {
    const container = release.pod(ordinal).container(random() < 0.7 ? 'redis' : 'sentinel');
    container.signal('STOP');
    await sleep(random() * 9000);
    container.signal('CONT');
  },
  'loses packets': grayNetwork((random) => [`numgen random mod 100 < ${randomUpTo(30, random)}`]),
  'gets no new connections': grayNetwork(() => [SYN]),
  'has its connections reset': grayNetwork(() => RESET),
  'loses a helper': async (release, ordinal, random) => {
    const helper = HELPERS[randomUpTo(HELPERS.length - 1, random)];
    // It may be starting again just now.
    await until('the kill', 60, () => killHelper(release, ordinal, helper).then(() => true));
  },
  'has a stalled volume': async (release, ordinal, random) => {
    release.freeze(ordinal);
    await sleep(random() * 9000);
    release.thaw(ordinal);
  },
  'has a full volume': async (release, ordinal, random) => {
    const file = join(release.folder, `data-${ordinal}`, 'filler');
    fill(file);
    await sleep(random() * 5000);
    rmSync(file, { force: true });
    // The file can have a gap now, as docs/runbooks/README.md and the README in the pod say, with
    // what to do.
    await release.pod(ordinal).container('redis').exec(['sh', '/etc/redis/cli.sh', 'BGREWRITEAOF']);
    await until('the file is written anew', 60, async () =>
      (await release.ask(ordinal, (redis) => redis.info('persistence'))).includes(
        'aof_rewrite_in_progress:0',
      ),
    );
  },
};

/** A round of its own, because under lag only a planned stop promises to lose nothing. */
async function stopsUnderLag(
  release: LocalRelease,
  _: number,
  random: () => number,
): Promise<void> {
  const master = await release.settled();
  const replicas = [0, 1, 2].filter((ordinal) => ordinal !== master);
  for (const ordinal of replicas) release.network.throttle(ordinal, 4 + Math.floor(random() * 12));
  await release.burst(master, 1000 + Math.floor(random() * 4000));
  await sleep(200); // the writers' latest writes queue behind the burst
  await release.restart(master);
  for (const ordinal of replicas) release.network.unthrottle(ordinal);
}

const isOnlyAway = process.env.RANDOM_ONLY === 'away';
const LAG = 'lags while the master stops';

test.each(['valkey-9.1', 'redis-8.2'])(
  `${minutes} minutes of random faults lose nothing on %s (seed ${seed})`,
  async (engineName) => {
    const random = randomNumbers(seed);
    const release = new LocalRelease({ engine: requireEngine(engineName), volumeMegabytes: 256 });
    const history: string[] = [];
    try {
      release.start();
      await release.settled();
      const end = Date.now() + minutes * 60_000;
      for (let round = 1; Date.now() < end; round++) {
        const before = await release.settled();
        const load = await release.load();
        await load.steady();
        const plan = pick(random);
        history.push(
          `${new Date().toISOString()} round ${round}: ` +
            `${plan.map(({ ordinal, name }) => `redis-${ordinal} ${name}`).join(', ')}`,
        );
        process.stderr.write(`${history.at(-1)}\n`);
        await Promise.all(
          plan.map(async ({ ordinal, name, delay }) => {
            await sleep(delay);
            await (FAULTS[name] ?? (name === LAG ? stopsUnderLag : losesVolume))(
              release,
              ordinal,
              random,
            );
          }),
        );
        await release.settled(120);
        await load.steady({ deadlineMilliseconds: 60_000 });
        const master = await release.settled();
        expect(await release.masters()).toEqual([master]);
        const report = await load.finish();
        // A crash may lose the write that a connection has under way, and each fault may end in
        // one. Sentinel replaces a master that hangs, is cut off or has a full volume. If that one
        // is back in this moment, it takes writes for up to five seconds, and loses them. The same
        // happens if both others are away, and the master ends before they are back.
        const comesBack = plan.some(
          ({ ordinal, name }) =>
            ordinal === before && [...AWAY, 'has a full volume'].includes(name),
        );
        const away = plan.filter(
          ({ ordinal, name }) => ordinal !== before && AWAY.includes(name),
        ).length;
        const seconds = secondsOfLostWrites(comesBack, away);
        if (plan.every(({ name }) => name === LAG || name === 'is stopped'))
          expect(report.lost).toBe(0);
        for (const [writer, lost] of report.lostPerWriter.entries())
          expect(lost).toBeLessThanOrEqual(
            plan.length + mostWritesWithin(seconds, load.ledger, writer),
          );
      }
    } catch (error) {
      process.stderr.write(
        `seed ${seed} failed: ${error}\n${history.slice(-3).join('\n')}\n${release.logs(200)}\n`,
      );
      throw error;
    } finally {
      await release.close();
    }
  },
  minutes * 60_000 + 300_000,
);

interface Planned {
  readonly ordinal: number;
  readonly name: string;
  readonly delay: number;
}

/** One to three members, each with a fault of its own, within five seconds. */
function pick(random: () => number): Planned[] {
  const members = [0, 1, 2].sort(() => random() - 0.5);
  if (!isOnlyAway && random() < 0.1)
    return [{ ordinal: members[0], name: 'loses its volume', delay: 0 }];
  if (!isOnlyAway && random() < 0.15) return [{ ordinal: members[0], name: LAG, delay: 0 }];
  const names = isOnlyAway ? AWAY : Object.keys(FAULTS);
  const count = [1, 1, 2, 2, 3][Math.floor(random() * 5)];
  const plan = members.slice(0, count).map((ordinal) => ({
    ordinal,
    name: names[Math.floor(random() * names.length)],
    delay: random() * 5000,
  }));
  // Not promised: two members end together, and the third one, which was behind, is all that is
  // left.
  const behind = plan.filter(({ name }) => AWAY.includes(name)).length;
  const ended = plan.filter(({ name }) =>
    ['is stopped', 'is deleted by force', 'is killed', 'loses its redis'].includes(name),
  ).length;
  return behind > 0 && ended > 1 ? pick(random) : plan;
}

function fill(file: string): void {
  const opened = openSync(file, 'w');
  const block = Buffer.alloc(1024 * 1024);
  try {
    for (;;) writeSync(opened, block);
  } catch {
    // full
  } finally {
    closeSync(opened);
  }
}

/** For how long a replaced master may take writes that are lost. */
function secondsOfLostWrites(masterComesBack: boolean, replicasAway: number): number {
  // A replica that missed the failover follows the old master until Sentinel corrects it: a second
  // to see that it is back, five of failover.timeout, and a second until the next look.
  if (masterComesBack && replicasAway > 0) return 7;
  return masterComesBack || replicasAway === 2 ? 5 : 0;
}
