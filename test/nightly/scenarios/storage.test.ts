import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../support/servers/poll';
import type { LocalRelease } from '../../support/servers/release';
import { VOLUMES, whileFrozen } from '../../support/servers/storage';
import { withRelease } from '../../support/servers/with-release';

async function isFailingOver(release: LocalRelease): Promise<boolean> {
  const replies = await Promise.all(
    release.running.map((ordinal) => release.askSentinel(ordinal, 'MASTER', release.masterName)),
  );
  return String(replies).includes('failover_in_progress');
}

test('when all volumes hang for ten seconds, writes wait, and no confirmed one is lost', () =>
  withRelease('redis-8.2', VOLUMES, async (release) => {
    const load = await release.load({ witness: true });
    await load.steady();
    await whileFrozen(release, [0, 1, 2], () => sleep(10_000));
    expect(load.ledger.errors).toBeGreaterThan(0);
    await load.steady();
    await load.stop();
    await until('no failover is pending', 60, async () => !(await isFailingOver(release)));
    await release.settled();
    expect((await load.finish()).lostConfirmed).toBe(0);
    expect(await release.masters()).toHaveLength(1);
  }));
