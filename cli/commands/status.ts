import { type Command, CommandError } from '../command';
import { isWell, look, textOf } from '../status';

/** Shows the state of an installed release. */
export const status: Command = {
  usage: 'status [NAME] [--namespace NAME] [--output json] [--watch]',
  help: [
    'shows an installed release on one screen: the master, each member, and what is wrong; asks by your kubectl, and installs nothing',
    'NAME is not needed if the namespace has one release; --watch shows it again and again',
  ],
  options: {
    namespace: { type: 'string', short: 'n' },
    output: { type: 'string', short: 'o' },
    watch: { type: 'boolean', short: 'w' },
  },
  run: ([name, ...others], { namespace, output, watch }) => {
    if (others.length > 0) throw new CommandError('status takes the name of one release');
    if (output !== undefined && output !== 'json')
      throw new CommandError(`--output takes json; got ${output}`);
    const shown = () => {
      const state = look(name, namespace as string | undefined);
      return {
        output: output === 'json' ? `${JSON.stringify(state, undefined, 2)}\n` : textOf(state),
        code: isWell(state) ? 0 : 2,
      };
    };
    const clear = process.stdout.isTTY ? '\u001b[H\u001b[2J' : '';
    // Until somebody presses ctrl-c or closes the pipe, also while the release or the cluster is away.
    while (watch && !process.stdout.errored) {
      try {
        process.stdout.write(`${clear}${shown().output}`);
      } catch (error) {
        if (!(error instanceof CommandError)) throw error;
        process.stderr.write(`${clear}${error.message}\n`);
      }
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2000);
    }
    return shown();
  },
};
