// The command `promote` with Sentinel. It makes a member the master in a release whose master is
// lost, and that Sentinel cannot fail over.

import { CommandError, NeedsAttentionError } from '../../errors';
import { checkProbed, type InstalledRelease, parseFields, scriptCommand } from '../../release';
import type { Steps } from '../../terminal';
import { waitFor } from '../../wait';
import type { Copy, PromotionOptions, PromotionPlan } from '../master-types';
import { HOW_TO_GROW } from './shape';
import { readStatus, runningMaster, type SentinelStatus } from './status';

/** How long the Sentinels get to agree on the new master. */
const AGREEMENT_TIMEOUT_SECONDS = 120;

/** A line of a script's output such as `newest=2`. */
const FIELD_LINE = /^\w+=.*/gm;

export async function planPromotion(
  release: InstalledRelease,
  status: SentinelStatus,
  { to }: PromotionOptions,
): Promise<PromotionPlan> {
  if (status.isOneServer)
    throw new CommandError(
      `${status.name} is one server, so there is no other copy to promote. If its data is lost, ` +
        `use restore. For failover, ${HOW_TO_GROW}`,
    );
  checkProbed(status);
  if (status.replicatesFrom)
    throw new CommandError(
      `${status.name} is a migration; apply it without "migration" to take over`,
    );
  // After an aborted failover, a member can call itself master although no Sentinel names it.
  const master = runningMaster(status)?.name;
  if (master !== undefined) {
    if (to === undefined || to === master) return { kind: 'has-master', master };
    throw new CommandError(`${master} is the master; switchover moves it without data loss`);
  }

  const eligible = listEligible(status);
  if (eligible.length === 0)
    throw new CommandError('no running member has keys; run status to see why');
  if (to !== undefined && !eligible.includes(to))
    throw new CommandError(`${to} has no running copy to promote; choose ${eligible.join(' or ')}`);

  const { copies, notes } = await compareCopies(release, eligible[0]);
  const stale = copies.filter(({ state }) => state === 'stale').map(({ pod }) => pod);
  const candidates = eligible.filter((pod) => !stale.includes(pod));
  return { kind: 'promote', copies, notes, candidates };
}

/** The running members that have keys. */
function listEligible({ members }: SentinelStatus): string[] {
  const running = members.filter(({ role }) => role !== undefined);
  return running.filter(({ keys = 0 }) => keys > 0).map(({ name }) => name);
}

export async function promote(release: InstalledRelease, to: string, steps: Steps): Promise<void> {
  await steps.step(`Promoting ${to}`, async () => {
    await release.kubectl.exec(to, scriptCommand('choose-copy.sh'), { seconds: 300 });
    const isAgreed = await waitFor(AGREEMENT_TIMEOUT_SECONDS, async () => {
      const { master } = await readStatus(release);
      return master === to;
    });
    if (!isAgreed)
      throw new NeedsAttentionError(
        `${to} is promoted, but too few Sentinels report it; see status`,
      );
  });
}

/** Has status.sh compare the members' copies of the data. */
async function compareCopies(
  { kubectl, pods }: InstalledRelease,
  pod: string,
): Promise<{ copies: Copy[]; notes: string[] }> {
  const output = await kubectl.exec(pod, scriptCommand('status.sh', '--fields'));
  const { wait: reasonToWait, newest: newestCopyCount } = parseFields(output);
  if (reasonToWait)
    throw new CommandError(`${reasonToWait}: nothing was changed; wait, then see status`);

  // Besides the fields, the output has a header, a row for each member, and notes for the user:
  //   POD      REDIS    KEYS  LAST WRITE            COPY ON DISK
  //   redis-0  down        -  -                     empty
  //   redis-1  replica     7  2026-12-24T02:00:10Z  complete
  //   The last master was redis-0.
  const text = output.replaceAll(FIELD_LINE, '').trim();
  const [_header, ...lines] = text.split(/\n+/);
  const rows = lines.slice(0, pods.length);
  const notes = lines.slice(pods.length);
  // Several copies are the newest if their last writes are too close in time to tell apart.
  if (Number(newestCopyCount) > 1) notes.push('TIE: no copy is clearly newest. Compare KEYS.');
  return { copies: rows.map(parseCopy), notes };
}

/** Parses a row of status.sh, in which a dash stands for an unknown value. */
function parseCopy(row: string): Copy {
  const values = row.split(/ +/).map((column) => (column === '-' ? undefined : column));
  const [pod = '', state = '', keys, asOf, disk] = values;
  return { pod, state, keys: keys === undefined ? undefined : Number(keys), asOf, disk };
}
