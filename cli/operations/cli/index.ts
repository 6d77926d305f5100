import { buffer } from 'node:stream/consumers';
import { CommandError } from '../../errors';
import { KubectlError, type Pod, podState } from '../../kube';
import { cliCommand, type InstalledGroup, type InstalledRelease } from '../../release';
import type { Terminal } from '../../terminal';
import { selectTopology } from '../../topology';
import { mapInBatches } from '../../wait';

interface Target {
  /** Undefined for any group. */
  readonly group?: InstalledGroup;
  readonly wantsReplica: boolean;
}

/** Runs redis-cli in a member, on the user's terminal or pipes. Returns its exit code. */
export async function runClient(
  release: InstalledRelease,
  words: readonly string[],
  target: Target,
  terminal: Terminal,
): Promise<number> {
  const { group, wantsReplica } = target;
  const topology = selectTopology(release.descriptor);
  const caveat = group ? undefined : topology.checkForAnyMaster?.(words);
  const pod = await chooseMember(release, target);
  // A replica would redirect every command, even a write, to a master.
  const options = wantsReplica ? [] : topology.clientOptions;
  const { stdin, stdout } = terminal.streams;

  if (words.length === 0 && !stdin?.isTTY) {
    // redis-cli ignores -e for piped commands, and marks errors only in this output format.
    let code = 0;
    const onLine = (line: string) => {
      if (line.startsWith('(error) ')) code = 1;
      terminal.print(`${line}\n`);
    };
    const piped = { input: stdin ?? '', onLine, seconds: Number.POSITIVE_INFINITY };
    await release.kubectl.exec(pod, cliCommand(...options, '--no-raw'), piped);
    return code;
  }

  const hasTerminal = stdin?.isTTY === true && stdout.isTTY === true;
  if (words.length === 0) {
    const { context } = await release.kubectl.target();
    const role = wantsReplica ? 'a replica' : 'the master';
    terminal.info(`${pod}, ${role}, in the namespace ${release.namespace} of ${context}`);
    if (caveat) terminal.info(caveat);
  }
  // A plain command must not consume the stdin of an enclosing shell loop.
  const reads = words.length === 0 || words[0].startsWith('-');
  const streams = hasTerminal ? ['--stdin', '--tty'] : reads ? ['--stdin'] : [];
  const command = cliCommand(...options, '-e', ...words);
  return release.kubectl.attach(['exec', pod, '--container=redis', ...streams, '--', ...command]);
}

/**
 * Runs a command on each group's master, unless a group has none. It follows no redirect, which
 * would repeat a write. Returns 1 after an error reply.
 */
export async function runOnMasters(
  release: InstalledRelease,
  words: readonly string[],
  terminal: Terminal,
): Promise<number> {
  if (words.length === 0)
    throw new CommandError('--all-masters needs a command, as in: cli --all-masters -- DBSIZE');
  const masters = await mapInBatches(release.groups, (group) =>
    chooseMember(release, { group, wantsReplica: false }),
  );
  const { stdin } = terminal.streams;
  const options = {
    input: stdin && words.includes('-x') ? await buffer(stdin) : undefined,
    onLine: (line: string) => terminal.print(`${line}\n`),
    seconds: Number.POSITIVE_INFINITY,
  };
  let code = 0;
  for (const pod of masters) {
    terminal.info(`${pod}:`);
    await release.kubectl.exec(pod, cliCommand('-e', ...words), options).catch((error) => {
      if (!(error instanceof KubectlError)) throw error;
      terminal.warn(error.message);
      code = 1;
    });
  }
  return code;
}

/**
 * Picks a pod that actually responds. Kubernetes reports a pod as ready for almost a minute after
 * its node has failed, and a client attached to it would hang.
 */
async function chooseMember(release: InstalledRelease, { group, wantsReplica }: Target) {
  // For any master, a few groups are enough to ask.
  const pods = group?.pods ?? release.groups.slice(0, 3).flatMap((each) => each.pods);
  const name = group?.statefulSet.metadata.name ?? release.name;
  const topology = selectTopology(release.descriptor);
  const running = (await release.kubectl.list('pods', release.selector)).filter(
    (pod) => pods.includes(pod.metadata.name) && podState(pod).state === 'running',
  );
  const abort = new AbortController();
  const options = { seconds: 15, signal: abort.signal };
  const ifSuitable = async (pod: Pod) => {
    const role = await topology.readRole(release, pod, options);
    const isSuitable = role === (wantsReplica ? 'replica' : 'master');
    return isSuitable ? pod.metadata.name : Promise.reject(undefined);
  };
  try {
    return await Promise.any(running.map(ifSuitable));
  } catch (error) {
    const { errors } = error as AggregateError;
    const first = errors.find(Boolean);
    if (first instanceof KubectlError && first.failure === 'forbidden') throw first;
    if (first && errors.every(Boolean))
      throw new CommandError(`no member is responding (${first.message}); run status to see why`);
    if (wantsReplica)
      throw new CommandError(`no replica of ${name} is ready; run status to see why`);
    const alternative = pods.length > 1 ? ', or use --replica' : '';
    throw new CommandError(`${name} has no ready master; run status to see why${alternative}`);
  } finally {
    abort.abort();
  }
}
