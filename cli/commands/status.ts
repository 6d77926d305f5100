import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Command,
  CommandError,
  type CommandResult,
  JSON_OPTION,
  jsonOf,
  RELEASE_ARGUMENT,
} from '../command';
import { isWell, look, overviewOf, textOf } from '../operations/status';
import { findRelease, findReleases } from '../release/discovery';

/** Shows an installed release's state. */
export const status: Command = {
  name: 'status',
  summary: 'Show the master, each member, and what is wrong',
  description:
    'Show a release on one screen: the master, each member, and the causes of any problems. It changes nothing. The exit code is 2 if there is a problem or an unfinished update. A warning about an outdated version does not change the exit code.',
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
    const one = async (): Promise<CommandResult> => {
      const [release, { context }] = await Promise.all([
        findRelease(kubectl, name),
        kubectl.target(),
      ]);
      const state = await look(release);
      return {
        output: output ? jsonOf({ context, ...state }) : textOf(state, context, terminal.columns),
        code: isWell(state) ? 0 : 2,
      };
    };
    const all = async (): Promise<CommandResult> => {
      const { context } = await kubectl.target();
      const states = [];
      for (const release of await findReleases(kubectl, '--all-namespaces'))
        if (name === undefined || release.name === name) states.push(await look(release));
      return {
        output: output
          ? jsonOf(states.map((state) => ({ context, ...state })))
          : overviewOf(states, context, terminal.columns),
        code: states.every(isWell) ? 0 : 2,
      };
    };
    const shown = allNamespaces ? all : one;
    if (!watch) return shown();
    const { stdout } = terminal.streams;
    const clear = stdout.isTTY ? '\u001b[H\u001b[2J' : '';
    // Loop until Ctrl-C or a closed pipe, even while the release or cluster is unavailable.
    while (!stdout.errored) {
      try {
        terminal.print(`${clear}${(await shown()).output}`);
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        terminal.info(`${clear}${error.message}`);
      }
      await sleep(2000);
    }
    return {};
  },
};
