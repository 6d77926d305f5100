import { type Command, CommandError, RELEASE_ARGUMENT } from '../command';
import { type Json, KubectlError } from '../kubectl';
import { findRelease, type InstalledRelease } from '../release';

/** Prints the master's 1-based position among the members, if the Sentinels agree on one. */
const ASK_FOR_MASTER = `
. /etc/redis/library.sh
has_master() { master=$(agreed_master) && [ -n "$master" ]; }
if retry 3 has_master; then list_members | grep -nxF "$master" | cut -d : -f 1; fi`;

const CLIENT = ['sh', '/etc/redis/cli.sh'];

/** Runs redis-cli in a member. */
export const cli: Command = {
  name: 'cli',
  summary: 'Run redis-cli on the master, logged in',
  description: `Run redis-cli or valkey-cli in the pod of the current master, with the TLS settings of the release, as its internal user, who may run every command. Everything after -- goes to redis-cli.

Without a command it is interactive, or reads commands from standard input and prints the replies as a terminal would. Unless it is interactive, an error reply gives exit code 1.`,
  usage: '[options] [name] [-- command...]',
  arguments: RELEASE_ARGUMENT,
  options: { '--replica': 'connect to a replica that is ready, not to the master' },
  passesOn: true,
  examples: {
    'Open a prompt': 'cli -n shop',
    'Run one command': 'cli -n shop -- SET greeting hello',
    'Scan a replica': "cli -n shop --replica -- --scan --pattern 'cart:*'",
    'Log in as one of your users': 'cli -n shop -- --user orders --askpass',
  },
  run: async ([name, ...others], options, { kubectl, terminal }) => {
    if (others.length > 0 || /^[A-Z]+$/.test(name ?? ''))
      throw new CommandError('write -- before the command, as in: cli -- GET greeting');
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

async function podOf(release: InstalledRelease, wantsReplica: boolean): Promise<string> {
  const members = (await release.kubectl.list('pods', release.selector)).filter(
    ({ metadata, status }) => release.pods.includes(metadata.name) && status.phase === 'Running',
  );
  const names = (pods: Json[]) => pods.map(({ metadata }) => metadata.name as string);
  const master = await masterOf(release, names(members));
  const ready = members.filter(
    ({ metadata, status }) =>
      !metadata.deletionTimestamp &&
      status.conditions?.some(({ type, status }: Json) => type === 'Ready' && status === 'True'),
  );
  const pod = names(ready).find((each) => (each === master) !== wantsReplica);
  if (pod !== undefined) return pod;
  throw new CommandError(
    wantsReplica
      ? `no replica of ${release.name} is ready; status says why`
      : `${release.name} has no master that is ready; status says why, and --replica connects to a replica`,
  );
}

/** Takes the first answer, so that a pod on a failed node causes no delay. */
async function masterOf(
  { kubectl, pods }: InstalledRelease,
  running: readonly string[],
): Promise<string | undefined> {
  const abort = new AbortController();
  const ask = (pod: string) =>
    kubectl.exec(pod, ['sh', '-c', ASK_FOR_MASTER], { seconds: 15, signal: abort.signal });
  try {
    return running.length === 0 ? undefined : pods[Number(await Promise.any(running.map(ask))) - 1];
  } catch (error) {
    const [first] = (error as AggregateError).errors;
    if (first instanceof KubectlError && first.failure === 'forbidden') throw first;
    throw new CommandError(`no member answers (${first.message}); status says why`);
  } finally {
    abort.abort();
  }
}
