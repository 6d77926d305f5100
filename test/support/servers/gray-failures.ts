// Faults in which the master is neither up nor down, and what each may cost. Every fault
// ends by itself, and proves that it happened.

import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis as Client } from 'ioredis';
import { field, type LoadReport } from '../load';
import { createWriter, followMaster, openMember } from '../load/connection';
import { LOGGED } from '../logged';
import { awaitSuccessor } from './events';
import { TEST_HOST } from './network';
import { until } from './poll';
import { mostWritesWithin } from './random-faults';
import type { LocalRelease, LocalReleaseProps } from './release';
import { replicasOf } from './shortcut';

interface Scene {
  readonly release: LocalRelease;
  readonly master: number;
  readonly replicas: number[];
}

export interface GrayFailure {
  run(scene: Scene): Promise<unknown>;
  /** The changes of the master. */
  readonly switches: number;
  /** The containers that restart. */
  readonly restarts: number;
  /** Whether it is just as right to keep the master, and to restart nothing. */
  readonly mayKeepMaster?: boolean;
  /** A master that is kept, but pauses its writes for longer than this in all, does not serve. */
  readonly pausedSeconds?: number;
  /**
   * Each connection may lose the write that it has under way, and those of this many seconds. That
   * is below what `min-replicas-max-lag` alone would lose. @default - nothing is lost
   */
  readonly lostSeconds?: number;
  /** Whether the master's connections go silent, which a client needs a timeout to notice. */
  readonly needsTimeouts?: boolean;
}

/** What a release needs for these faults. */
export const GRAY_PROPS = {
  redis: { redisConfig: { 'enable-debug-command': 'yes' } },
  volumeMegabytes: 256,
} satisfies Partial<LocalReleaseProps>;

const KEPT = { switches: 0, restarts: 0 };
const CUT_OFF = { switches: 1, restarts: 0, lostSeconds: 1.5 };
export const RESET = ['meta l4proto tcp', 'reject with tcp reset'] as const;
export const SYN = 'tcp flags & (syn|ack) == syn';

/** As ioredis by default: no timeout, and a command is sent again if its connection ends. */
function repeatingClient({ connection }: LocalRelease): Client {
  const defaults = { autoResendUnfulfilledCommands: true, maxRetriesPerRequest: null };
  return followMaster({ ...connection, isPatient: true }, defaults).on('error', () => undefined);
}

/** The servers' kernel still accepts connections. */
async function stall({ release, master }: Scene, milliseconds: number, names: string[]) {
  const containers = names.map((name) => release.pod(master).container(name));
  for (const container of containers) container.signal('STOP');
  await sleep(milliseconds);
  for (const container of containers) container.signal('CONT');
}

function filterBothWays({ release, master, replicas }: Scene, ...rule: [string, string?]): void {
  release.network.filter([master], replicas, ...rule);
  release.network.filter(replicas, [master], ...rule);
}

/** Longer than this release's `downAfter`. */
async function secondsToHang({ release, master }: Scene): Promise<number> {
  const [, threshold] = (await release.ask(master, (redis) =>
    redis.config('GET', 'busy-reply-threshold'),
  )) as string[];
  return Number(threshold) / 1000 + 2;
}

/** Long enough for a second failover, and for `min-replicas-max-lag`. */
async function outlastFailover({ release, master }: Scene): Promise<void> {
  await awaitSuccessor(release, master);
  await sleep(4000);
}

const cutOneWay = (cut: (scene: Scene) => void): GrayFailure => ({
  ...CUT_OFF,
  async run(scene) {
    cut(scene);
    await outlastFailover(scene);
  },
});

const packetLoss = (percent: number): GrayFailure => ({
  ...CUT_OFF,
  mayKeepMaster: true,
  pausedSeconds: 10,
  // Replicas that lose packets are seconds behind.
  lostSeconds: 5,
  async run(scene) {
    filterBothWays(scene, `numgen random mod 100 < ${percent}`);
    await sleep(25_000);
  },
});

/** Counts the connections that the master's pod opens to the replicas, and loses one attempt. */
const lostSyn = (nth: number): GrayFailure => ({
  switches: 1,
  restarts: 1,
  lostSeconds: 0,
  async run({ release, master, replicas }) {
    release.network.filter([master], replicas, `${SYN} numgen inc mod 1000 == ${nth}`);
    await release.killRedis(master);
    await awaitSuccessor(release, master);
  },
});

const roundTrip = (milliseconds: number, event: GrayFailure): GrayFailure => ({
  ...event,
  async run(scene) {
    const { network, numbers } = scene.release;
    network.delay(numbers, numbers, milliseconds / 2);
    await sleep(3000);
    await event.run(scene);
  },
});

const plannedStop: GrayFailure = {
  switches: 1,
  restarts: 0,
  run: ({ release, master }) => release.restart(master),
};

