// The ways in which a shortcut that runs late after a crash could do harm.
// test/nightly/scenarios/announcement-*.test.ts have the other faults.

import { setTimeout as sleep } from 'node:timers/promises';
import { LOGGED } from '../../support/logged';
import { awaitMasterBesides, withCrash } from '../../support/servers/announcement';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';

function confirmWrite(release: LocalRelease, master: number): Promise<boolean> {
  return until('a confirmed write', 60, () =>
    release.ask(master, async (redis) => {
      await redis.set('confirmed', 'yes');
      return (await redis.wait(1, 1000)) === 1;
    }),
  );
}

async function readConfirmed(release: LocalRelease): Promise<string | null> {
  return release.ask(await release.settled(), (redis) => redis.get('confirmed'));
}

test('a REPLICAOF that comes after a second failover does not demote the new master', () =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil('REPLICAOF'))) return false;
    const { release, master } = crash;
    const [promoted, other] = await crash.findPromoted();
    await release.settled();
    await release.ask(other, (redis) => redis.config('SET', 'replica-priority', 10));
    await release.restart(promoted);
    if ((await awaitMasterBesides(release, master, promoted)) !== other) return false;
    await confirmWrite(release, other);

    await crash.resume();
    await sleep(1500); // that call runs in the background
    expect(await release.settled()).toBe(other);
    expect(await readConfirmed(release)).toBe('yes');
    return true;
  }));

test('an election keeps a master that was promoted and took writes, but was never announced', () =>
  withCrash(async (crash) => {
    if (!(await crash.runUntil('hello'))) return false;
    const { release, master } = crash;
    const [promoted, other] = await crash.findPromoted();
    await release.ask(other, (redis) => redis.config('SET', 'replica-priority', 10));
    await confirmWrite(release, promoted);
    expect(await awaitMasterBesides(release, other, master)).toBe(promoted);
    await crash.resume();
    expect(await readConfirmed(release)).toBe('yes');
    return true;
  }));

// After a forced deletion, a pod's Service can be gone while its own connections still work.
test('a quick election that overlaps with the shortcut leaves one master', () =>
  withCrash(async (crash) => {
    const { release, master, replicas } = crash;
    const elections = release.elections;
    if (!(await crash.runUntil('promotion'))) return false;
    release.network.dropIncoming(master);
    await until('an election', 60, () => release.elections > elections, undefined, 5);
    await crash.resume();
    await awaitMasterBesides(release, replicas[0], master);
    release.network.heal();
    return release.logs(Infinity).includes(LOGGED.masterIsGone);
  }));
