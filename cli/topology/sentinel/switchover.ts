// A planned move of the master with Sentinel. The chosen replica gets the best priority, and the
// master's pod is deleted. While that pod stops, it hands over to that replica.

import { MEBIBYTE } from '../../../lib/internal';
import { CommandError, NeedsAttentionError } from '../../errors';
import { ignoreFailure } from '../../kube';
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
import { SILENT, type Steps } from '../../terminal';
import { size } from '../../units';
import type { SwitchoverPlan, SwitchoverRequest, SwitchoverResult } from '../master-types';
import { chooseNextMaster } from '../next-master';
import { HOW_TO_GROW } from './shape';
import { readStatus, type SentinelStatus } from './status';

/** A replica that is further behind may take more than a second to catch up. */
const MAX_LAG_BYTES = 16 * MEBIBYTE;

/** Sentinel prefers the replica with the lowest `replica-priority`, but never promotes 0. */
const LOWEST_PRIORITY = 1;
/** The priority for the next master. It is lowered further if another replica's is as low. */
const PREFERRED_PRIORITY = 10;

/**
 * Runs in the next master's pod. Probes the old master until it stops accepting writes, then all
 * members until one accepts them, and prints the gap. PERSIST counts as a write, but is a no-op on
 * a missing key. `clock` counts hundredths of a second, so the script gives up after 90 seconds.
 */
