// A master that Sentinel replaces while it runs must stop acknowledging writes, and step down.

import { setTimeout as sleep } from 'node:timers/promises';
import { LOGGED } from '../../support/logged';
import { awaitSuccessor } from '../../support/servers/events';
import { expectDrill, orderFailover, SLOW_SCRIPT } from '../../support/servers/fence';
import { ForeignReplica } from '../../support/servers/foreign-replica';
import { until } from '../../support/servers/poll';
import { amendFile } from '../../support/servers/shortcut';
import { withRelease } from '../../support/servers/with-release';

test("SENTINEL FAILOVER loses nothing, on the master's Sentinel and on a replica's", () =>
  withRelease('redis-8.2', {}, async (release) => {
    await expectDrill(release, await release.settled());
    await expectDrill(release, ((await release.settled()) + 1) % 3);
  }));

// All six used to get OK, and vanish.
test('pipelined scripts that outlast downAfter keep their writes, or get errors', () =>
  withRelease('valkey-9.1', {}, async (release) => {
    const master = await release.settled();
    const keys = ['a', 'b', 'c', 'd', 'e', 'f'];
    const commands = keys.map((key) => ['eval', SLOW_SCRIPT, 1, key, 1500]);
    const replies = await release.ask(
      master,
      (redis) => redis.ping().then(() => redis.pipeline(commands).exec()),
      { commandTimeout: 60_000 },
    );
    await awaitSuccessor(release, master);
    const kept = await release.ask(await release.settled(), (redis) => redis.keys('?'));
    const acknowledged = keys.filter((_, index) => replies?.[index][1] === 'done');
    expect(kept).toEqual(expect.arrayContaining(acknowledged));
  }));

test('a foreign replica never wins, even if Sentinel prefers it', () =>
  withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const foreigner = await ForeignReplica.attach(release, master, '--replica-priority', '1');
    try {
      await sleep(1200); // until Sentinel has read that priority
      await release.askSentinel(master, 'FAILOVER', 'redis');
      await until('the refusal', 60, async () => (await foreigner.info()).includes('priority:0'));
      expect(await foreigner.info()).toContain('role:slave');
    } finally {
      await foreigner.end();
    }
    await until('the same master', 60, async () => (await release.named(master)) === master);
  }));

/** On a busy machine, Sentinel can name the new master before the test lets the fence go on. */
async function repeatUntilInTime(scenario: () => Promise<boolean>): Promise<void> {
  for (let attempt = 0; attempt < 4; attempt++) if (await scenario()) return;
  throw new Error('the fence never ran before Sentinel had named the new master');
}

test('a fence that runs after the promotion cancels it, and saves the writes', () =>
  withRelease('redis-8.2', {}, async (release) => {
    await repeatUntilInTime(async () => {
      const master = await release.settled();
      const leader = (master + 1) % 3;
      const sentinel = release.pod(leader).container('sentinel');
      const signalSubscriber = (signal: string) =>
        sentinel.exec(['pkill', `-${signal}`, '-f', 'SUBSCRIBE .*selected-slave']);
      const load = await release.load();
      const logged = sentinel.log.length;
      const hasLogged = (text: string) => sentinel.log.includes(text, logged);
      expect(await signalSubscriber('STOP')).toMatchObject({ code: 0 });
      // Sentinel notices a promotion at its next INFO, so the order follows one.
      await release.askSentinel(leader, 'DEBUG', 'info-period', '1');
      await sleep(200);
      await release.askSentinel(leader, 'DEBUG', 'info-period', '1000');
      await release.askSentinel(leader, 'FAILOVER', 'redis');
      await until('the promotion', 60, () => hasLogged('-state-wait-promotion'), undefined, 5);
      await signalSubscriber('CONT');
      const next = await release.settled();
      await load.steady();
      const { lost } = await load.finish();
      if (hasLogged('+promoted-slave') && !hasLogged(LOGGED.canceledFailover)) return false;
      expect({ next, lost }).toEqual({ next: master, lost: 0 });
      return true;
    });
  }));

test('a former master steps down if its Sentinel restarts before it has demoted it', () =>
  withRelease('redis-8.2', {}, async (release) => {
    const master = await release.settled();
    const others = release.numbers.filter((ordinal) => ordinal !== master);
    const sentinel = release.pod(master).container('sentinel');
    amendFile(release, master, 'library.sh', 'case "$0 $#" in *step-down.sh?[1-9]) exit ;; esac');
    release.network.cut(master, others);
    await awaitSuccessor(release, master);
    release.network.heal();
    await until('its Sentinel knows', 60, async () => (await release.named(master)) !== master);
    await sentinel.exec(['sh', '/etc/redis/cli.sh', '-p', '26379', 'SHUTDOWN']);
    await release.settled();
    // Sentinel alone would do that too, but only eight seconds later.
    expect(sentinel.log).toContain(LOGGED.steppingDown);
  }));

test('a full master steps down, although Redis 7.0 refuses its transactions', () =>
  withRelease('redis-7.0', {}, async (release) => {
    const master = await release.settled();
    await release.ask(master, (redis) => redis.config('SET', 'maxmemory', 1));
    await expect(release.ask(master, (redis) => redis.multi().ping().exec())).rejects.toThrow();
    const next = await orderFailover(release, master);
    expect(next).not.toBe(master);
    expect(await release.masters()).toEqual([next]);
  }));
