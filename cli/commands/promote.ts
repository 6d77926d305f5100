import { type Command, JSON_OPTION, jsonOf, RELEASE_ARGUMENT } from '../command';
import { CommandError } from '../errors';
import { explain, KubectlError } from '../kube';
import {
  checkProbed,
  findRelease,
  type InstalledRelease,
  parseFields,
  scriptCommand,
} from '../release';
import type { Terminal } from '../terminal';
import { readStatus, type SentinelStatus } from '../topology/sentinel/status';
import { waitFor } from '../wait';

/** What the release's scripts report about each member's data, and how to promote one. */
interface Copies {
  /** The table of all copies, and warnings. */
  readonly report: string;
  /** The pod whose copy provably contains all others. */
  readonly certain?: string;
  /** The pods that provably lack writes that another one has. Only --to can choose them. */
  readonly stale?: readonly string[];
  /** The pod to exec into, and the promotion command. */
  promotion(pod: string): [string, string[]];
}

const AGREE_SECONDS = 120;

/** Promotes a member in a release that has no master. */
export const promote: Command = {
  name: 'promote',
  summary: 'Choose a new master when the old one is lost for good',
  description: `Promote a member when there is no master: in a standby release whose primary release is gone, or after the most recent master is lost for good. The new master's data overwrites the data of all other members.

The command shows what data each member has, and asks you to choose a member. In a standby, it suggests the most up-to-date member, if that is known. To move a healthy master, use switchover.`,
  arguments: RELEASE_ARGUMENT,
  options: {
    '--to <pod>': 'the member to promote',
    '--two-masters': 'promote a standby even if its primary still has a master',
    ...JSON_OPTION,
  },
  changes: true,
  examples: {
    'Compare the data of the members, and pick a member': 'promote -n shop',
    'Keep the data of redis-2': 'promote -n shop --to redis-2',
  },
  run: async ([name], { to, twoMasters, output }, session) => {
    const { terminal } = session;
    const release = await findRelease(session.kubectl, name);
    const state = await readStatus(release);
    checkProbed(state);
    const wanted = to as string | undefined;
    const done = (master: string, text: string) => ({
      output: output ? jsonOf({ master }) : `${master} is the master${text}\n`,
    });

    // After an aborted failover, a member can call itself master although no Sentinel names it.
    const current = state.members.find(
      ({ name: pod, role }) => role === 'master' && (state.replicatesFrom || pod === state.master),
    )?.name;
    if (current !== undefined && (wanted ?? current) === current)
      return done(current, ' already; nothing was changed.');
    if (current !== undefined)
      throw new CommandError(`${current} is the master; switchover moves it without data loss`);

    const copies = await (state.replicatesFrom
      ? standbyCopies(release, state, twoMasters === true)
      : survivingCopies(release, state));
    terminal.info(copies.report);
    const able = candidatesOf(state);
    const offered = able.filter((each) => !copies.stale?.includes(each));
    const pod = wanted ?? copies.certain ?? (await pick(offered, terminal, session));
    if (!able.includes(pod))
      throw new CommandError(`${pod} has no running copy to promote; ${choices(able)}`);

    const action = `Make ${pod} the master, and overwrite all other copies`;
    if (!(await session.confirm(action, { ...release, typed: release.name }))) return {};
    await terminal.step(`Promoting ${pod}`, async () => {
      await release.kubectl
        .exec(...copies.promotion(pod), { seconds: 300 })
        .catch(explain((reason) => reason));
      if (!(await waitFor(AGREE_SECONDS, async () => (await readStatus(release)).master === pod)))
        throw new CommandError(
          `${pod} is promoted, but too few Sentinels report it; see status`,
          2,
        );
    });
    const next = '\nRemove "standby" from the release file and apply it: that adds the Services.';
    return done(pod, ` now.${state.replicatesFrom ? next : ''}`);
  },
};

/** The running members that have keys. Only a completely empty standby may promote an empty one. */
function candidatesOf({ members, replicatesFrom }: SentinelStatus): string[] {
  const running = members.filter(({ role }) => role === 'replica' || role === 'master');
  const filled = running.filter(({ keys }) => keys);
  return (replicatesFrom && filled.length === 0 ? running : filled).map(({ name }) => name);
}

const choices = (pods: readonly string[]) =>
  pods.length > 0 ? `choose ${pods.join(' or ')}` : 'no running member has keys';

async function pick(
  pods: readonly string[],
  terminal: Terminal,
  { yes, dryRun }: { readonly yes: boolean; readonly dryRun: boolean },
): Promise<string> {
  if (pods.length === 0) throw new CommandError(`${choices(pods)}; run status to see why`);
  if (yes || dryRun || !terminal.isInteractive)
    throw new CommandError(`nothing was changed: ${choices(pods)} with --to`, 2);
  const labelled = pods.map((pod) => ({ label: pod, value: pod }));
  return terminal.select('Which copy do you want to keep?', labelled);
}

/** A member whose `redis` container keeps crashing was asked through its `sentinel` container. */
const reachable = ({ members }: SentinelStatus) =>
  (members.find(({ role }) => role) ?? members.filter(({ probed }) => probed)[0]).name;

async function standbyCopies(
  { kubectl, name }: InstalledRelease,
  state: SentinelStatus,
  twoMasters: boolean,
): Promise<Copies> {
  const pod = reachable(state);
  const command = ['sh', '/etc/redis/promote.sh', ...(twoMasters ? ['--two-masters'] : [])];
  // Without a safe choice, the script prints the table and then fails.
  const text = await kubectl.exec(pod, [...command, '--dry-run']).catch((error) => {
    if (!(error instanceof KubectlError) || error.failure !== 'command') throw error;
    if (error.stdout !== '') return error.stdout;
    throw new CommandError(
      /No such file/.test(error.message)
        ? `${name} is a migration, not a standby; apply it without "migration" to take over`
        : error.message,
    );
  });
  const [report, certain] = text.trim().split('\nWould promote ');
  return { report, certain, promotion: (chosen) => [chosen, [...command, chosen]] };
}

async function survivingCopies(
  { kubectl, name }: InstalledRelease,
  state: SentinelStatus,
): Promise<Copies> {
  if (state.members.length === 1)
    throw new CommandError(`${name} has one member, so there is no other copy; see status`);
  const text = await kubectl.exec(reachable(state), scriptCommand('status.sh', '--fields'));
  const { wait, newest } = parseFields(text);
  if (wait) throw new CommandError(`${wait}: nothing was changed; wait, then see status`);
  const tie = Number(newest) > 1 ? 'TIE: no copy is clearly newest. Compare KEYS.' : '';
  return {
    report: (text.replaceAll(/^\w+=.*\n/gm, '') + tie).trimEnd(),
    // The table's second column is the state of each copy.
    stale: text.match(/^\S+(?= +stale )/gm) ?? [],
    promotion: (chosen) => [chosen, ['sh', '/etc/redis/choose-copy.sh']],
  };
}
