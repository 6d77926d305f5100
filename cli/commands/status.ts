import { setTimeout as sleep } from 'node:timers/promises';
import {
  type CommandResult,
  formatExamples,
  jsonOption,
  type Parent,
  type Runner,
  releaseArgument,
  selectOutput,
} from '../command';
import { CommandError, exitCodeFor } from '../errors';
import {
  formatOverview,
  formatStatus,
  readReleaseStatus,
  readStatusWithAccess,
  type StatusReading,
} from '../operations/status';
import { findRelease, findReleases, hasNothingToReport } from '../release';
import type { Session } from '../session';
import type { Terminal } from '../terminal';

const REFRESH_MS = 2000;

/** Moves the cursor to the top left, and erases the screen. */
const CLEAR_SCREEN = '\u001b[H\u001b[2J';

/** Shows an installed release's state. */
export function addStatus(parent: Parent, run: Runner): void {
  parent
    .command('status')
    .summary('Show the master, each member, and what is wrong')
    .description(`Show a release on one screen: the causes of any problems, the master, and each
member. It changes nothing. The exit code is 2 if there is a problem or an unfinished update. A
warning about an outdated version does not change the exit code.

Each master gets a test write that changes no data. It is sent from the master's own pod, so it does
not test a client's network path or login. Whatever could not be read is listed as "Not seen".

For a client that cannot connect, "admits" shows whom the NetworkPolicies let in, and "Refused
lately" has the failed logins and denied commands of the last 15 minutes, with the client's pod.
Neither changes the exit code. An unknown user's name is left out, because it may be a password, and
a key is shown only up to its first colon.

A release with shards has a row for each shard instead, and --output json also has each member.
Slots that are still moving count as an unfinished update.`)
    .addArgument(releaseArgument())
    .option('-A, --all-namespaces', 'show one line for each release on the cluster')
    .option('-w, --watch', 'refresh until Ctrl-C')
    .addOption(jsonOption())
    .addHelpText(
      'after',
      formatExamples({
        'Show the release in the shop namespace': 'status -n shop',
        'List the releases on another cluster': 'status -A --context production',
      }),
    )
    .action(
      run(async (session, name, options) => {
        const { namespace } = session.kubectl.flags;
        if (options.allNamespaces && namespace !== undefined)
          throw new CommandError(`pass --namespace ${namespace} or --all-namespaces, not both`);
        const showScope = options.allNamespaces ? showAllReleases : showRelease;
        const show = async () => selectOutput(await showScope(name, session), options);
        return options.watch ? watch(show, session.terminal) : show();
      }),
    );
}

async function showRelease(
  name: string | undefined,
  { kubectl, terminal }: Session,
): Promise<CommandResult> {
  const [{ context }, release] = await Promise.all([kubectl.target(), findRelease(kubectl, name)]);
  const reading = await readStatusWithAccess(release);
  return {
    json: { context, ...reading.status, ...reading.access },
    output: formatStatus(reading, context, terminal.columns),
    code: exitCode([reading]),
  };
}

/** @param name shows only the releases of this name, in any namespace */
async function showAllReleases(
  name: string | undefined,
  { kubectl, terminal }: Session,
): Promise<CommandResult> {
  const [{ context }, releases] = await Promise.all([
    kubectl.target(),
    findReleases(kubectl, '--all-namespaces'),
  ]);
  const readings: StatusReading[] = [];
  for (const release of releases) {
    if (name === undefined || release.name === name)
      readings.push(await readReleaseStatus(release));
  }
  return {
    json: readings.map((reading) => ({ context, ...reading.status })),
    output: formatOverview(readings, context, terminal.columns),
    code: exitCode(readings),
  };
}

function exitCode(readings: readonly StatusReading[]): number {
  return exitCodeFor(readings.filter(({ status }) => !hasNothingToReport(status)));
}

/** Refreshes until Ctrl-C or a closed pipe, even while the release or cluster is unavailable. */
async function watch(
  show: () => Promise<CommandResult>,
  terminal: Terminal,
): Promise<CommandResult> {
  const { stdout } = terminal.streams;
  const clear = stdout.isTTY ? CLEAR_SCREEN : '';
  while (!stdout.errored) {
    try {
      const { output } = await show();
      terminal.print(`${clear}${output}`);
    } catch (error) {
      if (!(error instanceof CommandError)) throw error;
      terminal.info(`${clear}${error.message}`);
    }
    await sleep(REFRESH_MS);
  }
  return {};
}
