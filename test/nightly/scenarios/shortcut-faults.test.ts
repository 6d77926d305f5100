// Faults in which a script that promotes a replica could lose writes or split the Sentinels.
// test/unit/scripts/guards-shortcut.test.ts has a staged test of each guard.

import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { openReconnectingWriter } from '../../support/load';
import { LOGGED } from '../../support/logged';
import { awaitSuccessor, expectNoLoss } from '../../support/servers/events';
import type { Container } from '../../support/servers/kubelet';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import {
  amendFile,
  expectShortcut,
  interceptHook,
  repeatUntilLogged,
  replicasOf,
  TOOK_SHORTCUT,
} from '../../support/servers/shortcut';
import { withRelease } from '../../support/servers/with-release';

const ENGINE = 'redis-8.2';
const BURST = 7500;

const redisOf = (release: LocalRelease, ordinal: number) => release.pod(ordinal).container('redis');

/** Shell code for `interceptHook` that runs only before the transaction of the promotion. */
const beforePromotion = (code: string) => `case $input in *'NO ONE'*) ${code} ;; esac`;

/** Waits until a stopping master has logged a text, or has got past its hook without it. */
async function reaches(container: Container, text: string): Promise<boolean> {
  const hasEnded = () => [text, 'Received SIGTERM'].some((each) => container.log.includes(each));
  await until(text, 90, hasEnded, undefined, 5);
  return container.log.includes(text);
}

async function hang(container: Container, seconds: number): Promise<void> {
  container.signal('STOP');
  await sleep(seconds * 1000);
  container.signal('CONT');
}

/** Makes writes that `WAIT` confirms, and that one replica will lack for half a minute. */
async function outrun(release: LocalRelease, master: number, stale: number): Promise<void> {
  await release.warmedUp(master);
  release.network.throttle(stale, 2);
  expect(await release.burst(master, BURST)).toBe(BURST);
  const confirm = release.ask(master, (redis) =>
    redis.pipeline().set('burst:0', 'last').wait(1, 2500).exec(),
  );
  expect(await confirm).toEqual([
    [null, 'OK'],
    [null, 1],
  ]);
}

async function expectAllKeys(release: LocalRelease): Promise<void> {
  const master = await release.settled(120);
  expect(await release.ask(master, (redis) => redis.dbsize())).toBe(BURST);
}

test('a crash does not promote a stale replica because the best one is slow', () =>
  withRelease(ENGINE, {}, async (release) => {
    const master = await release.settled();
    const [stale, best] = replicasOf(release, master);
    await outrun(release, master, stale);
    await sleep(2500); // until Sentinel has read the offsets
    await Promise.all([hang(redisOf(release, best), 2), release.killRedis(master)]);
    await awaitSuccessor(release, master);
    release.network.unthrottle(stale);
    await expectAllKeys(release);
  }));

test('a stale replica is not elected if the successor of a planned stop then hangs', () =>
  withRelease(ENGINE, {}, async (release) => {
    const master = await release.settled();
    const [best, stale] = replicasOf(release, master);
    await outrun(release, master, stale);
    const stopping = redisOf(release, master);
    const restarted = release.restart(master);
    await reaches(stopping, TOOK_SHORTCUT);
    await Promise.all([hang(redisOf(release, best), 12), restarted]);
    release.network.unthrottle(stale);
    await expectAllKeys(release);
  }));

test('no Sentinel is told of a successor that hangs before its promotion', () =>
  withRelease(ENGINE, {}, (release) =>
    repeatUntilLogged(release, 'promoting', () =>
      expectNoLoss(release, async (master) => {
        const [successor, other] = replicasOf(release, master);
        const stopping = redisOf(release, master);
        const wait = 'until [ -e /etc/redis/go-on ]; do sleep 0.01; done';
        interceptHook(release, master, beforePromotion(`log promoting; ${wait}`));
        const stopped = release.stop(master);
        if (await reaches(stopping, 'promoting')) {
          redisOf(release, successor).signal('STOP');
          amendFile(release, master, 'go-on', '');
          await awaitSuccessor(release, master);
          expect(await release.named(other)).toBe(other);
          redisOf(release, successor).signal('CONT');
        }
        await stopped;
        release.start(master);
      }),
    ),
  ));

type Moment = (release: LocalRelease, stopping: Container, other: number) => Promise<unknown>;

const LATE_MOMENTS: Record<string, Moment> = {
  'while the hook falls back': (_, stopping) => reaches(stopping, LOGGED.rejectingWrites),
  'when Sentinel has just promoted another replica': (release, _, other) =>
    until('that', 60, async () => (await release.masters()).includes(other), undefined, 5),
  'when the other replica takes writes': (release, _, other) =>
    until('that', 60, () => release.ask(other, (redis) => redis.set('greeting', 'hello'))),
};

