// Every trigger of a failover against every state of a replica. Each commit runs one cell of each
// trigger, and the night all of them, on both engines.

import { setTimeout as sleep } from 'node:timers/promises';
import { field } from '../../support/load';
import { LOGGED } from '../../support/logged';
import { awaitSuccessor } from '../../support/servers/events';
import { SLOW_SCRIPT } from '../../support/servers/fence';
import { ForeignReplica } from '../../support/servers/foreign-replica';
import { TEST_HOST } from '../../support/servers/network';
import { until } from '../../support/servers/poll';
import { type LocalRelease, PASSWORD } from '../../support/servers/release';
import { withRelease } from '../../support/servers/with-release';
import { isNightly, nightlyEngine } from '../../support/tier';

interface Scene {
  readonly release: LocalRelease;
  readonly master: number;
  /** The replica that is in the state. */
  readonly odd: number;
  readonly healthy: number;
}

/** Puts the odd replica into a state, and returns how to end it. */
type State = (scene: Scene) => Promise<() => unknown>;

const prefer = ({ release, odd }: Scene) =>
  release.ask(odd, (redis) => redis.config('SET', 'replica-priority', 1));

// Sentinel prefers the replicas that lag or are disconnected too, which is the worst case.
const STATES = {
  healthy: async () => () => undefined,

  async preferred(scene) {
    await prefer(scene);
    await sleep(1200); // until Sentinel has read it
    return () => undefined;
  },

  async lagging(scene) {
    const { release, master, odd } = scene;
    await STATES.preferred(scene);
    release.network.throttle(odd, 2);
    await release.burst(master, 800);
    return () => release.network.unthrottle(odd);
  },

  async disconnected(scene) {
    const { release, odd } = scene;
    await STATES.preferred(scene);
    await release.ask(odd, (redis) =>
      redis
        .multi()
        .config('SET', 'masterauth', 'x')
        .call('CLIENT', 'KILL', 'TYPE', 'master')
        .exec(),
    );
    return () => release.ask(odd, (redis) => redis.config('SET', 'masterauth', PASSWORD));
  },

  async silent({ release, odd }) {
    const redis = release.pod(odd).container('redis');
    redis.signal('STOP');
    return () => redis.signal('CONT');
  },

  async foreign({ release, master }) {
    const foreigner = await ForeignReplica.attach(release, master);
    return async () => {
      const info = await until('its INFO', 60, () => foreigner.info()).finally(() =>
        foreigner.end(),
      );
      expect(field(info, 'role')).toBe('slave');
    };
  },
} satisfies Record<string, State>;

interface Trigger {
  /** Returns when the master has been replaced, or the failover was refused. */
  run(scene: Scene): Promise<unknown>;
  /** Whether it keeps writes that no replica had yet. */
  readonly isLossless?: boolean;
  /** Whether the master keeps its data in memory, and so needs no full sync. */
  readonly isOrder?: boolean;
}

async function order({ release, master }: Scene, sentinels: number[]): Promise<void> {
  const send = (sentinel: number) =>
    release.askSentinel(sentinel, 'FAILOVER', 'redis').catch(String);
  expect(await Promise.all(sentinels.map(send))).toContain('OK');
  const isOver = async () =>
    (await release.named(master)) !== master ||
    release.logs(Infinity).split(LOGGED.canceledFailover).length > sentinels.length;
  await until('the end of the order', 60, isOver);
}

