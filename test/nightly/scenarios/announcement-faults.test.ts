// Faults while failover.sh announces a promotion. Unless a test prevents it, the old master's
// container restarts at once. test/unit/scripts/guards-shortcut.test.ts has a test of each guard.

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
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

test('Sentinel refuses the order', () =>
  withCrash(async (crash) => {
    await setPriorities(crash, 0);
    const readReplicas = () => crash.release.askSentinel(crash.master, 'REPLICAS', 'redis');
    await until('priority 0', 60, async () => !`${await readReplicas()}`.includes('priority,100'));
    await crash.run();
    await setPriorities(crash, 100);
    expect(crash.hasSentHello).toBe(false);
    return crash.log.includes('failover: NOGOODSLAVE');
  }));

test('Sentinel aborts the failover', () =>
  withCrash(async (crash) => {
    const setRule = async (rule: string) => {
      for (const ordinal of crash.replicas)
        await crash.release.ask(ordinal, (redis) => redis.acl('SETUSER', 'default', rule));
    };
    await setRule('-slaveof');
    const isStopped = await crash.runUntil('check of the role');
    if (isStopped) await until('the abort', 60, () => crash.log.includes('-failover-abort'));
    await setRule('+slaveof');
    await awaitMasterBesides(crash.release, crash.master, crash.master);
    if (isStopped) await crash.resume();
    expect(crash.hasSentHello).toBe(false);
    return isStopped;
  }));

test.each<Call>(['order', 'check of the role'])('another election begins before the %s', (call) =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil(call))) return false;
    const { release, master } = crash;
    const epoch = String(100 * (release.failovers + 1));
    const request = [release.network.address(master), '6379', epoch, 'a'.repeat(40)];
    await release.askSentinel(master, 'IS-MASTER-DOWN-BY-ADDR', ...request);
    await crash.resume();
    if (!crash.log.includes(`+new-epoch ${epoch}`)) return false;
    expect(crash.hasSentHello).toBe(false);
    return true;
  }),
);

describe.each<Call>(['hello', 'REPLICAOF'])('before the %s', (call) => {
  test('the promoted replica hangs', () =>
    withCrash(async (crash) => {
      if (!(await crash.runUntil(call))) return false;
      const { release, master, chosen } = crash;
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
      await crash.release.killRedis(crash.chosen);
      await crash.resume();
      return crash.wasFirst;
    }));
});

test('only the ordering Sentinel hears the hello, and the old master stays down', () =>
  withCrash(async (crash) => {
    const { release, master, replicas } = crash;
    const redis = release.pod(master).container('redis');
    redis.shouldRestart = false;
    crash.intercept('hello', `[ "$4" = ${release.network.address(master)} ] || exit 124`);
    await crash.run();
    const successor = await awaitMasterBesides(release, master, master);
    await until('a write', 60, () => release.ask(successor, (client) => client.set('a', 'b')));
    const logs = [master, ...replicas].map((each) => release.pod(each).container('sentinel').log);
    redis.run();
    // It has dropped its failover, so the other replica waited for Sentinel's routine repair.
    return !crash.log.includes('+promoted-slave') && logs.join().includes('+fix-slave-config');
  }));

test('the other replica stalls, and Sentinel tells it of the new master', () =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil('reservation of the epoch'))) return false;
    const [other] = crash.replicas.filter((ordinal) => ordinal !== crash.chosen);
    const stalled = crash.release.pod(other).container('redis');
    stalled.signal('STOP');
    await crash.resume();
    stalled.signal('CONT');
    expect(crash.hasSentHello).toBe(false);
    await until("Sentinel's REPLICAOF", 60, () => crash.log.includes('+slave-reconf-sent'));
    return true;
  }));

/** After the hello, Sentinel would leave the other replica to its routine repair, seconds later. */
async function expectRedirect(crash: Crash, stalled: number[], name: string): Promise<boolean> {
  const { release, replicas, chosen } = crash;
  const containers = stalled.map((ordinal) => release.pod(ordinal).container(name));
  for (const container of containers) container.signal('STOP');
  const resuming = crash.resume();
  await sleep(1500);
  for (const container of containers) container.signal('CONT');
  await resuming;
  const [other] = replicas.filter((ordinal) => ordinal !== chosen);
  const [, followed] = await until('ROLE', 60, () => release.ask(other, (redis) => redis.role()));
  expect(followed).toBe(release.network.address(chosen));
  return crash.wasFirst;
}

test('the other Sentinels answer the hello late, as on slow disks', () =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil('hello'))) return false;
    return expectRedirect(crash, crash.replicas, 'sentinel');
  }));

test('the other replica stalls after the hello', () =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil('REPLICAOF'))) return false;
    const others = crash.replicas.filter((ordinal) => ordinal !== crash.chosen);
    return expectRedirect(crash, others, 'redis');
  }));

test('the old master is back before the hello', () =>
  withCrash(async (crash) => {
    const redis = crash.release.pod(crash.master).container('redis');
    const logStart = redis.log.length;
    if (!(await crash.runUntil('hello'))) return false;
    await until('its start', 60, () => redis.log.includes('starting Redis as replica', logStart));
    await crash.resume();
    return crash.isAnnounced;
  }));

test('Sentinel cannot save its file', () =>
  withCrash(async (crash) => {
    const folder = join(crash.release.dataDirectory(crash.master), 'sentinel');
    execFileSync('chattr', ['+i', folder]);
    await crash.run();
    execFileSync('chattr', ['-i', folder]);
    expect(crash.hasSentHello).toBe(false);
    return crash.log.includes('not able to save') && crash.log.includes('failover: OK');
  }, VOLUMES));
