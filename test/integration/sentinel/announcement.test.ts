// The two ways in which a late announcement of a crash could do lasting harm.
// test/nightly/scenarios/announcement-*.test.ts have the other faults.

import { awaitMasterBesides, withCrash } from '../../support/servers/announcement';
import { until } from '../../support/servers/poll';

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
