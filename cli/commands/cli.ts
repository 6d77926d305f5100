import { type Command, CommandError, RELEASE_ARGUMENT } from '../command';
import { KubectlError } from '../kube/kubectl';
import { conditionOf } from '../operations/status/objects';
import { findRelease, type InstalledRelease } from '../release/discovery';

/** Prints the master's 1-based position among the members, if the Sentinels agree on one. */
const ASK_FOR_MASTER = `
. /etc/redis/library.sh
has_master() { master=$(current_master) && [ -n "$master" ]; }
if retry 3 has_master; then list_members | grep -nxF "$master" | cut -d : -f 1; fi`;

const CLIENT = ['sh', '/etc/redis/cli.sh'];

/** Runs redis-cli in a member. */
export const cli: Command = {
  name: 'cli',
  summary: 'Run redis-cli on the current master',
  description: `Run redis-cli or valkey-cli in the current master's pod. It uses the release's TLS settings and logs in as the user "default", which can run any command. Everything after -- goes to redis-cli.

Without a command, it opens a prompt, or reads commands from standard input. In non-interactive use, it exits with code 1 on an error reply.`,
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
    const pod = await podOf(release, options.replica === true);
    const { stdin, stdout } = terminal.streams;

    if (words.length === 0 && !stdin?.isTTY) {
      // redis-cli ignores -e for piped commands, and marks errors only in this output format.
      let code = 0;
      const onLine = (line: string) => {
        if (line.startsWith('(error) ')) code = 1;
        terminal.print(`${line}\n`);
      };
      const piped = { input: stdin ?? '', onLine, seconds: Number.POSITIVE_INFINITY };
      await release.kubectl.exec(pod, [...CLIENT, '--no-raw'], piped);
      return { code };
    }

    const hasTerminal = stdin?.isTTY === true && stdout.isTTY === true;
    if (words.length === 0) {
      const { context } = await kubectl.target();
      const role = options.replica ? 'a replica' : 'the master';
      terminal.info(`${pod}, ${role}, in the namespace ${release.namespace} of ${context}`);
    }
    // A plain command must not consume the stdin of an enclosing shell loop.
    const reads = words.length === 0 || words[0].startsWith('-');
    const streams = hasTerminal ? ['--stdin', '--tty'] : reads ? ['--stdin'] : [];
    const exec = ['exec', pod, '--container=redis', ...streams, '--', ...CLIENT, '-e', ...words];
    return { code: await release.kubectl.attach(exec) };
  },
};

/**
 * Picks a pod that actually responds. Kubernetes reports a pod as ready for almost a minute after
 * its node has failed, and a client attached to it would hang.
 */
async function podOf(release: InstalledRelease, wantsReplica: boolean): Promise<string> {
  const { kubectl, pods } = release;
  const ready = (await kubectl.list('pods', release.selector))
    .filter(({ metadata }) => pods.includes(metadata.name) && !metadata.deletionTimestamp)
    .filter((pod) => conditionOf(pod, 'Ready')?.status === 'True')
    .map(({ metadata }): string => metadata.name);
  const abort = new AbortController();
  const options = { seconds: 15, signal: abort.signal };
  const ifSuitable = async (pod: string) => {
    const master = pods[Number(await kubectl.exec(pod, ['sh', '-c', ASK_FOR_MASTER], options)) - 1];
    return (pod === master) !== wantsReplica ? pod : Promise.reject(undefined);
  };
  try {
    return await Promise.any(ready.map(ifSuitable));
  } catch (error) {
    const { errors } = error as AggregateError;
    const [first] = errors;
    if (first instanceof KubectlError && first.failure === 'forbidden') throw first;
    if (first && errors.every(Boolean))
      throw new CommandError(`no member is responding (${first.message}); run status to see why`);
    throw new CommandError(
      wantsReplica
        ? `no replica of ${release.name} is ready; run status to see why`
        : `${release.name} has no ready master; run status to see why, or use --replica`,
    );
  } finally {
    abort.abort();
  }
}
