import { type Command, RELEASE_ARGUMENT } from '../command';
import { CommandError } from '../errors';
import { runClient } from '../operations/cli';
import { findRelease } from '../release';

/** Runs redis-cli in a member. */
export const cli: Command = {
  name: 'cli',
  summary: 'Run redis-cli on the current master',
  description: `Run redis-cli or valkey-cli in the current master's pod. It uses the release's TLS
settings and logs in as the user "default", which can run any command. Everything after -- goes to
redis-cli.

Without a command, it opens a prompt, or reads commands from standard input. In non-interactive
use, it exits with code 1 on an error reply.`,
  usage: '[options] [name] [-- command...]',
  arguments: RELEASE_ARGUMENT,
  options: { '--replica': 'connect to a ready replica instead of the master' },
  passesOn: true,
  examples: {
    'Open a prompt': 'cli -n shop',
    'Run one command': 'cli -n shop -- SET greeting hello',
    'Scan a replica': "cli -n shop --replica -- --scan --pattern 'cart:*'",
    'Log in as one of your users': 'cli -n shop -- --user orders --askpass',
  },
  run: async ([name, ...others], options, { kubectl, terminal }) => {
    if (others.length > 0 || /^[A-Z]+$/.test(name ?? ''))
      throw new CommandError('put -- before the command, as in: cli -- GET greeting');
    const words = options.rest as string[];
    const release = await findRelease(kubectl, name);
    return { code: await runClient(release, words, options.replica === true, terminal) };
  },
};
