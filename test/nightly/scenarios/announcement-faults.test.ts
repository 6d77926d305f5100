// Faults while failover.sh takes the shortcut. Unless a test prevents it, the old master's
// container restarts at once. test/unit/scripts/guards-shortcut.test.ts has a test of each guard.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { LOGGED } from '../../support/logged';
import {
  awaitMasterBesides,
  type Call,
  type Crash,
  withCrash,
} from '../../support/servers/announcement';
import { until } from '../../support/servers/poll';
import { VOLUMES } from '../../support/servers/storage';

async function setPriorities({ release, replicas }: Crash, priority: number): Promise<void> {
  for (const ordinal of replicas)
    await release.ask(ordinal, (redis) => redis.config('SET', 'replica-priority', priority));
}

test('no replica can be promoted, and Sentinel refuses the order', () =>
  withCrash(async (crash) => {
    await setPriorities(crash, 0);
    const readReplicas = () => crash.release.askSentinel(crash.master, 'REPLICAS', 'redis');
    await until('priority 0', 60, async () => !`${await readReplicas()}`.includes('priority,99'));
    await crash.run();
    await setPriorities(crash, 99);
    expect(crash.hasSentHello).toBe(false);
    return crash.log.includes('failover: NOGOODSLAVE');
  }));

test('the promotion fails, and Sentinel aborts its failover too', () =>
  withCrash(async (crash) => {
    const setRules = async (sign: string) => {
      for (const ordinal of crash.replicas)
        await crash.release.ask(ordinal, (redis) =>
          redis.acl('SETUSER', 'default', `${sign}slaveof`, `${sign}replicaof`),
        );
    };
    await setRules('-');
    await crash.run();
    const hasOrdered = crash.log.includes('failover: OK');
    if (hasOrdered) await until('the abort', 60, () => crash.log.includes('-failover-abort'));
    await setRules('+');
    await awaitMasterBesides(crash.release, crash.master, crash.master);
    expect(crash.hasSentHello).toBe(false);
    return hasOrdered;
  }));

test('an order at another Sentinel begins before the reservation of the epoch', () =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil('reservation of the epoch'))) return false;
    await crash.release.askSentinel(crash.replicas[0], 'FAILOVER', 'redis');
    await crash.resume();
    expect(crash.log).not.toContain(LOGGED.tookShortcut);
    return true;
  }));

describe.each<Call>(['hello', 'REPLICAOF'])('before the %s', (call) => {
  test('the promoted replica hangs', () =>
    withCrash(async (crash) => {
      if (!(await crash.runUntil(call))) return false;
      const { release, master } = crash;
      const [chosen] = await crash.findPromoted();
      const hanging = release.pod(chosen).container('redis');
      hanging.signal('STOP');
      await crash.resume();
      await awaitMasterBesides(release, master, master, chosen);
      hanging.signal('CONT');
      return crash.wasFirst;
    }));

  test('the promoted replica dies', () =>
    withCrash(async (crash) => {
      if (!(await crash.runUntil(call))) return false;
      await crash.release.killRedis((await crash.findPromoted())[0]);
      await crash.resume();
      return crash.wasFirst;
    }));
});

test('only its own Sentinel hears the hello, and the old master stays down', () =>
  withCrash(async (crash) => {
    const { release, master } = crash;
    const redis = release.pod(master).container('redis');
    redis.shouldRestart = false;
    crash.intercept('hello', '[ "$4" = 127.0.0.1 ] || exit 124');
    await crash.run();
    const successor = await awaitMasterBesides(release, master, master);
    await until('a write', 60, () => release.ask(successor, (client) => client.set('a', 'b')));
    redis.run();
    return crash.hasSentHello;
  }));

test('the other replica stalls before its REPLICAOF, and follows later', () =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil('REPLICAOF'))) return false;
    const [, other] = await crash.findPromoted();
    const stalled = crash.release.pod(other).container('redis');
    stalled.signal('STOP');
    await crash.resume();
    await sleep(1500);
    stalled.signal('CONT');
    return crash.wasFirst;
  }));

test('the other Sentinels answer the hello late', () =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil('hello'))) return false;
    const stalled = crash.replicas.map((each) => crash.release.pod(each).container('sentinel'));
    for (const container of stalled) container.signal('STOP');
    const resuming = crash.resume();
    await sleep(1500);
    for (const container of stalled) container.signal('CONT');
    await resuming;
    return crash.wasFirst;
  }));

test('the old master is back before the hello', () =>
  withCrash(async (crash) => {
    const redis = crash.release.pod(crash.master).container('redis');
    const logStart = redis.log.length;
    if (!(await crash.runUntil('hello'))) return false;
    await until('its start', 60, () =>
      redis.log.includes(`${LOGGED.startingRedis} as replica`, logStart),
    );
    await crash.resume();
    return crash.isAnnounced;
  }));

test("Sentinel's state cannot be saved on the volume", () =>
  withCrash(async (crash) => {
    const folder = join(crash.release.dataDirectory(crash.master), 'sentinel');
    execFileSync('chattr', ['+i', folder]);
    await crash.run();
    execFileSync('chattr', ['-i', folder]);
    return crash.wasFirst;
  }, VOLUMES));
