// Sentinel replaces a master that still runs: on every engine, and under hard conditions.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis as Client } from 'ioredis';
import { LOGGED } from '../../support/logged';
import { awaitSuccessor } from '../../support/servers/events';
import { expectDrill, expectHonestScript, orderFailover } from '../../support/servers/fence';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { amendFile } from '../../support/servers/shortcut';
import { withRelease, withStarvedTls } from '../../support/servers/with-release';

test.each(['redis-7.0', 'redis-8.6', 'valkey-8.1', 'valkey-9.1'])(
  'SENTINEL FAILOVER loses nothing on any Sentinel of %s',
  (engine) =>
    withRelease(engine, {}, async (release) => {
      for (const sentinel of release.numbers) await expectDrill(release, sentinel);
    }),
);

test('SENTINEL FAILOVER loses nothing with TLS and 100m for Sentinel', () =>
  withStarvedTls('valkey-9.1', {}, async (release) => {
    for (const sentinel of [0, 1, 2, 2, 1, 0]) await expectDrill(release, sentinel);
    expect(release.logs(1000)).not.toContain('+tilt');
  }));

/** Its helpers then read the amended scripts. */
async function restartSentinel(release: LocalRelease, ordinal: number): Promise<void> {
  const sentinel = release.pod(ordinal).container('sentinel');
  await sentinel.exec(['sh', '/etc/redis/cli.sh', '-p', '26379', 'SHUTDOWN']);
  await release.warmedUp(ordinal);
}

/** Each script's first demotion never reaches Redis, like a TLS handshake that times out. */
const LOSE_FIRST_DEMOTION = `send() {
  local host="$1"
  shift
  case $* in *REPLICAOF*UNPAUSE*) ! mkdir "/run/redis/lost-$(basename "$0")" 2> /dev/null || return ;; esac
  printf '%s\\n' "$@" | redis "$host"
}`;

// It used to stay a paused master, while Sentinel logged +convert-to-slave every five seconds.
test("the old master becomes a replica, even if the failover's demotions time out", () =>
  withRelease('valkey-9.1', {}, async (release) => {
    const master = await release.settled();
    const sentinel = release.pod(master).container('sentinel');
    amendFile(release, master, 'library.sh', LOSE_FIRST_DEMOTION);
    await restartSentinel(release, master);
    await expectDrill(release, master);
    const { output } = await sentinel.exec(['ls', '/run/redis']);
    expect(output).toContain('lost-fence.sh');
    expect(output).toContain('lost-step-down.sh');
  }));

// The master used to stay paused for a day, and its replicas logged "PRIMARY timeout".
test('writes resume if the leading Sentinel is killed between promotion and announcement', () =>
  withRelease('valkey-9.1', {}, async (release) => {
    const master = await release.settled();
    const leader = (master + 1) % 3;
    const killed = 'gather_replicas() { log killed; kill -KILL "$SENTINEL_PID"; exit; }';
    amendFile(release, leader, 'promotion.sh', killed);
    await restartSentinel(release, leader);
    const load = await release.load();
    await load.steady();
    await until('an accepted order', 60, () => release.askSentinel(leader, 'FAILOVER', 'redis'));
    await until('the kill', 60, () => release.logs(1000).includes('fence.sh: killed'));
    await load.steady({ deadlineMilliseconds: 60_000 });
    await release.settled();
    expect((await load.finish()).lost).toBe(0);
  }));

/** Counts in pipelines until the first error, or until it is told to stop. */
function startCounting(release: LocalRelease, master: number, batch: number) {
  const state = { acknowledged: 0, isOver: false };
  const count = async (redis: Client) => {
    while (!state.isOver) {
      const pipeline = redis.pipeline();
      for (let command = 0; command < batch; command++) pipeline.incr('counter');
      for (const [error, value] of (await pipeline.exec()) ?? []) {
        if (error) return;
        state.acknowledged = Number(value);
      }
    }
  };
  const counting = release.ask(master, count, { commandTimeout: 30_000 });
  const expectAllKept = async () => {
    state.isOver = true;
    await counting;
    const kept = await release.ask(await release.settled(90), (redis) => redis.get('counter'));
    expect(Number(kept)).toBeGreaterThanOrEqual(state.acknowledged);
  };
  return { state, expectAllKept };
}

test('SENTINEL FAILOVER waits for replicas that lag behind pipelined writes', () =>
  withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const replicas = release.numbers.filter((number) => number !== master);
    const { state, expectAllKept } = startCounting(release, master, 1000);
    await until('writes', 30, () => state.acknowledged > 10_000);
    for (const replica of replicas) release.network.throttle(replica, 8);
    await sleep(500);
    const failover = orderFailover(release, master);
    await sleep(400);
    for (const replica of replicas) release.network.unthrottle(replica);
    expect(await failover).not.toBe(master);
    await expectAllKept();
  }));

test('SENTINEL FAILOVER is canceled if the replicas lag too far', () =>
  withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const replicas = release.numbers.filter((number) => number !== master);
    for (const replica of replicas) release.network.throttle(replica, 2);
    const { state, expectAllKept } = startCounting(release, master, 1000);
    await until('writes', 30, () => state.acknowledged > 50_000);
    await release.askSentinel(master, 'FAILOVER', 'redis');
    const log = () => release.pod(master).container('sentinel').log;
    await until('the end', 60, () =>
      [LOGGED.canceledFailover, '+switch-master'].some((line) => log().includes(line)),
    );
    for (const replica of replicas) release.network.unthrottle(replica);
    await expectAllKept();
    expect(await release.settled()).toBe(master);
  }));

