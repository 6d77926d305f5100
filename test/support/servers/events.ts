// What a release promises in each kind of event. Every event happens under writes, and must prove
// that it reached the master. Durations are never asserted: `npm run faults` measures them.

import assert from 'node:assert/strict';
import type { LoadOptions, LoadReport } from '../load';
import { until } from './poll';
import type { LocalRelease } from './release';

type Event = (master: number) => unknown;

/** A planned stop loses nothing, fails no worker, and hands over without an election. */
export async function expectHandover(
  release: LocalRelease,
  event: Event = (master) => release.restart(master),
): Promise<LoadReport> {
  const master = await release.settled();
  const { elections } = release;
  const report = await expectNoLoss(release, event, { workers: true });
  assert.notEqual(await release.settled(), master, 'the master did not hand over');
  assert.equal(release.elections, elections, 'the Sentinels held an election');
  return report;
}

/** A crash loses nothing that `WAIT` has confirmed. */
export async function expectRecovery(release: LocalRelease, event: Event): Promise<LoadReport> {
  const report = await underLoad(release, event, { witness: true });
  assert.equal(report.lostConfirmed, 0, `${report.lostConfirmed} confirmed writes were lost`);
  return report;
}

/** A planned stop that meets a fault may need an election, but still loses nothing. */
export async function expectNoLoss(
  release: LocalRelease,
  event: Event,
  clients?: Partial<LoadOptions>,
): Promise<LoadReport> {
  const report = await underLoad(release, event, clients);
  assert.equal(report.lost, 0, `${report.lost} acknowledged writes were lost`);
  return report;
}

/** Waits until the other members' Sentinels name another master. */
export async function awaitSuccessor(release: LocalRelease, master: number): Promise<void> {
  for (const other of release.running.filter((ordinal) => ordinal !== master))
    await until('another master', 90, async () => (await release.named(other)) !== master);
}

async function underLoad(
  release: LocalRelease,
  event: Event,
  clients?: Partial<LoadOptions>,
): Promise<LoadReport> {
  const master = await release.settled();
  const runId = await release.runId(master);
  const load = await release.load(clients);
  try {
    await Promise.all([load.steady(), release.warmedUp(master)]);
    await event(master);
    await load.steady({ deadlineMilliseconds: 90_000 });
    const next = await release.settled(90);
    if ((await release.runId(next)) === runId) throw new Error('the event missed the master');
    assert.deepEqual([...(await release.masters())], [next]);
    return await load.finish();
  } finally {
    await load.stop();
  }
}
