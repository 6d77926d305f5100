// What a release promises in each kind of event. Every event happens under writes, and must prove
// that it reached the master. Durations are never asserted: `npm run faults` measures them.

import type { LoadReport } from '../support/load';
import { until } from './poll';
import type { LocalRelease } from './release';

type Event = (master: number) => unknown;

/** A planned stop loses nothing, and hands over to another member without an election. */
export async function expectHandover(
  release: LocalRelease,
  event: Event = (master) => release.restart(master),
): Promise<LoadReport> {
  const elections = release.elections;
  const master = await release.settled();
  const report = await underLoad(release, event);
  expect(report.lost).toBe(0);
  expect(await release.settled()).not.toBe(master);
  expect(release.elections).toBe(elections);
  return report;
}

/** A crash loses nothing that `WAIT` has confirmed. */
export async function expectRecovery(release: LocalRelease, event: Event): Promise<LoadReport> {
  const report = await underLoad(release, event, { witness: true });
  expect(report.lostConfirmed).toBe(0);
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
  { witness = false } = {},
): Promise<LoadReport> {
  const master = await release.settled();
  const runId = await release.runId(master);
  const load = await release.load({ witness });
  try {
    await Promise.all([load.steady(), release.warmedUp(master)]);
    await event(master);
    await load.steady({ deadlineMilliseconds: 90_000 });
    const next = await release.settled(90);
    if ((await release.runId(next)) === runId) throw new Error('the event missed the master');
    expect(await release.masters()).toEqual([next]);
    return await load.finish();
  } finally {
    await load.stop();
  }
}
