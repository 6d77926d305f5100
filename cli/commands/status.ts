import { setTimeout as sleep } from 'node:timers/promises';
import { type Command, CommandError, JSON_OPTION, jsonOf, RELEASE_ARGUMENT } from '../command';
import { findRelease } from '../release';
import { isWell, look, textOf } from '../status';

/** Shows the state of an installed release. */
export const status: Command = {
  name: 'status',
  summary: 'Show the master, each member, and what is wrong',
  description:
    'Show a release on one screen: the master, each member, and the causes of any problems. It only reads. The exit code is 2 if there is a problem.',
  arguments: RELEASE_ARGUMENT,
  options: { ...JSON_OPTION, '-w, --watch': 'refresh until Ctrl-C' },
  examples: { 'Show the release in the namespace shop': 'status -n shop' },
  run: async ([name], { output, watch }, { kubectl, terminal }) => {
    const shown = async () => {
      const state = await look(await findRelease(kubectl, name));
      return { output: output ? jsonOf(state) : textOf(state), code: isWell(state) ? 0 : 2 };
    };
    if (!watch) return shown();
    const { stdout } = terminal.streams;
    const clear = stdout.isTTY ? '\u001b[H\u001b[2J' : '';
    // Until Ctrl-C or the end of the pipe, also while the release or the cluster is away.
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