test('an order that is repeated until it is accepted never gets past the fence', () =>
  withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const replicas = release.numbers.filter((number) => number !== master);
    for (const replica of replicas) release.network.throttle(replica, 2);
    const { state, expectAllKept } = startCounting(release, master, 1000);
    await until('writes', 30, () => state.acknowledged > 100_000);
    const log = () => release.pod(replicas[0]).container('sentinel').log;
    const orderAgain = async () => {
      await release.askSentinel(replicas[0], 'FAILOVER', 'redis').catch(String);
      return log().split(LOGGED.canceledFailover).length > 8 || log().includes('+switch-master');
    };
    await until('eight cancellations', 120, orderAgain, undefined, 50);
    for (const replica of replicas) release.network.unthrottle(replica);
    await expectAllKept();
  }));

/** Its writes take the replicas a while. It runs for as many milliseconds as its argument says. */
const HEAVY_SCRIPT = `redis.call('SET', 'bulk', string.rep('x', 2000000))
redis.call('SET', KEYS[1], 1)
local function now() local time = redis.call('TIME') return time[1] * 1000 + time[2] / 1000 end
local deadline = now() + ARGV[1]
while now() < deadline do end
return 'done'`;

test('a script that ends during the election keeps its writes, or its client gets an error', () =>
  withRelease('redis-8.2', {}, async (release) => {
    // The duration follows the outcome, and so stays near the moment of the promotion.
    let milliseconds = 5000;
    for (let round = 0; round < 12; round++) {
      const master = await release.settled(90);
      await release.warmedUp(master);
      const replicas = release.numbers.filter((number) => number !== master);
      for (const replica of replicas) release.network.throttle(replica, 20);
      const key = `script:${round}`;
      const script = (redis: Client) => redis.eval(HEAVY_SCRIPT, 1, key, milliseconds);
      const reply = await release.ask(master, script, { commandTimeout: 60_000 }).catch(String);
      await sleep(2000); // time for a promotion
      for (const replica of replicas) release.network.unthrottle(replica);
      const isKept = await release.ask(await release.settled(90), (redis) => redis.exists(key));
      if (reply === 'done') expect(isKept).toBe(1);
      milliseconds += reply === 'done' ? 120 : -240;
    }
    expect(release.elections).toBeGreaterThan(0);
  }));

test("Valkey's own coordinated failover still works", () =>
  withRelease('valkey-9.1', {}, async (release) => {
    const master = await release.settled();
    const load = await release.load();
    await release.askSentinel(1, 'FAILOVER', 'redis', 'COORDINATED');
    await awaitSuccessor(release, master);
    await release.settled();
    await load.steady();
    expect((await load.finish()).lost).toBe(0);
  }));

test('a release takes writes again by itself if the promotion fails', () =>
  withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const replicas = release.numbers.filter((number) => number !== master);
    const allowPromotion = async (sign: string) => {
      const rules = [`${sign}slaveof`, `${sign}replicaof`];
      for (const replica of replicas)
        await release.ask(replica, (redis) => redis.acl('SETUSER', 'default', ...rules));
    };
    const load = await release.load();
    await allowPromotion('-');
    await release.askSentinel(replicas[0], 'FAILOVER', 'redis');
    const log = () => release.pod(replicas[0]).container('sentinel').log;
    await until('the abort', 60, () => log().includes('-failover-abort'));
    await allowPromotion('+');
    await load.steady();
    await release.settled();
    expect((await load.finish()).lost).toBe(0);
  }));

test.each([
  ['redis-7.0', 8000],
  ['redis-8.2', 4900],
  ['redis-8.2', 5500],
])('on %s, a script of %i ms keeps its write, or its client gets an error', (engine, duration) =>
  withRelease(engine, {}, (release) => expectHonestScript(release, duration)),
);

test('with a long downAfter, an isolated master stops taking writes early, and is kept', () =>
  withRelease('redis-8.2', { redis: { failover: { downAfter: '20s' } } }, async (release) => {
    const master = await release.settled();
    const others = release.numbers.filter((number) => number !== master);
    release.network.cut(master, others);
    const refusal = () => release.ask(master, (redis) => redis.set('a', 1)).catch(String);
    await until('NOREPLICAS', 60, async () => (await refusal()).includes('NOREPLICAS'));
    const info = await release.ask(master, (redis) => redis.info('replication'));
    expect(Number(/,lag=(\d+)/.exec(info)?.[1])).toBeLessThan(10);
    release.network.heal();
    expect(await release.settled()).toBe(master);
  }));

test("Valkey's Sentinel drops a stale vote while a member stays down", () =>
  withRelease('valkey-9.1', {}, async (release) => {
    const lost = await release.settled();
    const others = release.numbers.filter((number) => number !== lost);
    await release.warmedUp(lost);
    release.network.cut(lost, others);
    await release.crash(lost);
    await awaitSuccessor(release, lost);
    const hasStaleVote = async (number: number) =>
      String(await release.askSentinel(number, 'SENTINELS', 'redis')).includes('master_down');
    expect(await Promise.all(others.map(hasStaleVote))).toContain(true);
    for (const number of others)
      await until('no stale vote', 30, async () => !(await hasStaleVote(number)));

    const master = await release.settled();
    const [replica] = others.filter((number) => number !== master);
    release.network.cut(replica, [master]);
    await until('the doubt', 30, async () =>
      String(await release.askSentinel(replica, 'MASTER', 'redis')).includes('s_down'),
    );
    await sleep(2000); // time for an election
    release.network.heal();
    release.start(lost);
    expect(await release.settled()).toBe(master);
  }));