const TRIGGERS = {
  'a planned stop': {
    isLossless: true,
    async run({ release, master }) {
      await release.stop(master);
      await awaitSuccessor(release, master);
      release.start(master);
    },
  },

  'a crash': {
    async run({ release, master }) {
      await release.killRedis(master);
      await awaitSuccessor(release, master);
    },
  },

  'a forced deletion': {
    async run({ release, master }) {
      await release.forceStop(master);
      await awaitSuccessor(release, master);
      release.start(master);
    },
  },

  'a dead node': {
    async run({ release, master, odd, healthy }) {
      release.network.cut(master, [odd, healthy, TEST_HOST]);
      await release.crash(master);
      await awaitSuccessor(release, master);
      release.network.heal();
      release.start(master);
    },
  },

  // The writes that wait for it must not get OK.
  'a hang': {
    async run({ release, master }) {
      const redis = release.pod(master).container('redis');
      redis.signal('STOP');
      await awaitSuccessor(release, master);
      expect(redis.restarts).toBe(1);
    },
  },

  'a long script': {
    isLossless: true,
    async run({ release, master }) {
      const script = release.ask(master, (redis) => redis.eval(SLOW_SCRIPT, 1, 'script', 30_000), {
        commandTimeout: 60_000,
      });
      await expect(script).rejects.toThrow();
      await awaitSuccessor(release, master);
    },
  },

  'SENTINEL FAILOVER at one Sentinel': {
    isLossless: true,
    isOrder: true,
    run: (scene) => order(scene, [scene.healthy]),
  },

  'SENTINEL FAILOVER at all': {
    isLossless: true,
    isOrder: true,
    run: (scene) => order(scene, scene.release.numbers),
  },

  "Redis's own FAILOVER": {
    isLossless: true,
    isOrder: true,
    async run({ release, master, healthy }) {
      const target = release.network.address(healthy);
      await release.ask(master, (redis) => redis.call('FAILOVER', 'TO', target, '6379'));
      await awaitSuccessor(release, master);
    },
  },
} satisfies Record<string, Trigger>;

type Cell = [keyof typeof TRIGGERS, keyof typeof STATES, string];

const SAMPLE: Cell[] = [
  ['a planned stop', 'foreign', 'valkey-9.1'],
  ['a crash', 'lagging', 'redis-8.2'],
  ['a forced deletion', 'silent', 'redis-8.2'],
  ['a dead node', 'disconnected', 'valkey-9.1'],
  ['a hang', 'healthy', 'redis-8.2'],
  ['a long script', 'preferred', 'valkey-9.1'],
  ['SENTINEL FAILOVER at one Sentinel', 'disconnected', 'redis-8.2'],
  ['SENTINEL FAILOVER at all', 'healthy', 'valkey-9.1'],
  ["Redis's own FAILOVER", 'preferred', 'redis-8.2'],
];

const ALL = Object.keys(TRIGGERS).flatMap((trigger) =>
  Object.keys(STATES).map((state) => [trigger, state, nightlyEngine] as Cell),
);

async function countFullSyncs(release: LocalRelease, ordinal: number): Promise<number> {
  const stats = await until('INFO', 60, () => release.ask(ordinal, (redis) => redis.info()));
  return Number(field(stats, 'sync_full'));
}

test.each(isNightly ? ALL : SAMPLE)('%s, with a %s replica, on %s', (name, state, engine) =>
  withRelease(engine, {}, async (release) => {
    const trigger: Trigger = TRIGGERS[name];
    const master = await release.settled();
    const scene = { release, master, odd: (master + 1) % 3, healthy: (master + 2) % 3 };
    const load = await release.load({ isPatient: name === 'a hang' });
    await release.warmedUp(master);
    const fullSyncs = await Promise.all(release.numbers.map((n) => countFullSyncs(release, n)));

    const count = release.startCounting();
    const endState = await STATES[state](scene);
    await release.ask(master, (redis) => redis.set('replicated', 'yes'));
    await until('the write', 60, () => release.ask(scene.healthy, (r) => r.get('replicated')));
    await trigger.run(scene).finally(endState);

    await load.steady({ deadlineMilliseconds: 90_000 });
    const next = await release.settled(90);
    expect(await release.masters()).toEqual([next]);
    expect(await release.ask(next, (redis) => redis.get('replicated'))).toBe('yes');
    const { lost } = await load.finish();
    if (trigger.isLossless) expect(lost).toBe(0);
    const { switches, restarts } = count();
    expect(switches).toBeLessThanOrEqual(1);
    expect(restarts).toBeLessThanOrEqual(trigger.isOrder ? 0 : 1);
    // Only a replica that lacks writes is a reason to refuse an order.
    if (['healthy', 'preferred', 'foreign'].includes(state)) expect(next).not.toBe(master);
    // A silent replica misses the failover, and may copy the restarted former master at first.
    const afterRestart = state === 'silent' ? 2 : 1;
    const needed = trigger.isOrder ? 0 : afterRestart;
    expect((await countFullSyncs(release, next)) - fullSyncs[next]).toBeLessThanOrEqual(needed);
  }),
);
