// The command `promote` with Sentinel. It makes a member the master, either in a standby, or in a
// release whose master is lost and that Sentinel cannot fail over.

import { CommandError } from '../../errors';
import { checkProbed, type InstalledRelease, parseFields, scriptCommand } from '../../release';
import type { Steps } from '../../terminal';
import { waitFor } from '../../wait';
import type { Copy, PromotionOptions, PromotionPlan } from '../topology';
import { HOW_TO_GROW } from './shape';
import { readStatus, type SentinelStatus } from './status';

/** How long the Sentinels get to agree on the new master. */
const AGREEMENT_TIMEOUT_SECONDS = 120;

/** A line of a script's output such as `newest=2`. */
const FIELD_LINE = /^\w+=.*/gm;

export async function planPromotion(
  release: InstalledRelease,
  status: SentinelStatus,
  options: PromotionOptions,
): Promise<PromotionPlan> {
  if (status.isOneServer)
    throw new CommandError(
      `${status.name} is one server, so there is no other copy to promote. If its data is lost, ` +
        `use restore. For failover, ${HOW_TO_GROW}`,
    );
  checkProbed(status);
  const { to } = options;
  const master = findActingMaster(status);
  if (master !== undefined) {
    if (to === undefined || to === master) return { kind: 'has-master', master };
    throw new CommandError(`${master} is the master; switchover moves it without data loss`);
  }

  const eligible = listEligible(status);
  if (eligible.length === 0)
    throw new CommandError('no running member has keys; run status to see why');
  if (to !== undefined && !eligible.includes(to))
    throw new CommandError(`${to} has no running copy to promote; choose ${eligible.join(' or ')}`);

  const { copies, notes, next } = status.replicatesFrom
    ? await compareStandbyCopies(release, eligible[0], options)
    : await compareSurvivingCopies(release, eligible[0]);
  const stale = copies.filter(({ state }) => state === 'stale').map(({ pod }) => pod);
  const candidates = eligible.filter((pod) => !stale.includes(pod));
  return { kind: 'promote', copies, notes, candidates, next: to ?? next };
}

/** The member that acts as the master. In a standby, any member with that role does. */
function findActingMaster({ members, master, replicatesFrom }: SentinelStatus): string | undefined {
  const masters = members.filter(({ role }) => role === 'master').map(({ name }) => name);
  if (replicatesFrom) return masters.at(0);
  // After an aborted failover, a member can call itself master although no Sentinel names it.
  return masters.find((name) => name === master);
}

/** The running members that have keys. A standby without any keys may promote an empty member. */
function listEligible({ members, replicatesFrom }: SentinelStatus): string[] {
  const running = members.filter(({ role }) => role !== undefined);
  const withKeys = running.filter(({ keys = 0 }) => keys > 0);
  const isEmptyStandby = replicatesFrom !== undefined && withKeys.length === 0;
  const eligible = isEmptyStandby ? running : withKeys;
  return eligible.map(({ name }) => name);
}

export async function promote(
  release: InstalledRelease,
  { replicatesFrom }: SentinelStatus,
  options: PromotionOptions & { to: string },
  steps: Steps,
): Promise<string | undefined> {
  const { to } = options;
  const command = replicatesFrom ? promoteStandbyCommand(options) : scriptCommand('choose-copy.sh');
  await steps.step(`Promoting ${to}`, async () => {
    await release.kubectl.exec(to, command, { seconds: 300 });
    const isAgreed = await waitFor(AGREEMENT_TIMEOUT_SECONDS, async () => {
      const { master } = await readStatus(release);
      return master === to;
    });
    if (!isAgreed)
      throw new CommandError(`${to} is promoted, but too few Sentinels report it; see status`, 2);
  });
  if (!replicatesFrom) return undefined;
  return 'Remove "standby" from the settings and deploy them: that adds the Services.';
}

/** The result of a script that compares the members' copies of the data. */
interface Comparison {
  readonly copies: readonly Copy[];
  readonly notes: readonly string[];
  /** The pod that the script would promote. */
  readonly next?: string;
}

function promoteStandbyCommand({ to, twoMasters }: PromotionOptions): string[] {
  const args: string[] = [];
  if (twoMasters) args.push('--two-masters');
  if (to) args.push(to);
  return scriptCommand('promote.sh', ...args);
}

async function compareStandbyCopies(
  { kubectl, name, descriptor }: InstalledRelease,
  pod: string,
  options: PromotionOptions,
): Promise<Comparison> {
  if (descriptor.source === 'migration')
    throw new CommandError(
      `${name} is a migration, not a standby; apply it without "migration" to take over`,
    );
  const output = await kubectl.exec(pod, [...promoteStandbyCommand(options), '--dry-run']);
  const copies: Copy[] = [];
  const notes: string[] = [];
  for (const line of output.split('\n')) {
    const fields = parseFields(line);
    if (fields.pod) copies.push(parseStandbyCopy(line));
    if (fields.warning !== undefined) notes.push(`WARNING: ${fields.warning}`);
  }
  return { copies, notes, next: parseFields(output).choice };
}

/** Parses a line such as `pod=redis-0 state=synced keys=7 as_of=2026-12-24T02:00:10Z`. */
function parseStandbyCopy(line: string): Copy {
  const { pod, state, keys, as_of } = parseFields(line.replaceAll(' ', '\n'));
  return toCopy([pod, state, keys, as_of]);
}

async function compareSurvivingCopies(
  { kubectl, pods }: InstalledRelease,
  pod: string,
): Promise<Comparison> {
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
  return { copies: rows.map((row) => toCopy(row.split(/ +/))), notes };
}

/** Converts a row that a script has printed, in which a dash stands for an unknown value. */
function toCopy(columns: readonly (string | undefined)[]): Copy {
  const values = columns.map((column) => (column === '-' ? undefined : column));
  const [pod = '', state = '', keys, asOf, disk] = values;
  return { pod, state, keys: keys === undefined ? undefined : Number(keys), asOf, disk };
}
