import { CommandError } from '../../errors';
import { unless } from '../../kube';
import {
  checkPreflight,
  findProbeError,
  findRelease,
  type InstalledRelease,
  listBlockers,
  Member,
  parseFields,
  shellCommand,
  waitForMembers,
} from '../../release';
import { SILENT, type Steps, size } from '../../terminal';
import type { SwitchoverPlan, SwitchoverResult } from '../topology';
import { readStatus, type SentinelStatus } from './status';

/** A replica that is further behind may not catch up within the promised pause. */
const MAX_LAG_BYTES = 16 * 2 ** 20;

/**
 * Runs in the next master's pod. Probes the old master until it stops accepting writes, then all
 * members until one accepts them, and prints the gap. PERSIST counts as a write, but is a no-op on
 * a missing key.
 */
const MEASURE = `clock() { read -r up _ < /proc/uptime; echo "\${up%.*}\${up#*.}"; }
is_writable() { [ "$(redis "$1" PERSIST cdk8s-redis-ha:no-such-key)" = 0 ]; }
in_time() { [ $(($(clock) - begin)) -lt 9000 ]; }
old=$(current_master) begin=$(clock)
is_writable "$old" || die 'the master rejects writes'
last=$(clock)
echo state=measuring
while in_time; do
  if is_writable "$old"; then last=$(clock); continue; fi
  for member in $SELF $OTHERS; do
    if [ "$member" != "$old" ] && is_writable "$member"; then
      echo "pause_ms=$((($(clock) - last) * 10))"
      exit
    fi
  done
done`;

/** Changes the priority from $1 back to $2, unless the member was promoted or held back since. */
export const RESET_PRIORITY =
  '! has "$(local_info)" "slave_priority:$1" || configure replica-priority "$2"';

export function planSwitchover(
  status: SentinelStatus,
  wanted: string | undefined,
  force: boolean,
): SwitchoverPlan {
  const { members, master, replicatesFrom, sentinels } = status;
  // An interrupted run may have handed over already.
  if (master !== undefined && master === wanted) return { from: master, to: master, force };
  if (members.length === 1) throw new CommandError('a release with one member has no other master');
  const hidden = findProbeError(status);
  if (master === undefined && hidden)
    throw new CommandError(`cannot ask ${hidden.subject}: ${hidden.message}`);
  if (replicatesFrom)
    throw new CommandError(
      `this release replicates from ${replicatesFrom.source} and has no master; ` +
        'to take over, promote a standby, or apply a migration without "migration"',
    );
  if (master === undefined)
    throw new CommandError('found no master to hand over from; run status to see why');
  if (sentinels.canFailOver <= members.length / 2)
    throw new CommandError('the Sentinels cannot elect a new master right now');

  const eligible = members
    .filter(({ state, connected, promotable }) => state === 'running' && connected && promotable)
    .map(({ name }) => name);
  const to = eligible.find((name) => wanted === undefined || name === wanted);
  const choices = eligible.length > 0 ? `choose ${eligible.join(' or ')}` : 'no replica is in sync';
  if (to === undefined)
    throw new CommandError(`${wanted ?? 'no member'} can't be the next master; ${choices}`);
  if (!force) checkPreflight(status, listBlockers(status));
  const risk = findRisk(status);
  if (risk && !force)
    throw new CommandError(
      `writes could stop for more than a second, because ${risk}; see status, or add --force`,
      2,
    );
  return { from: master, to, force, deletesPod: true };
}

/** Why the handover could be slow, or the old master not return as the replica that is needed. */
function findRisk({ members, update }: SentinelStatus) {
  const behind = members.find(({ lag = 0 }) => lag > MAX_LAG_BYTES);
  return [
    update && 'an update is under way',
    behind && `${behind.name} is ${size(behind.lag ?? 0)} behind the master`,
    members.some(({ minReplicas = 0 }) => minReplicas > members.length - 2) &&
      'minReplicasToWrite makes the new master wait for the old one',
  ].find(Boolean);
}

export async function switchOver(
  release: InstalledRelease,
  { from, to, force, afterHandover }: SwitchoverPlan,
  steps: Steps = SILENT,
): Promise<SwitchoverResult> {
  const read = async () => readStatus(await findRelease(release.kubectl, release.name));
  let pauseMilliseconds: number | undefined;
  if (from !== to) {
    // The user may have taken a while to confirm the plan.
    const status = await read();
    if (status.master !== from)
      throw new CommandError('the master has just changed; nothing was changed');
    planSwitchover(status, to, force);
    pauseMilliseconds = await steps.step('Handing over', () =>
      whilePreferred(release, status, to, async () => {
        const pause = await stopMaster(release, from, to);
        await afterHandover?.();
        return pause;
      }),
    );
  }
  const { master, unhealthy, problems } = await waitForMembers(read, steps);
  const miss = master === to ? undefined : `Sentinel did not choose ${to}`;
  const problem = unhealthy ?? miss;
  return { master, pauseMilliseconds, problem, problems };
}

/**
 * Gives a replica the lowest priority while the work runs. If that stayed, a later failover would
 * prefer it even to a replica with newer data.
 */
async function whilePreferred<T>(
  { kubectl }: InstalledRelease,
  { members }: SentinelStatus,
  pod: string,
  work: () => Promise<T>,
): Promise<T> {
  const lower = members.flatMap(({ name, priority }) =>
    name !== pod && priority ? [priority - 1] : [],
  );
  const preferred = Math.max(1, Math.min(10, ...lower));
  const original = members.find(({ name }) => name === pod)?.priority;
  const reset = shellCommand(RESET_PRIORITY, 'sh', String(preferred), String(original));
  const cancel = kubectl.runAtExit('exec', pod, '--container=redis', '--', ...reset);
  try {
    await new Member(kubectl, pod).configure('replica-priority', preferred);
    return await work();
  } finally {
    await kubectl.exec(pod, reset, { seconds: 15 }).catch(unless());
    cancel();
  }
}

/** Deletes the master's pod, which hands over. Returns the write pause in ms. */
async function stopMaster({ kubectl }: InstalledRelease, master: string, next: string) {
  const abort = new AbortController();
  let pause: string | undefined;
  await new Promise((resolve, reject) => {
    const onLine = (line: string) => {
      const { state, pause_ms } = parseFields(line);
      if (state === 'measuring') kubectl.delete([`pod/${master}`], '--wait=false').catch(reject);
      pause ??= pause_ms;
    };
    const options = { onLine, seconds: 120, signal: abort.signal };
    kubectl.exec(next, shellCommand(MEASURE), options).then(resolve, reject);
  }).finally(() => abort.abort());
  if (pause === undefined)
    throw new CommandError('no member accepts writes after 90 seconds; see status');
  return Number(pause);
}
