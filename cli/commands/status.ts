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
import { mapFewAtATime } from '../lists';
import {
  checkClient,
  formatClientChecks,
  formatOverview,
  formatStatus,
  readReleaseStatus,
  readStatusWithAccess,
  type StatusReading,
} from '../operations/status';
import { findReleases, hasNothingToReport, selectReleases } from '../release';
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
warning about an outdated version does not change the exit code. Without a name, it shows every
release of the namespace.

Each master gets a test write that changes no data. It is sent from the master's own pod, so it does
not test a client's network path or login. Whatever could not be read is listed as "Not seen".

For a client that cannot connect, "admits" shows whom the NetworkPolicies let in, and "Refused
lately" has the failed logins and denied commands of the last 15 minutes, with the client's pod.
Neither changes the exit code. An unknown user's name is left out, because it may be a password, and
a key is shown only up to its first colon. --client checks one pod instead: its address and port, the
NetworkPolicies on both sides, and the password in its Secret.

A release with shards has a row for each shard instead, and --output json also has each member.
Slots that are still moving count as an unfinished update.`)
    .addArgument(releaseArgument())
    .option('-A, --all-namespaces', 'show one line for each release on the cluster')
    .option('--client <pod>', 'say why this pod, or NAMESPACE/POD, can or cannot connect')
    .option('-w, --watch', 'refresh until Ctrl-C')
    .addOption(jsonOption())
    .addHelpText(
      'after',
      formatExamples({
        'Show the releases in the shop namespace': 'status -n shop',
        'Find out why a pod cannot connect': 'status -n shop --client web-7d9c6-x2x4q',
        'List the releases on another cluster': 'status -A --context production',
      }),
    )
    .action(
      run(async (session, name, options) => {
        const { namespace } = session.kubectl.flags;
        if (options.allNamespaces && namespace !== undefined)
          throw new CommandError(`pass --namespace ${namespace} or --all-namespaces, not both`);
        if (options.allNamespaces && options.client !== undefined)
          throw new CommandError('pass --client or --all-namespaces, not both');
        const showScope = () => {
          if (options.client !== undefined) return showClient(options.client, name, session);
          return options.allNamespaces
            ? showAllReleases(name, session)
            : showReleases(name, session);
        };
        const show = async () => selectOutput(await showScope(), options);
        return options.watch ? watch(show, session.terminal) : show();
      }),
    );
}

/** Several releases get a line each, and then a whole screen if they have something to report. */
async function showReleases(
  name: string | undefined,
  { kubectl, terminal: { columns } }: Session,
): Promise<CommandResult> {
  const [{ context }, releases] = await Promise.all([
    kubectl.target(),
    selectReleases(kubectl, name),
  ]);
  const readings = await mapFewAtATime(releases, readStatusWithAccess);
  const json = readings.map(({ status, access }) => ({ context, ...status, ...access }));
  const code = exitCode(readings);
  if (readings.length === 1)
    return { json: json[0], output: formatStatus(readings[0], context, columns), code };
  const screens = readings
    .filter(({ status, access }) => !hasNothingToReport(status) || access?.refusals.length)
    .map((reading) => `${reading.status.name}:\n${formatStatus(reading, undefined, columns)}`);
  return {
    json,
    output: [formatOverview(readings, context, columns), ...screens].join('\n'),
    code,
  };
}

async function showClient(
  pod: string,
  name: string | undefined,
  { kubectl, terminal }: Session,
): Promise<CommandResult> {
  const checks = await checkClient(await selectReleases(kubectl, name), pod);
  return {
    json: checks,
    output: formatClientChecks(checks, terminal.columns),
    code: exitCodeFor(checks.filter(({ result }) => result !== 'ok')),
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
