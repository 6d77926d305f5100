import { CommandError } from '../../errors';
import { checkProbed, type InstalledRelease, parseFields, scriptCommand } from '../../release';
import type { Steps } from '../../terminal';
import { waitFor } from '../../wait';
import type { Copy, PromotionOptions, PromotionPlan } from '../topology';
import { readStatus, type SentinelStatus } from './status';

const AGREE_SECONDS = 120;

export async function planPromotion(
  release: InstalledRelease,
  status: SentinelStatus,
  options: PromotionOptions,
): Promise<PromotionPlan> {
  checkProbed(status);
  const { members, replicatesFrom } = status;
  const { to } = options;
  // After an aborted failover, a member can call itself master although no Sentinel names it.
  const master = members.find(
    ({ name, role }) => role === 'master' && (replicatesFrom || name === status.master),
  )?.name;
  if (master !== undefined && (to ?? master) === master) return { kind: 'has-master', master };
  if (master !== undefined)
    throw new CommandError(`${master} is the master; switchover moves it without data loss`);

  // Only a standby that is completely empty may promote an empty member.
  const running = members.filter(({ role }) => role);
  const filled = running.filter(({ keys }) => keys);
  const eligible = (replicatesFrom && !filled.length ? running : filled).map(({ name }) => name);
  if (eligible.length === 0)
    throw new CommandError('no running member has keys; run status to see why');
  if (to !== undefined && !eligible.includes(to))
    throw new CommandError(`${to} has no running copy to promote; choose ${eligible.join(' or ')}`);

  const report = replicatesFrom
    ? await compareStandbyCopies(release, eligible[0], options)
    : await compareSurvivingCopies(release, eligible[0]);
  const stale = report.copies.filter(({ state }) => state === 'stale').map(({ pod }) => pod);
  const candidates = eligible.filter((pod) => !stale.includes(pod));
  return { kind: 'promote', ...report, candidates, next: to ?? report.next };
}

export async function promote(
  release: InstalledRelease,
  { replicatesFrom }: SentinelStatus,
  options: PromotionOptions & { to: string },
  steps: Steps,
): Promise<string | undefined> {
  const { to } = options;
  const command = replicatesFrom ? standbyCommand(options) : scriptCommand('choose-copy.sh');
  await steps.step(`Promoting ${to}`, async () => {
    await release.kubectl.exec(to, command, { seconds: 300 });
    if (!(await waitFor(AGREE_SECONDS, async () => (await readStatus(release)).master === to)))
      throw new CommandError(`${to} is promoted, but too few Sentinels report it; see status`, 2);
  });
  return (
    replicatesFrom && 'Remove "standby" from the release file and apply it: that adds the Services.'
  );
}

interface Comparison {
  readonly copies: readonly Copy[];
  readonly notes: readonly string[];
  readonly next?: string;
}

const standbyCommand = ({ to, twoMasters }: PromotionOptions) =>
  scriptCommand('promote.sh', ...(twoMasters ? ['--two-masters'] : []), ...(to ? [to] : []));

async function compareStandbyCopies(
  { kubectl, name, descriptor }: InstalledRelease,
  pod: string,
  options: PromotionOptions,
): Promise<Comparison> {
  if (descriptor.source === 'migration')
    throw new CommandError(
      `${name} is a migration, not a standby; apply it without "migration" to take over`,
    );
  const output = await kubectl.exec(pod, [...standbyCommand(options), '--dry-run']);
  const lines = output.split('\n');
  return {
    // A line such as `pod=redis-0 state=synced keys=7` has several fields.
    copies: lines
      .filter((line) => parseFields(line).pod)
      .map((line) => parseFields(line.replaceAll(' ', '\n')))
      .map(({ pod: member, state, keys, as_of }) => toCopy([member, state, keys, as_of])),
    notes: lines
      .flatMap((line) => parseFields(line).warning ?? [])
      .map((text) => `WARNING: ${text}`),
    next: parseFields(output).choice,
  };
}

async function compareSurvivingCopies(
  { kubectl, name, pods }: InstalledRelease,
  pod: string,
): Promise<Comparison> {
  if (pods.length === 1)
    throw new CommandError(`${name} has one member, so there is no other copy; see status`);
  const output = await kubectl.exec(pod, scriptCommand('status.sh', '--fields'));
  const { wait, newest } = parseFields(output);
  if (wait) throw new CommandError(`${wait}: nothing was changed; wait, then see status`);
  // After its header, the table has a row for each member. Notes for the user come next.
  const [, ...lines] = output
    .replaceAll(/^\w+=.*/gm, '')
    .trim()
    .split(/\n+/);
  const tie = Number(newest) > 1 ? ['TIE: no copy is clearly newest. Compare KEYS.'] : [];
  return {
    copies: lines.slice(0, pods.length).map((row) => toCopy(row.split(/ +/))),
    notes: [...lines.slice(pods.length), ...tie],
  };
}

/** The scripts print a dash for what they do not know. */
function toCopy(columns: readonly (string | undefined)[]): Copy {
  const [pod = '', state = '', keys, asOf, disk] = columns.map((it) =>
    it === '-' ? undefined : it,
  );
  return { pod, state, keys: keys === undefined ? undefined : Number(keys), asOf, disk };
}
