// Events in which Sentinel replaces a master that still runs.

import assert from 'node:assert/strict';
import type { LoadReport } from '../load';
import { LOGGED } from '../logged';
import { awaitSuccessor } from './events';
import { until } from './poll';
import type { LocalRelease } from './release';

const MAX_ORDERS = 3;

/** Writes its key, and then computes for as many milliseconds as its argument says. */
export const SLOW_SCRIPT = `redis.call('SET', KEYS[1], 1)
local function now() local time = redis.call('TIME') return time[1] * 1000 + time[2] / 1000 end
local deadline = now() + ARGV[1]
while now() < deadline do end
return 'done'`;

/**
 * Sends SENTINEL FAILOVER to a member's Sentinel, and waits for the next master. On a busy machine,
 * a replica can answer too late. The fence then rightly cancels, and the order is repeated.
 */
export async function orderFailover(release: LocalRelease, sentinel: number): Promise<number> {
  const master = await release.named(sentinel);
  const container = release.pod(sentinel).container('sentinel');
  const countCanceled = () => container.log.split(LOGGED.canceledFailover).length;
  for (let attempt = 0; attempt < MAX_ORDERS; attempt++) {
    const canceled = countCanceled();
    await until('an accepted order', 60, () =>
      release.askSentinel(sentinel, 'FAILOVER', release.masterName),
    );
    const isOver = async () =>
      countCanceled() > canceled || (await release.named(sentinel)) !== master;
    await until('the end of the order', 90, isOver);
    if (countCanceled() === canceled || (await release.settled(90)) !== master) break;
  }
  await awaitSuccessor(release, master);
  return release.settled(90);
}

/** The usual drill, under writes. It loses nothing, and no client gets NOREPLICAS. */
export async function expectDrill(release: LocalRelease, sentinel: number): Promise<LoadReport> {
  const master = await release.settled();
  const load = await release.load();
  await load.steady();
  assert.notEqual(await orderFailover(release, sentinel), master, 'the master has not changed');
  await load.steady();
  const report = await load.finish();
  assert.equal(report.lost, 0, `${report.lost} acknowledged writes were lost`);
  assert.equal(report.errorKinds.NOREPLICAS, undefined, 'a client got NOREPLICAS');
  return report;
}

/** A script outlasts `downAfter`. It keeps its write or fails, and other clients lose nothing. */
export async function expectHonestScript(
  release: LocalRelease,
  milliseconds: number,
): Promise<void> {
  const master = await release.settled();
  const key = `script:${milliseconds}`;
  const load = await release.load({ isPatient: true });
  await load.steady();
  const reply = await release
    .ask(master, (redis) => redis.eval(SLOW_SCRIPT, 1, key, milliseconds), {
      commandTimeout: 60_000,
    })
    .catch(() => 'failed');
  const next = await release.settled(90);
  await load.steady();
  const isKept = (await release.ask(next, (redis) => redis.exists(key))) === 1;
  assert.ok(isKept || reply === 'failed', 'the script was acknowledged, and its write is gone');
  const { lost } = await load.finish();
  assert.equal(lost, 0, `${lost} acknowledged writes were lost`);
}