const nodeFailure: GrayFailure = {
  ...CUT_OFF,
  needsTimeouts: true,
  async run(scene) {
    const { release, master, replicas } = scene;
    release.network.cut(master, [...replicas, TEST_HOST]);
    await outlastFailover(scene);
  },
};

export async function killHelper(
  release: LocalRelease,
  member: number,
  script: string,
): Promise<void> {
  const results = await Promise.all(
    release
      .pod(member)
      .containers.map((container) =>
        container.exec(['pkill', '-KILL', '--oldest', '-f', `^sh /etc/redis/${script}`]),
      ),
  );
  assert(
    results.some(({ code }) => code === 0),
    `${script} does not run`,
  );
}

function awaitLog({ release }: Scene, members: number[], text: string): Promise<number> {
  const logOf = (member: number) => release.pod(member).containers.map(({ log }) => log);
  const count = (member: number) => logOf(member).join('').split(text).length;
  const before = members.map(count);
  const find = () => {
    const member = members.find((each, index) => count(each) > before[index]);
    return member !== undefined && { member };
  };
  return until(text, 60, find, undefined, 5).then(({ member }) => member);
}

/** The master is cut off from its replicas, and a helper is killed where this text is logged. */
const killedInCut = (script: string, text: string): GrayFailure => ({
  ...CUT_OFF,
  lostSeconds: 5,
  async run(scene) {
    const { release, master, replicas } = scene;
    const logged = awaitLog(scene, release.numbers, text);
    release.network.cut(master, replicas);
    await killHelper(release, await logged, script);
    await outlastFailover(scene);
  },
});

export const GRAY_FAILURES: Record<string, GrayFailure> = {
  'a slow command that its client repeats': {
    switches: 1,
    restarts: 1,
    async run(scene) {
      const client = repeatingClient(scene.release);
      const reply = client.call('DEBUG', 'SLEEP', await secondsToHang(scene));
      const outcome = await Promise.race([reply, sleep(90_000, 'no reply', { ref: false })]);
      client.disconnect();
      assert.equal(outcome, 'OK');
    },
  },

  'all volumes stall for 15 s': {
    switches: 1,
    restarts: 1,
    async run({ release }) {
      for (const member of release.numbers) release.freeze(member);
      await sleep(15_000);
      for (const member of release.numbers) release.thaw(member);
    },
  },

  'only new connections fail, and the master stalls twice': {
    ...KEPT,
    async run(scene) {
      filterBothWays(scene, SYN);
      await stall(scene, 700, ['redis', 'sentinel']);
      await sleep(1000);
      await stall(scene, 1000, ['redis']);
      await sleep(5000);
    },
  },

  'only new connections fail, Sentinel restarts, and the master stalls': {
    ...KEPT,
    async run(scene) {
      filterBothWays(scene, SYN);
      await killHelper(scene.release, scene.master, 'watch.sh');
      await sleep(2000);
      await stall(scene, 600, ['redis']);
      await sleep(4000);
    },
  },

  'the accept queues of a busy pod fill up': {
    ...KEPT,
    async run(scene) {
      const host = scene.release.network.address(scene.master);
      const stalled = stall(scene, 2800, ['redis', 'sentinel']);
      const crowd = [6379, 26379].flatMap((port) =>
        Array.from({ length: 700 }, () => connect(port, host).on('error', () => undefined)),
      );
      await stalled;
      await sleep(1000);
      for (const socket of crowd) socket.destroy();
    },
  },

  'the master is cut off at maxclients': {
    ...CUT_OFF,
    async run(scene) {
      const { release, master, replicas } = scene;
      const address = { host: release.network.address(master), port: 6379 };
      const admin = openMember(address, release.client);
      // Below the connections that are open, as if a waiting client took each place that comes free.
      await admin.config('SET', 'maxclients', 5);
      await assert.rejects(release.ask(master, (redis) => redis.ping()));
      release.network.cut(master, replicas);
      await outlastFailover(scene);
      await admin.config('SET', 'maxclients', 10_000).finally(() => admin.disconnect());
    },
  },

  'connections to the master fail': cutOneWay(({ release, master, replicas }) =>
    release.network.filter(replicas, [master], 'tcp dport { 6379, 26379 }'),
  ),
  "connections to the master's Redis alone fail": {
    ...cutOneWay(({ release, master, replicas }) =>
      release.network.filter(replicas, [master], 'tcp dport 6379'),
    ),
    lostSeconds: 2.5,
  },
  "the master's packets are lost": cutOneWay(({ release, master, replicas }) =>
    release.network.filter([master], replicas),
  ),
  'packets to the master are lost': cutOneWay(({ release, master, replicas }) =>
    release.network.filter(replicas, [master]),
  ),

  'a Sentinel that has lost the master gets an order': {
    ...KEPT,
    async run(scene) {
      const { release, master, replicas } = scene;
      const isDown = awaitLog(scene, [replicas[0]], '+sdown master');
      release.network.cut(master, [replicas[0]]);
      await isDown;
      await sleep(500);
      assert.equal(await release.askSentinel(replicas[0], 'FAILOVER', 'redis'), 'OK');
      await sleep(5000);
    },
  },

  // Two connections each to compare the replicas, reserve an epoch and announce; one to promote,
  // one to point the other replica, and one to wait for it.
  ...Object.fromEntries(
    Array.from({ length: 9 }, (_, nth) => [`a crash loses SYN ${nth + 1}`, lostSyn(nth)]),
  ),

  '15% of the packets are lost': packetLoss(15),
  '30% of the packets are lost': packetLoss(30),

  'a planned stop with round trips of 50 ms': roundTrip(50, plannedStop),
  'a planned stop with round trips of 200 ms': roundTrip(200, plannedStop),
  'a node fails with round trips of 50 ms': roundTrip(50, nodeFailure),
  'a node fails with round trips of 200 ms': roundTrip(200, nodeFailure),
  'a node fails': nodeFailure,

  'a blip of 0.5 s resets the connections': {
    ...CUT_OFF,
    mayKeepMaster: true,
    async run(scene) {
      const { release, master } = scene;
      const countSyncs = async () =>
        field(await release.ask(master, (redis) => redis.info()), 'sync_partial_ok');
      const before = await countSyncs();
      filterBothWays(scene, ...RESET);
      await sleep(500);
      release.network.heal();
      const hasReconnected = async () =>
        (await countSyncs()) !== before || (await release.named(master)) !== master;
      await until('a new connection', 60, hasReconnected);
    },
  },

  'heartbeat.sh is killed in its pause': {
    ...CUT_OFF,
    mayKeepMaster: true,
    async run(scene) {
      const { release, master, replicas } = scene;
      const paused = awaitLog(scene, [master], LOGGED.cutOff);
      release.network.cut(master, replicas);
      await paused;
      await sleep(200);
      await killHelper(release, master, 'heartbeat.sh');
    },
  },
  'watch.sh is killed while a pod is gone': killedInCut('watch.sh', LOGGED.masterIsGone),
  'elections.sh is killed in an election': killedInCut('elections.sh', '+try-failover'),
  'fence.sh is killed in a promotion': killedInCut('fence.sh', '+selected-slave'),

  'failover.sh is killed in a crash': {
    switches: 1,
    restarts: 1,
    lostSeconds: 0,
    async run({ release, master }) {
      await release.killRedis(master);
      await killHelper(release, master, 'failover.sh');
      await awaitSuccessor(release, master);
    },
  },

  'reconcile.sh is killed before it has released a replica': {
    switches: 0,
    restarts: 0,
    async run({ release, replicas: [replica] }) {
      await killHelper(release, replica, 'reconcile.sh');
      await release.ask(replica, (redis) =>
        redis.config('SET', 'replica-priority', '0', 'replica-announced', 'no'),
      );
    },
  },
};

