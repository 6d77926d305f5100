import { spawn } from 'node:child_process';
import { mkdtempSync, openSync, readFileSync, readSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Command, CommandError } from '../command';
import { kubectl } from '../kubectl';
import { look, type ReleaseState } from '../status';

/**
 * Runs in the pod of the next master. It writes to the old master until that stops, then waits for the first member that
 * takes a write, and prints its address and the time between both in ms.
 */
const MEASURE = `
. /etc/redis/library.sh
now() { read -r up _ < /proc/uptime; echo "\${up%.*}\${up#*.}"; }
write() { redis_ok "$1" SET cdk8s-redis-ha:switchover now PX 1000; }
old=$(agreed_master) begin=$(now)
last=$begin
while write "$old" && [ $(($(now) - begin)) -lt 6000 ]; do last=$(now); done
while [ $(($(now) - begin)) -lt 6000 ]; do
  for member in $SELF $OTHERS; do
    if write "$member"; then echo "$member $((($(now) - last) * 10))"; exit; fi
  done
done`;

/** Makes another member the master. */
export const switchover: Command = {
  usage: 'switchover [NAME] [--to POD] [--namespace NAME] [--yes]',
  help: [
    'makes another member the master, as for the maintenance of a node: nothing is lost, and writes stop for less than a second',
    'deletes the pod of the master, which comes back as a replica; asks before, unless --yes is given',
  ],
  options: {
    namespace: { type: 'string', short: 'n' },
    to: { type: 'string' },
    yes: { type: 'boolean', short: 'y' },
  },
  run: ([name, ...others], { namespace, to, yes }) => {
    if (others.length > 0) throw new CommandError('switchover takes the name of one release');
    const state = look(name, namespace as string | undefined);
    const next = nextMaster(state, to as string | undefined);
    if (
      !yes &&
      !confirmed(
        `Make ${next} the master of ${state.name} in ${state.namespace} instead of ${state.master}? [y/N] `,
      )
    ) {
      return { stderr: 'Nothing was changed.\n', code: 1 };
    }
    const inPod = (pod: string, ...command: string[]) => [
      'exec',
      pod,
      '--namespace',
      state.namespace,
      '--container',
      'redis',
      '--',
      ...command,
    ];
    const deletion = [
      'delete',
      'pod',
      state.master as string,
      '--namespace',
      state.namespace,
      '--wait=false',
    ];
    kubectl([...deletion, '--dry-run=server']); // without the right to do it, nothing is changed
    // Sentinel promotes the replica with the lowest number. Once it is master, the number goes back by itself.
    const answer = kubectl(
      inPod(next, 'sh', '/etc/redis/cli.sh', 'CONFIG', 'SET', 'replica-priority', '10'),
    ).trim();
    if (answer !== 'OK') throw new CommandError(`${next} refuses to be preferred: ${answer}`);
    const [address, pause] = whileMeasured(inPod(next, 'sh', '-c', MEASURE), () =>
      kubectl(deletion),
    );
    if (address === undefined)
      throw new CommandError(
        `no member takes writes after a minute: cdk8s-redis-ha status ${state.name} says why`,
      );
    const { master } = look(state.name, state.namespace);
    const who =
      master === next
        ? `${next} is the master now.`
        : `${master ?? address} is the master now, and not ${next}.`;
    return { output: `${who} Writes stopped for ${pause} ms.\n`, code: master === next ? 0 : 2 };
  },
};

/**
 * The replica that becomes the master.
 *
 * @throws if the wanted one can't, or none can
 */
function nextMaster(
  { members, master, follows, sentinels }: ReleaseState,
  wanted: string | undefined,
): string {
  const able = members
    .filter(({ pod, connected, promotable }) => pod === 'Running' && connected && promotable)
    .map(({ name }) => name);
  const candidates = able.length > 0 ? `it can be ${able.join(' or ')}` : 'no replica is in sync';
  if (follows)
    throw new CommandError(
      `this release follows ${follows.source}: /etc/redis/README in its pods says how it becomes master`,
    );
  if (master === undefined)
    throw new CommandError(
      'no master was seen that could hand over: cdk8s-redis-ha status says why',
    );
  if (sentinels.canFailOver <= members.length / 2)
    throw new CommandError('the sentinels could not elect another master now');
  if (wanted === master) throw new CommandError(`${wanted} is the master already; ${candidates}`);
  const next = able.find((name) => wanted === undefined || name === wanted);
  if (next === undefined)
    throw new CommandError(`${wanted ?? 'no member'} can't be the next master; ${candidates}`);
  return next;
}

function confirmed(question: string): boolean {
  if (!process.stdin.isTTY) throw new CommandError('there is no terminal to ask on: write --yes');
  process.stderr.write(question);
  const answer = Buffer.alloc(100);
  return /^y(es)?\s*$/i.test(answer.toString('utf8', 0, readSync(0, answer)));
}

/** Runs kubectl in the background while something happens, and returns the words that it prints, or none after 70 seconds. */
function whileMeasured(args: readonly string[], event: () => void): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'switchover-'));
  const file = join(folder, 'output');
  const wait = (milliseconds: number) =>
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
  const measuring = spawn('kubectl', args, { stdio: ['ignore', openSync(file, 'w'), 'inherit'] });
  try {
    wait(1000); // it has to write before the master stops
    event();
    for (let tries = 0; tries < 700; tries++) {
      const output = readFileSync(file, 'utf8');
      if (output.endsWith('\n')) return output.trim().split(' ');
      wait(100);
    }
    return [];
  } finally {
    measuring.kill();
    rmSync(folder, { recursive: true });
  }
}
