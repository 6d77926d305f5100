// A planned move of one shard's master, with CLUSTER FAILOVER.

import { CommandError, NeedsAttentionError } from '../../errors';
import {
  checkPreflight,
  checkProbed,
  findRelease,
  type InstalledRelease,
  listBlockers,
  Member,
  parseFields,
  shellCommand,
  waitForMembers,
} from '../../release';
import { type Progress, SILENT, type Steps } from '../../terminal';
import { waitFor } from '../../wait';
import type { SwitchoverPlan, SwitchoverRequest, SwitchoverResult } from '../master-types';
import { chooseNextMaster } from '../next-master';
import { ownsSlots } from './observed';
import {
  areSlotsMoving,
  type ClusterStatus,
  findShard,
  findShardOfPod,
  readStatus,
} from './status';

/** A server keeps the votes of its last election for four node timeouts. The fifth is a margin. */
const VOTE_EXPIRY_NODE_TIMEOUTS = 5;

/**
 * Runs in the next master's pod, and prints the write pause. The old master pauses writes from the
 * CLUSTER FAILOVER until the replica has caught up and is elected. The servers give up after 5
 * seconds; this script exits after 7, and then prints nothing. `clock` counts hundredths of a
 * second: it prints 12345 for an uptime of 123.45.
 */
export const FAIL_OVER = `clock() { read -r up _ < /proc/uptime; echo "\${up%.*}\${up#*.}"; }
. /etc/redis/engine.sh
master=$(field "$(local_info)" master_host)
begin=$(clock)
reply=$(start_failover "$master" "$LOCALHOST")
[ "$reply" = OK ] || die "CLUSTER FAILOVER: $reply"
until is_master "$(local_info)"; do
  [ $(($(clock) - begin)) -lt 700 ] || exit 0
done
echo "pause_ms=$((($(clock) - begin) * 10))"`;

/** The age of a connection in CLIENT LIST: the 42 in `id=7 name= age=42 idle=0`. */
const CLIENT_AGE = /(?<= age=)\d+/g;

export function planSwitchover(
  status: ClusterStatus,
  { to: wanted, force, group }: SwitchoverRequest,
): SwitchoverPlan {
  checkProbed(status);
  const shardStatus = findShard(status, group, wanted);
  const { shard, master, serving, replicas } = shardStatus;
  if (master === undefined || !serving)
    throw new CommandError(`shard ${shard} has no master to hand over from; run status to see why`);
  // An interrupted run may have handed over already.
  if (master === wanted) return { from: master, to: master, force };
  if (areSlotsMoving(status))
    throw new NeedsAttentionError('slots are moving; try again when they have moved');

  const eligible = replicas.filter(({ inSync }) => inSync).map(({ name }) => name);
  const to = chooseNextMaster(eligible, wanted, `the next master of shard ${shard}`);
  if (!ownsSlots(shardStatus))
    throw new CommandError(`shard ${shard} has no slots, so it holds no elections`);
  if (!force) {
    checkPreflight(status, listBlockers(status));
    if (status.update)
      throw new NeedsAttentionError('an update is under way; see status, or add --force');
  }
  const note = 'The manager may move the master back, to spread the masters over zones and nodes.';
  return { from: master, to, force, note };
}

export async function switchOver(
  release: InstalledRelease,
  plan: SwitchoverPlan,
  steps: Steps = SILENT,
): Promise<SwitchoverResult> {
  const { from, to, afterHandover } = plan;
  let pauseMilliseconds: number | undefined;
  if (from !== to) {
    pauseMilliseconds = await steps.step('Handing over', (progress) =>
      handOver(release, plan, progress),
    );
  }
  await afterHandover?.();
  const status = await waitForMembers(() => readCurrentStatus(release), steps);
  const { master } = findShardOfPod(status, to);
  const wrongMaster = master === to ? undefined : `${master} has taken over from ${to} since`;
  return {
    master,
    pauseMilliseconds,
    problem: status.unhealthy ?? wrongMaster,
    problems: status.problems,
  };
}

/** Looks the release up again, because its StatefulSets may have changed. */
async function readCurrentStatus({ kubectl, name }: InstalledRelease): Promise<ClusterStatus> {
  return readStatus(await findRelease(kubectl, name));
}

/** Returns the write pause in milliseconds, or undefined if the master had moved already. */
async function handOver(
  release: InstalledRelease,
  { from, to, force }: SwitchoverPlan,
  progress: Progress,
): Promise<number | undefined> {
  const { kubectl } = release;
  await waitForVotesToExpire(new Member(kubectl, from, { seconds: 15 }), progress);

  // During the wait, the cluster's manager pod may have moved the master, so plan again.
  const currentMaster = planSwitchover(await readCurrentStatus(release), { to, force }).from;
  if (currentMaster === to) return undefined;
  if (currentMaster !== from)
    throw new CommandError('the master has just changed; nothing was changed');

  const { pause_ms } = parseFields(await kubectl.exec(to, shellCommand(FAIL_OVER)));
  if (pause_ms === undefined)
    throw new NeedsAttentionError(`${to} did not catch up or was not elected in time; see status`);
  return Number(pause_ms);
}

/**
 * Waits until the shard's last election is long enough ago. Suppose that A was just elected, hands
 * over to B, and soon has to take over again. A still counts the votes of its first election, so
 * it can "win" without new ones, and the other shards then ignore it.
 */
async function waitForVotesToExpire(master: Member, progress: Progress): Promise<void> {
  // The reply is `cluster-node-timeout\n5000`, in milliseconds. An error has no such value.
  const reply = await master.send('CONFIG', 'GET', 'cluster-node-timeout');
  const nodeTimeout = /\d+$/.exec(reply)?.[0];
  const seconds = Math.ceil((VOTE_EXPIRY_NODE_TIMEOUTS * Number(nodeTimeout ?? 0)) / 1000);
  const haveVotesExpired = await waitFor(2 * seconds, async () => {
    const age = await readOldestReplicaAge(master);
    if (age < seconds) progress(`waiting for ${seconds} seconds without an election`);
    return nodeTimeout !== undefined && age >= seconds;
  });
  if (!haveVotesExpired)
    throw new NeedsAttentionError(`${master.pod} keeps losing its replicas; nothing was changed`);
}

/**
 * For how many seconds the oldest replica has been connected. Replicas connect after an election,
 * so the master's election was at least that long ago.
 */
async function readOldestReplicaAge(master: Member): Promise<number> {
  const clients = await master.send('CLIENT', 'LIST', 'TYPE', 'replica');
  const ages = clients.match(CLIENT_AGE) ?? [];
  return Math.max(0, ...ages.map(Number));
}
