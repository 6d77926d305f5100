import { CommandError } from '../../errors';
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
import type { SwitchoverPlan, SwitchoverResult } from '../topology';
import { type ClusterStatus, findShard, isMoving, readStatus } from './status';

/** A server keeps the votes of its last election for four node timeouts. */
const QUIET_NODE_TIMEOUTS = 5;

/**
 * Runs in the next master's pod. The old master pauses writes from the order until the replica
 * has them all and is elected. The servers give up after 5 seconds.
 */
const FAIL_OVER = `clock() { read -r up _ < /proc/uptime; echo "\${up%.*}\${up#*.}"; }
begin=$(clock)
reply=$(redis "$LOCALHOST" CLUSTER FAILOVER)
[ "$reply" = OK ] || die "CLUSTER FAILOVER: $reply"
until is_master "$(local_info)"; do
  [ $(($(clock) - begin)) -lt 700 ] || exit 0
done
echo "pause_ms=$((($(clock) - begin) * 10))"`;

export function planSwitchover(
  status: ClusterStatus,
  wanted: string | undefined,
  force: boolean,
  group?: string,
): SwitchoverPlan {
  checkProbed(status);
  const { shard, master, serving, slots, replicas } = findShard(status, group, wanted);
  if (master === undefined || !serving)
    throw new CommandError(`shard ${shard} has no master to hand over from; run status to see why`);
  // An interrupted run may have handed over already.
  if (master === wanted) return { from: master, to: master, force };
  if (isMoving(status))
    throw new CommandError('slots are moving; try again when they have moved', 2);

  const eligible = replicas.filter(({ inSync }) => inSync).map(({ name }) => name);
  const to = eligible.find((name) => wanted === undefined || name === wanted);
  const choices = eligible.length > 0 ? `choose ${eligible.join(' or ')}` : 'no replica is in sync';
  if (to === undefined)
    throw new CommandError(
      `${wanted ?? 'no member'} can't be the next master of shard ${shard}; ${choices}`,
    );
  if (!slots) throw new CommandError(`shard ${shard} has no slots, so it holds no elections`);
  if (!force) checkPreflight(status, listBlockers(status));
  if (status.update && !force)
    throw new CommandError('an update is under way; see status, or add --force', 2);
  const note = 'The manager may move the master back, to spread the masters over zones and nodes.';
  return { from: master, to, force, note };
}

export async function switchOver(
  release: InstalledRelease,
  { from, to, force, afterHandover }: SwitchoverPlan,
  steps: Steps = SILENT,
): Promise<SwitchoverResult> {
  const { kubectl } = release;
  const read = async () => readStatus(await findRelease(kubectl, release.name));
  let pauseMilliseconds: number | undefined;
  if (from !== to)
    pauseMilliseconds = await steps.step('Handing over', async (progress) => {
      await waitUntilQuiet(new Member(kubectl, from, { seconds: 15 }), progress);
      // Meanwhile, the manager may have moved the master.
      const current = planSwitchover(await read(), to, force).from;
      if (current === to) return undefined;
      if (current !== from)
        throw new CommandError('the master has just changed; nothing was changed');
      const { pause_ms } = parseFields(await kubectl.exec(to, shellCommand(FAIL_OVER)));
      if (pause_ms === undefined)
        throw new CommandError(`${to} did not catch up or was not elected in time; see status`, 2);
      return Number(pause_ms);
    });
  await afterHandover?.();
  const status = await waitForMembers(read, steps);
  const { master } = findShard(status, undefined, to);
  const miss = master === to ? undefined : `${master} has taken over from ${to} since`;
  return {
    master,
    pauseMilliseconds,
    problem: status.unhealthy ?? miss,
    problems: status.problems,
  };
}

/**
 * A master that becomes a replica soon after its election can "win" the next one with its old
 * votes, and the other shards then ignore it. Its replicas connected after that election, so the
 * age of their connections tells how long ago it was at least.
 */
async function waitUntilQuiet(master: Member, progress: Progress): Promise<void> {
  const timeout = /\d+$/.exec(await master.send('CONFIG', 'GET', 'cluster-node-timeout'));
  const seconds = Math.ceil((QUIET_NODE_TIMEOUTS * Number(timeout?.[0] ?? 0)) / 1000);
  const isQuiet = await waitFor(2 * seconds, async () => {
    const clients = await master.send('CLIENT', 'LIST', 'TYPE', 'replica');
    const age = Math.max(0, ...(clients.match(/(?<= age=)\d+/g) ?? []).map(Number));
    if (age < seconds) progress(`waiting for ${seconds} seconds without an election`);
    return timeout !== null && age >= seconds;
  });
  if (!isQuiet)
    throw new CommandError(`${master.pod} keeps losing its replicas; nothing was changed`, 2);
}