const MEASURE_WRITE_PAUSE = `clock() { read -r up _ < /proc/uptime; echo "\${up%.*}\${up#*.}"; }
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

/**
 * Sets a replica's priority back to $2 if it is still $1. It is no longer $1 if the replica has
 * been promoted, or if the pod's scripts have since excluded it from failovers.
 */
export const RESET_PRIORITY =
  '! has "$(local_info)" "slave_priority:$1" || configure replica-priority "$2"';

export function planSwitchover(
  status: SentinelStatus,
  { to: wanted, force }: SwitchoverRequest,
): SwitchoverPlan {
  if (status.isOneServer)
    throw new CommandError(
      `${status.name} is one server, so no other member can become the master; to add members, ` +
        HOW_TO_GROW,
    );
  // An interrupted run may have handed over already.
  if (wanted !== undefined && wanted === status.master) return { from: wanted, to: wanted, force };
  const from = requireMovableMaster(status);
  const eligible = status.members
    .filter(({ state, connected, promotable }) => state === 'running' && connected && promotable)
    .map(({ name }) => name);
  const to = chooseNextMaster(eligible, wanted, 'the next master');
  if (!force) {
    checkPreflight(status, listBlockers(status));
    const cause = findLongPauseCause(status);
    if (cause !== undefined)
      throw new NeedsAttentionError(
        `writes could stop for more than a second, because ${cause}; see status, or add --force`,
      );
  }
  return { from, to, force, deletesPod: true };
}

/** @throws CommandError if there is no master, or the Sentinels could not replace it */
function requireMovableMaster(status: SentinelStatus): string {
  const { members, master, replicatesFrom, sentinels } = status;
  if (status.isGrowing)
    throw new CommandError(`${members[0].name} has no Sentinel yet; wait for the update to finish`);
  const probeError = findProbeError(status);
  if (master === undefined && probeError)
    throw new CommandError(`cannot ask ${probeError.subject}: ${probeError.message}`);
  if (replicatesFrom)
    throw new CommandError(
      `this release replicates from ${replicatesFrom.source} and has no master; ` +
        'to take over, apply it without "migration"',
    );
  if (master === undefined)
    throw new CommandError('found no master to hand over from; run status to see why');
  if (sentinels.canFailOver <= members.length / 2)
    throw new CommandError('the Sentinels cannot elect a new master right now');
  return master;
}

/** Why writes could stop for longer than usual. Undefined if there is no known reason. */
function findLongPauseCause({ members, update }: SentinelStatus): string | undefined {
  if (update) return 'an update is under way';
  for (const { name, lag = 0 } of members) {
    if (lag > MAX_LAG_BYTES) return `${name} is ${size(lag)} behind the master`;
  }
  // While the old master restarts, the new one has all the other members as its replicas.
  const remainingReplicas = members.length - 2;
  if (members.some(({ minReplicas = 0 }) => minReplicas > remainingReplicas))
    return 'minReplicasToWrite makes the new master wait for the old one';
  return undefined;
}

export async function switchOver(
  release: InstalledRelease,
  { from, to, force, afterHandover }: SwitchoverPlan,
  steps: Steps = SILENT,
): Promise<SwitchoverResult> {
  const readCurrentStatus = async () =>
    readStatus(await findRelease(release.kubectl, release.name));
  let pauseMilliseconds: number | undefined;
  if (from !== to) {
    // The user may have taken a while to confirm the plan.
    const status = await readCurrentStatus();
    if (status.master !== from)
      throw new CommandError('the master has just changed; nothing was changed');
    // Planning again throws if the switchover is no longer safe.
    planSwitchover(status, { to, force });
    pauseMilliseconds = await steps.step('Handing over', () =>
      withPreferredReplica(release, status, to, async () => {
        const pause = await stopMaster(release, from, to);
        await afterHandover?.();
        return pause;
      }),
    );
  }
  const { master, unhealthy, problems } = await waitForMembers(readCurrentStatus, steps);
  const wrongMaster = master === to ? undefined : `${to} did not become the master`;
  return { master, pauseMilliseconds, problem: unhealthy ?? wrongMaster, problems };
}

/**
 * Gives a replica the lowest priority, so that Sentinel prefers it, while `work` runs. The priority
 * is reset afterward, or a later failover would prefer this replica even to one with newer data.
 */
async function withPreferredReplica<T>(
  { kubectl }: InstalledRelease,
  { members }: SentinelStatus,
  pod: string,
  work: () => Promise<T>,
): Promise<T> {
  const preferred = choosePreferredPriority(members.filter(({ name }) => name !== pod));
  const original = members.find(({ name }) => name === pod)?.priority;
  const reset = shellCommand(RESET_PRIORITY, 'sh', String(preferred), String(original));
  const cancelResetAtExit = kubectl.runAtExit('exec', pod, '--container=redis', '--', ...reset);
  try {
    await new Member(kubectl, pod).configure('replica-priority', preferred);
    return await work();
  } finally {
    await kubectl.exec(pod, reset, { seconds: 15 }).catch(ignoreFailure());
    cancelResetAtExit();
  }
}

/**
 * A priority that Sentinel prefers to those of the rivals: 10 if they have 99, and 4 if one has 5.
 * If one has 1, the result is 1 too, because 0 would mean never.
 */
function choosePreferredPriority(rivals: SentinelStatus['members']): number {
  let preferred = PREFERRED_PRIORITY;
  for (const { priority = 0 } of rivals) {
    // A member with priority 0 is never promoted.
    if (priority > 0) preferred = Math.min(preferred, priority - 1);
  }
  return Math.max(preferred, LOWEST_PRIORITY);
}

/** Deletes the master's pod, which starts the failover. Returns the write pause in milliseconds. */
async function stopMaster(
  { kubectl }: InstalledRelease,
  master: string,
  next: string,
): Promise<number> {
  const abort = new AbortController();
  let pause: string | undefined;
  // The pod is deleted once the measurement has started. A failure of either ends both.
  await new Promise((resolve, reject) => {
    const onLine = (line: string) => {
      const { state, pause_ms } = parseFields(line);
      if (state === 'measuring') kubectl.delete([`pod/${master}`], '--wait=false').catch(reject);
      pause ??= pause_ms;
    };
    const options = { onLine, seconds: 120, signal: abort.signal };
    kubectl.exec(next, shellCommand(MEASURE_WRITE_PAUSE), options).then(resolve, reject);
  }).finally(() => abort.abort());
  if (pause === undefined)
    throw new CommandError('no member accepts writes after 90 seconds; see status');
  return Number(pause);
}
