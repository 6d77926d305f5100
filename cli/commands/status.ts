import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Command,
  type CommandResult,
  formatJson,
  JSON_OPTION,
  RELEASE_ARGUMENT,
} from '../command';
import { CommandError } from '../errors';
import {
  formatOverview,
  formatStatus,
  type StatusReading,
  takeReading,
} from '../operations/status';
import { findRelease, findReleases, hasNothingToReport } from '../release';

/** Shows an installed release's state. */
export const status: Command = {
  name: 'status',
  summary: 'Show the master, each member, and what is wrong',
  description: `Show a release on one screen: the master, each member, and the causes of any
problems. It changes nothing. The exit code is 2 if there is a problem or an unfinished update. A
warning about an outdated version does not change the exit code.

A release with shards has a row for each shard instead, and --output json also has each member.
Slots that are still moving count as an unfinished update.`,
  arguments: RELEASE_ARGUMENT,
  options: {
    '-A, --all-namespaces': 'show one line for each release on the cluster',
    '-w, --watch': 'refresh until Ctrl-C',
    ...JSON_OPTION,
  },
  examples: {
    'Show the release in the shop namespace': 'status -n shop',
    'List the releases on another cluster': 'status -A --context production',
  },
  run: async ([name], { output, watch, allNamespaces }, { kubectl, terminal }) => {
    const show = async (): Promise<CommandResult> => {
      const [{ context }, releases] = await Promise.all([
        kubectl.target(),
        allNamespaces ? findReleases(kubectl, '--all-namespaces') : findRelease(kubectl, name),
      ]);
      const readings: StatusReading[] = [];
      for (const release of [releases].flat())
        if (name === undefined || release.name === name) readings.push(await takeReading(release));
      const code = readings.every(({ status }) => hasNothingToReport(status)) ? 0 : 2;
      const statuses = readings.map(({ status }) => ({ context, ...status }));
      if (output) return { output: formatJson(allNamespaces ? statuses : statuses[0]), code };
      const text = allNamespaces
        ? formatOverview(readings, context, terminal.columns)
        : formatStatus(readings[0], context, terminal.columns);
      return { output: text, code };
    };
    if (!watch) return show();
    const { stdout } = terminal.streams;
    const clear = stdout.isTTY ? '\u001b[H\u001b[2J' : '';
    // Loop until Ctrl-C or a closed pipe, even while the release or cluster is unavailable.
    while (!stdout.errored) {
      try {
        terminal.print(`${clear}${(await show()).output}`);
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        terminal.info(`${clear}${error.message}`);
      }
      await sleep(2000);
    }
    return {};
  },
};
