import { CommandError } from '../../errors';
import { isReady, KubectlError } from '../../kube';
import { cliCommand, type InstalledRelease } from '../../release';
import type { Terminal } from '../../terminal';
import { selectTopology } from '../../topology';

/** Runs redis-cli in a member, on the user's terminal or pipes. Returns its exit code. */
export async function runClient(
  release: InstalledRelease,
  words: readonly string[],
  wantsReplica: boolean,
  terminal: Terminal,
): Promise<number> {
  const pod = await chooseMember(release, wantsReplica);
  const { stdin, stdout } = terminal.streams;

  if (words.length === 0 && !stdin?.isTTY) {
    // redis-cli ignores -e for piped commands, and marks errors only in this output format.
    let code = 0;
    const onLine = (line: string) => {
      if (line.startsWith('(error) ')) code = 1;
      terminal.print(`${line}\n`);
    };
    const piped = { input: stdin ?? '', onLine, seconds: Number.POSITIVE_INFINITY };
    await release.kubectl.exec(pod, cliCommand('--no-raw'), piped);
    return code;
  }

  const hasTerminal = stdin?.isTTY === true && stdout.isTTY === true;
  if (words.length === 0) {
    const { context } = await release.kubectl.target();
    const role = wantsReplica ? 'a replica' : 'the master';
    terminal.info(`${pod}, ${role}, in the namespace ${release.namespace} of ${context}`);
  }
  // A plain command must not consume the stdin of an enclosing shell loop.
  const reads = words.length === 0 || words[0].startsWith('-');
  const streams = hasTerminal ? ['--stdin', '--tty'] : reads ? ['--stdin'] : [];
  const exec = ['exec', pod, '--container=redis', ...streams, '--', ...cliCommand('-e', ...words)];
  return release.kubectl.attach(exec);
}

/**
 * Picks a pod that actually responds. Kubernetes reports a pod as ready for almost a minute after
 * its node has failed, and a client attached to it would hang.
 */
async function chooseMember(release: InstalledRelease, wantsReplica: boolean): Promise<string> {
  const { kubectl, pods } = release;
  const topology = selectTopology(release.descriptor);
  const ready = (await kubectl.list('pods', release.selector))
    .filter((pod) => pods.includes(pod.metadata.name) && isReady(pod))
    .map(({ metadata }) => metadata.name);
  const abort = new AbortController();
  const options = { seconds: 15, signal: abort.signal };
  const ifSuitable = async (pod: string) => {
    const master = await topology.findMaster(release, pod, options);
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
