// The command `promote` in a cluster. It replaces a shard's lost master with one of its replicas.

import { CommandError, NeedsAttentionError } from '../../errors';
import { checkProbed, type InstalledRelease, shellCommand } from '../../release';
import type { Steps } from '../../terminal';
import { waitFor } from '../../wait';
import type { Copy, PromotionOptions, PromotionPlan } from '../master-types';
import { type ClusterMember, ownsSlots } from './observed';
import { type ClusterStatus, findShard, findShardOfPod, readStatus } from './status';

/** How long the other shards get to agree on the new master. */
const AGREEMENT_TIMEOUT_SECONDS = 60;

/**
 * Runs in the replica's pod. It tries CLUSTER FAILOVER FORCE, which needs the votes of most
 * masters, and then TAKEOVER, which works without votes.
 */
const PROMOTE = `is_promoted() { is_master "$(local_info)"; }
for mode in FORCE TAKEOVER; do
  order "$LOCALHOST" FAILOVER "$mode"
  if retry "$ELECTION_SECONDS" is_promoted; then exit; fi
done
die 'the server did not take over; see its log'`;

export async function planPromotion(
  _release: InstalledRelease,
  status: ClusterStatus,
  { to, group }: PromotionOptions,
): Promise<PromotionPlan> {
  checkProbed(status);
  const shard = findShard(status, group, to);
  const { master } = shard;
  const members = status.members.filter((member) => member.group === shard.group);
  if (master !== undefined && shard.serving) {
    if (to === undefined || to === master) return { kind: 'has-master', master };
    throw new CommandError(`${master} is the master; switchover moves it without data loss`);
  }

  if (!ownsSlots(shard)) throw new CommandError(`shard ${shard.shard} has no slots; see status`);
  const candidates = listCandidates(members);
  if (candidates.length === 0)
    throw new CommandError(`shard ${shard.shard} has no running replica; see status`);
  if (to !== undefined && !candidates.includes(to))
    throw new CommandError(
      `${to} has no running copy to promote; choose ${candidates.join(' or ')}`,
    );
  const lostMaster = master ?? 'the last master';
  return {
    kind: 'promote',
    copies: members.map((member) => toCopy(member, master)),
    notes: [
      `WARNING: whatever only ${lostMaster} has is lost for good. If slots were moving to this ` +
        'shard, that can include old keys. If it can come back, wait for it.',
    ],
    candidates,
  };
}

/** The running replicas that have keys, or all running replicas if none has any. */
function listCandidates(members: readonly ClusterMember[]): string[] {
  const replicas = members.filter(({ role }) => role === 'replica');
  const withKeys = replicas.filter(({ keys = 0 }) => keys > 0);
  const candidates = withKeys.length > 0 ? withKeys : replicas;
  return candidates.map(({ name }) => name);
}

function toCopy({ name, role, keys, disconnectedAt }: ClusterMember, master?: string): Copy {
  const state = name === master ? 'last master' : (role ?? 'down');
  return { pod: name, state, keys, asOf: disconnectedAt };
}

export async function promote(release: InstalledRelease, to: string, steps: Steps): Promise<void> {
  await steps.step(`Promoting ${to}`, async () => {
    // Plan again, which throws if the old master has come back while the user was deciding.
    await planPromotion(release, await readStatus(release), { to });
    await release.kubectl.exec(to, shellCommand(PROMOTE), { seconds: 120 });
    const isAgreed = await waitFor(AGREEMENT_TIMEOUT_SECONDS, async () => {
      const { master } = findShardOfPod(await readStatus(release), to);
      return master === to;
    });
    if (!isAgreed)
      throw new NeedsAttentionError(
        `the other shards do not take ${to} for the master; see status`,
      );
  });
}
