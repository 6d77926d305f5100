// Runs redis-cli in the members of a release.

import { buffer } from 'node:stream/consumers';
import { CommandError } from '../../errors';
import { KubectlError, type Pod, podState } from '../../kube';
import { mapFewAtATime } from '../../lists';
import { type InstalledGroup, type InstalledRelease, redisCliCommand } from '../../release';
import type { Terminal } from '../../terminal';
import { selectTopology } from '../../topology';

interface Target {
  /** The shard to connect to. Undefined if any will do, or if the release has no shards. */
  readonly group?: InstalledGroup;
  readonly wantsReplica: boolean;
}

/** Runs redis-cli in a member, on the user's terminal or pipes. Returns its exit code. */
export async function runClient(
  release: InstalledRelease,
  clientArgs: readonly string[],
  target: Target,
  terminal: Terminal,
): Promise<number> {
  const { group, wantsReplica } = target;
  const topology = selectTopology(release.descriptor);
  if (!group) topology.checkUntargetedCommand?.(clientArgs);
  const caveat = group ? undefined : topology.untargetedPromptWarning;
  const pod = await chooseMember(release, target);
  // `clientOptions` make redis-cli follow a cluster's redirects to other shards. On a replica, that
  // would send every command, even a write, to a master.
  const options = wantsReplica ? [] : topology.clientOptions;
  const hasCommand = clientArgs.length > 0;
  const isInputPiped = !terminal.streams.stdin?.isTTY;
  if (!hasCommand && isInputPiped) return runPipedCommands(release, pod, options, terminal);

  if (!hasCommand) {
    const { context } = await release.kubectl.target();
    const role = wantsReplica ? 'a replica' : 'the master';
    terminal.info(`${pod}, ${role}, in the namespace ${release.namespace} of ${context}`);
    if (caveat) terminal.info(caveat);
  }
  const flags = streamFlags(clientArgs, terminal);
  // With -e, redis-cli exits with 1 after an error reply.
  const command = redisCliCommand(...options, '-e', ...clientArgs);
  return release.kubectl.attach(['exec', pod, '--container=redis', ...flags, '--', ...command]);
}

/** The flags with which `kubectl exec` passes on the user's input. */
function streamFlags(
  clientArgs: readonly string[],
  { streams: { stdin, stdout } }: Terminal,
): string[] {
  if (stdin?.isTTY && stdout.isTTY) return ['--stdin', '--tty'];
  // Options such as -x and --pipe read the input. A plain command must not consume it: in
  // `while read key; do ... cli -- GET "$key"; done`, it would swallow the remaining keys.
  const mayReadInput = clientArgs.length === 0 || clientArgs[0].startsWith('-');
  return mayReadInput ? ['--stdin'] : [];
}

/** Runs the commands in standard input. Returns 1 after an error reply. */
async function runPipedCommands(
  { kubectl }: InstalledRelease,
  pod: string,
  options: readonly string[],
  terminal: Terminal,
): Promise<number> {
  let exitCode = 0;
  // redis-cli ignores -e for piped commands, and marks errors only in the format of --no-raw.
  await kubectl.exec(pod, redisCliCommand(...options, '--no-raw'), {
    input: terminal.streams.stdin ?? '',
    seconds: Number.POSITIVE_INFINITY,
    onLine: (line) => {
      if (line.startsWith('(error) ')) exitCode = 1;
      terminal.print(`${line}\n`);
    },
  });
  return exitCode;
}

/**
 * Runs a command on the master of each shard. If any shard has no master, nothing runs. Redirects
 * are not followed, because a write would then run twice on one master.
 *
 * @returns 1 after an error reply, otherwise 0
 */
export async function runOnMasters(
  release: InstalledRelease,
  clientArgs: readonly string[],
  terminal: Terminal,
): Promise<number> {
  if (clientArgs.length === 0)
    throw new CommandError('--all-masters needs a command, as in: cli --all-masters -- DBSIZE');
  const masters = await mapFewAtATime(release.groups, (group) =>
    chooseMember(release, { group, wantsReplica: false }),
  );
  const { stdin } = terminal.streams;
  // With -x, redis-cli reads its last argument from standard input. Each master needs a copy.
  const options = {
    input: stdin && clientArgs.includes('-x') ? await buffer(stdin) : undefined,
    onLine: (line: string) => terminal.print(`${line}\n`),
    seconds: Number.POSITIVE_INFINITY,
  };
  let exitCode = 0;
  for (const pod of masters) {
    terminal.info(`${pod}:`);
    await release.kubectl
      .exec(pod, redisCliCommand('-e', ...clientArgs), options)
      .catch((error) => {
        if (!(error instanceof KubectlError)) throw error;
        terminal.warn(error.message);
        exitCode = 1;
      });
  }
  return exitCode;
}

/**
 * Picks a pod that actually responds. Kubernetes reports a pod as ready for almost a minute after
 * its node has failed, and a client attached to it would hang.
 */
async function chooseMember(release: InstalledRelease, { group, wantsReplica }: Target) {
  // If the master of any group will do, it is enough to ask the members of the first few.
  const candidates = group?.pods ?? release.groups.slice(0, 3).flatMap(({ pods }) => pods);
  const name = group?.statefulSet.metadata.name ?? release.name;
  if (wantsReplica && release.descriptor.group.members === 1)
    throw new CommandError(`${name} has no replicas; omit --replica`);
  const topology = selectTopology(release.descriptor);
  const pods = await release.kubectl.list('pods', release.selector);
  const running = pods.filter(
    (pod) => candidates.includes(pod.metadata.name) && podState(pod).state === 'running',
  );
  const abort = new AbortController();
  const options = { seconds: 15, signal: abort.signal };
  const wantedRole = wantsReplica ? 'replica' : 'master';
  const requireRole = async (pod: Pod) => {
    const role = await topology.readRole(release, pod, options);
    if (role !== wantedRole) throw new WrongRoleError();
    return pod.metadata.name;
  };
  try {
    return await Promise.any(running.map(requireRole));
  } catch (error) {
    checkAnyResponded((error as AggregateError).errors);
    if (wantsReplica)
      throw new CommandError(`no replica of ${name} is ready; run status to see why`);
    const alternative = candidates.length > 1 ? ', or use --replica' : '';
    throw new CommandError(`found no ready master in ${name}; run status to see why${alternative}`);
  } finally {
    abort.abort();
  }
}

/** A member has responded, but cannot serve a client in the wanted role. */
class WrongRoleError extends Error {}

/** Throws if the user lacks the permission to query the members, or if no member responded. */
function checkAnyResponded(errors: readonly Error[]): void {
  const failures = errors.filter((error) => !(error instanceof WrongRoleError));
  if (failures.length === 0) return;
  const [firstFailure] = failures;
  if (firstFailure instanceof KubectlError && firstFailure.failure === 'forbidden')
    throw firstFailure;
  if (failures.length === errors.length)
    throw new CommandError(
      `no member is responding (${firstFailure.message}); run status to see why`,
    );
}