/** Runs a fault under writes, checks what it cost, and returns the figures. */
export async function expectSurvival(release: LocalRelease, failure: GrayFailure) {
  const master = await release.settled();
  await release.warmedUp(master);
  const clients = failure.needsTimeouts
    ? {}
    : { connect: () => createWriter(repeatingClient(release)) };
  const load = await release.load({ witness: true, ...clients });
  const count = release.startCounting();
  let report: LoadReport;
  try {
    await failure.run({ release, master, replicas: replicasOf(release, master) });
    assert(!release.network.hasIdleFilters, 'the fault has missed every packet');
    release.network.heal();
    await load.steady({ deadlineMilliseconds: 90_000 });
    const next = await release.settled(90);
    assert.deepEqual([...(await release.masters())], [next]);
    report = await load.finish();
  } finally {
    await load.stop();
  }

  const { switches, restarts } = count();
  const stalled = Math.round(report.stalls.reduce((sum, each) => sum + each.milliseconds, 0));
  const figures =
    `${switches} failovers, ${restarts} restarts, ${report.lost} lost, ${report.errors} errors, ` +
    `longest stall ${Math.round(report.longestStallMs)} ms, all stalls ${stalled} ms`;
  const expected = failure.mayKeepMaster && switches === 0 ? KEPT : failure;
  assert(switches === expected.switches && restarts === expected.restarts, figures);
  assert(switches > 0 || stalled <= (failure.pausedSeconds ?? Infinity) * 1000, figures);
  assert.equal(report.lostConfirmed, 0, figures);
  for (const [writer, lost] of report.lostPerWriter.entries()) {
    const { lostSeconds } = failure;
    const allowed =
      lostSeconds === undefined ? 0 : 1 + mostWritesWithin(lostSeconds, load.ledger, writer);
    assert(lost <= allowed, figures);
  }
  assert(!release.logs(Infinity).includes(' +tilt '), 'a Sentinel went into TILT');
  return figures;
}
