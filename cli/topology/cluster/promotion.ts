import { CommandError } from '../../errors';
import { checkProbed, type InstalledRelease, shellCommand } from '../../release';
import type { Steps } from '../../terminal';
import { waitFor } from '../../wait';
import type { PromotionOptions, PromotionPlan } from '../topology';
import { type ClusterStatus, findShard, readStatus } from './status';

const AGREE_SECONDS = 60;

/** FORCE asks the other masters for their votes. TAKEOVER needs none, for when most are gone. */
const PROMOTE = `is_promoted() { is_master "$(local_info)"; }
for mode in FORCE TAKEOVER; do
  order "$LOCALHOST" FAILOVER "$mode"
  if retry "$ELECTION_SECONDS" is_promoted; then exit; fi
done
die 'the server did not take over; see its log'`;

export async function planPromotion(
  _: InstalledRelease,
  status: ClusterStatus,
  { to, group, twoMasters }: PromotionOptions,
): Promise<PromotionPlan> {
  if (twoMasters) throw new CommandError(`${status.name} is not a standby; omit --two-masters`);
  checkProbed(status);
  const shard = findShard(status, group, to);
  const { master } = shard;
  const members = status.members.filter((member) => member.group === shard.group);
  if (master !== undefined && shard.serving) {
    if ((to ?? master) === master) return { kind: 'has-master', master };
    throw new CommandError(`${master} is the master; switchover moves it without data loss`);
  }

  const replicas = members.filter(({ role }) => role === 'replica');
  const filled = replicas.filter(({ keys }) => keys);
  const candidates = (filled.length > 0 ? filled : replicas).map(({ name }) => name);
  if (candidates.length === 0 || !shard.slots)
    throw new CommandError(
      `shard ${shard.shard} has no ${shard.slots ? 'running replica' : 'slots'}; see status`,
    );
  if (to !== undefined && !candidates.includes(to))
    throw new CommandError(
      `${to} has no running copy to promote; choose ${candidates.join(' or ')}`,
    );
  return {
    kind: 'promote',
    copies: members.map(({ name, role, keys, disconnectedAt }) => ({
      pod: name,
      state: name === master ? 'last master' : (role ?? 'down'),
      keys,
      asOf: disconnectedAt,
    })),
    notes: [
      `WARNING: whatever only ${master ?? 'the last master'} has is lost for good. If slots were ` +
        'moving to this shard, that can include old keys. If it can come back, wait for it.',
    ],
    candidates,
    next: to,
  };
}

export async function promote(
  release: InstalledRelease,
  _: ClusterStatus,
  { to }: PromotionOptions & { to: string },
  steps: Steps,
): Promise<undefined> {
  const read = () => readStatus(release);
  await steps.step(`Promoting ${to}`, async () => {
    // The master may have come back while the user was deciding.
    await planPromotion(release, await read(), { to, twoMasters: false });
    await release.kubectl.exec(to, shellCommand(PROMOTE), { seconds: 120 });
    const isAgreed = async () => findShard(await read(), undefined, to).master === to;
    if (!(await waitFor(AGREE_SECONDS, isAgreed)))
      throw new CommandError(`the other shards do not take ${to} for the master; see status`, 2);
  });
}