/** The hook's promotion times out, and the test sends it later. Sentinel prefers the other replica. */
async function promoteLate(release: LocalRelease, master: number, moment: Moment): Promise<void> {
  const [successor, other] = replicasOf(release, master);
  const stopping = redisOf(release, master);
  const delay = `echo "$input" | sed 's/^/late: /' >&2; log delayed; sleep 1; return 124`;
  const prefer = `redis_ok ${release.network.address(other)} CONFIG SET replica-priority 10`;
  interceptHook(release, master, beforePromotion(`${prefer}; ${delay}`));
  const restarted = release.restart(master);
  if (!(await reaches(stopping, 'delayed'))) return restarted;

  await moment(release, stopping, other);
  const lines = [...stopping.log.matchAll(/^late: (?!MULTI|EXEC)(.*)/gm)];
  const commands = lines.map(([, line]) => ['call', ...line.split(' ')]);
  const replies = await release.ask(successor, (redis) => redis.multi(commands).exec());
  expect(replies?.[0]).toEqual([null, 'OK']);
  await restarted;
  await until('one master', 90, async () => (await release.masters()).length === 1);
  await until('the usual priority', 60, () =>
    release.ask(other, async (redis) => {
      const isPreferred = (await redis.info()).includes('slave_priority:10\r');
      return !isPreferred || redis.config('SET', 'replica-priority', 99);
    }),
  );
}

test.each(Object.entries(LATE_MOMENTS))(
  'a promotion that runs late, %s, loses nothing, also through the proxy',
  (_, moment) => {
    const programs = dirname(process.env.TEST_HAPROXY ?? '');
    return withRelease(ENGINE, { redis: { proxy: {} }, programs }, async (release) => {
      release.runProxy();
      const proxy = { host: release.proxyAddress, port: 6379 };
      const connect = () => openReconnectingWriter(proxy, release.connection);
      const load = await release.load({ writers: 2, connect });
      await repeatUntilLogged(release, 'delayed', () =>
        expectNoLoss(release, (master) => promoteLate(release, master, moment)),
      );
      await load.steady();
      expect((await load.finish()).lost).toBe(0);
    });
  },
);

test('the shortcut outranks a failover whose leader died before it told anyone', () =>
  withRelease(ENGINE, {}, (release) =>
    repeatUntilLogged(release, TOOK_SHORTCUT, async (master) => {
      const { network } = release;
      const [successor, leader] = replicasOf(release, master);
      await release.warmedUp(master);
      const sentinel = release.pod(leader).container('sentinel');
      sentinel.shouldRestart = false;
      sentinel.signal('KILL');
      await until("the leader's end", 60, () => !sentinel.isUp);

      // It had won the next epoch, and saved its own pod as the master.
      const file = join(release.pod(leader).volume('run'), 'shared/sentinel.conf');
      const saved = readFileSync(file, 'utf8');
      const epoch = Number(/current-epoch (\d+)/.exec(saved)?.[1] ?? 0) + 1;
      const request = [network.address(master), '6379', String(epoch), 'a'.repeat(40)];
      for (const voter of [master, successor])
        await release.askSentinel(voter, 'IS-MASTER-DOWN-BY-ADDR', ...request);
      const won = saved
        .replace(/^sentinel (current|config)-epoch .*\n/gm, '')
        .replace(/^(sentinel monitor redis) \S+/m, `$1 ${network.address(leader)}`);
      const epochs = `sentinel current-epoch ${epoch}\nsentinel config-epoch redis ${epoch}\n`;
      writeFileSync(file, won + epochs);

      await release.ask(successor, (redis) => redis.config('SET', 'replica-priority', 10));
      await release.restart(master);
      await until('the successor', 60, async () => (await release.named(successor)) === successor);
      sentinel.shouldRestart = true;
      sentinel.run();
      expect(await release.settled()).toBe(successor);
      expect(sentinel.log).toContain(`the master is ${network.address(leader)}`);
    }),
  ));

test('no replica needs a full sync if it is slow to learn of the promotion', () => {
  const redisConfig = { 'repl-ping-replica-period': '1' };
  return withRelease(ENGINE, { redis: { redisConfig } }, (release) =>
    expectShortcut(release, (master) => {
      // The old master keeps its other replica for longer than the time between two PINGs.
      amendFile(release, master, 'library.sh', 'case $0 in *step-down.sh) sleep 3 ;; esac');
      interceptHook(release, master, 'case $input in WAIT*REPLICAOF*) sleep 1.5 ;; esac');
    }),
  );
});

/** Shell code for `interceptHook` that gives some hellos a field that no Sentinel expects. */
const garble = (pattern: string) => `input=$(echo "$input" | sed '/${pattern}/ s/$/,unknown/')`;

test('if the Sentinels drop the hello of the promotion, a failover still follows', () =>
  withRelease(ENGINE, {}, (release) =>
    repeatUntilLogged(release, LOGGED.tooFewSwitched, () =>
      expectNoLoss(release, (master) => {
        interceptHook(release, master, garble('hello.*,6379,[1-9]'));
        return release.restart(master);
      }),
    ),
  ));
