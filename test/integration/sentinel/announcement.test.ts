// Which replica a crash promotes, and the two ways in which a late announcement could do harm.
// test/nightly/scenarios/announcement-*.test.ts have the other faults.

import { setTimeout as sleep } from 'node:timers/promises';
import { awaitMasterBesides, type Crash, withCrash } from '../../support/servers/announcement';
import { until } from '../../support/servers/poll';
import { fieldValue } from '../../support/servers/release';

/**
 * Waits until Sentinel has just read the offsets, which it then keeps for a second. Returns its
 * first choice: the highest offset, then the lowest run ID.
 */
async function findFavorite({ release, master, replicas }: Crash): Promise<number> {
  const setInfoPeriod = (period: string) =>
    release.askSentinel(master, 'DEBUG', 'info-period', period);
  await setInfoPeriod('1');
  await sleep(200);
  await setInfoPeriod('1000');
  const listed = (await release.askSentinel(master, 'REPLICAS', 'redis')) as string[][];
  const offset = (fields: string[]) => Number(fieldValue(fields, 'slave-repl-offset'));
  const runId = (fields: string[]) => fieldValue(fields, 'runid');
  const [first] = listed.sort((a, b) => offset(b) - offset(a) || runId(a).localeCompare(runId(b)));
  return replicas.filter((each) => release.network.address(each) === fieldValue(first, 'ip'))[0];
}

async function crashWithLaggingReplica(crash: Crash): Promise<boolean> {
  const { release, master } = crash;
  const lagging = await findFavorite(crash);
  const container = release.pod(lagging).container('redis');
  container.signal('STOP');
  const confirmations = await release.ask(master, async (redis) => {
    // Otherwise, it would find the writes in its socket.
    const links = String(await redis.client('LIST', 'TYPE', 'REPLICA'));
    const [link] = new RegExp(`${release.network.address(lagging)}:\\d+`).exec(links) ?? [''];
    await redis.client('KILL', link);
    await redis.set('confirmed', 'yes');
    return redis.wait(1, 2000);
  });
  const crashing = crash.run();
  await sleep(30);
  container.signal('CONT');
  await crashing;
  if (confirmations !== 1 || !crash.log.includes('failover: OK')) return false;

  const successor = await awaitMasterBesides(release, master, master);
  expect(successor).not.toBe(lagging);
  await release.settled();
  expect(await release.ask(successor, (redis) => redis.get('confirmed'))).toBe('yes');
  return true;
}

test.each(['redis-8.2', 'valkey-9.1'])(
  '%s does not promote a replica that fell behind just before the crash',
  (engine) => withCrash(crashWithLaggingReplica, {}, engine),
);

test('a REPLICAOF that comes after a second failover does not demote the new master', () =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil('REPLICAOF'))) return false;
    const { release, chosen, master } = crash;
    const [other] = crash.replicas.filter((ordinal) => ordinal !== chosen);
    await release.settled();
    await release.ask(other, (redis) => redis.config('SET', 'replica-priority', 10));
    const hanging = release.pod(chosen).container('redis');
    hanging.signal('STOP');
    expect(await awaitMasterBesides(release, master, chosen)).toBe(other);
    const confirmWrite = () =>
      release.ask(other, async (redis) => {
        await redis.set('confirmed', 'yes');
        return (await redis.wait(1, 1000)) === 1;
      });
    await until('a confirmed write', 60, confirmWrite);

    await crash.resume();
    expect(crash.isAnnounced).toBe(true);
    expect(await release.ask(other, (redis) => redis.info())).toContain('role:master');
    hanging.signal('CONT');
    expect(await release.ask(await release.settled(), (redis) => redis.get('confirmed'))).toBe(
      'yes',
    );
    return true;
  }));

test('an election while the ordering pod is frozen does not reuse the epoch of its hello', () =>
  withCrash(async (crash) => {
    const { release, master, replicas } = crash;
    // Sentinel's own hellos, which also spread the epoch, come only every two seconds.
    const setHelloPeriod = (period: string) =>
      release.askSentinel(master, 'DEBUG', 'publish-period', period);
    await setHelloPeriod('60000');
    if (!(await crash.runUntil('hello'))) return false;
    const sentinel = release.pod(master).container('sentinel');
    sentinel.signal('STOP');
    const hasNoticed = crash.log.includes('+promoted-slave');
    const { chosen } = crash;
    const [other] = replicas.filter((ordinal) => ordinal !== chosen);
    // Repeated, because Sentinel disconnects the clients of a server that it reconfigures.
    const setPriority = (priority: number) =>
      until(`the priority ${priority}`, 60, () =>
        release.ask(other, (redis) => redis.config('SET', 'replica-priority', priority)),
      );
    await setPriority(10);
    await awaitMasterBesides(release, other, master);
    const [, orderedEpoch] = /\+new-epoch (\d+)/.exec(crash.log) ?? [];
    const peerLog = release.pod(other).container('sentinel').log;
    if (!hasNoticed) expect(peerLog).toContain(`+new-epoch ${Number(orderedEpoch) + 1}`);

    sentinel.signal('CONT');
    await crash.resume();
    await setHelloPeriod('2000');
    await setPriority(100);
    return !hasNoticed;
  }));
