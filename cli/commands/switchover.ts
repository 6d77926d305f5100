import { type Command, CommandError, JSON_OPTION, jsonOf, RELEASE_ARGUMENT } from '../command';
import { findRelease, type InstalledRelease } from '../release';
import { look, type ReleaseState } from '../status';

/**
 * Runs in the pod of the next master. It probes the old master until that stops taking writes, then
 * all members until one takes them, and prints the time in between in ms. PERSIST counts as a
 * write, but changes nothing for a key that does not exist.
 */
const MEASURE = `
. /etc/redis/library.sh
clock() { read -r up _ < /proc/uptime; echo "\${up%.*}\${up#*.}"; }
is_writable() { [ "$(redis "$1" PERSIST cdk8s-redis-ha:no-such-key)" = 0 ]; }
in_time() { [ $(($(clock) - begin)) -lt 9000 ]; }
old=$(agreed_master) begin=$(clock)
is_writable "$old" || die 'the master takes no writes'
last=$(clock)
echo measuring
while in_time; do
  if is_writable "$old"; then last=$(clock); continue; fi
  for member in $SELF $OTHERS; do
    if [ "$member" != "$old" ] && is_writable "$member"; then
      echo "paused $((($(clock) - last) * 10))"
      exit
    fi
  done
done`;

/** Makes another member the master. */
export const switchover: Command = {
  name: 'switchover',
  summary: 'Make another member the master',
  description:
    'Make another member the master, for example before maintenance on its node. No write is lost, and writes pause for less than a second.',
  arguments: RELEASE_ARGUMENT,
  options: { '--to <pod>': 'the next master (default: any replica in sync)', ...JSON_OPTION },
  changes: true,
  examples: { 'Make redis-2 the master': 'switchover -n shop --to redis-2' },
  run: async ([name], { to, output }, session) => {
    const release = await findRelease(session.kubectl, name);
    const state = await look(release);
    const next = nextMaster(state, to as string | undefined);
    const old = state.master as string;
    // Without the permission to delete the pod, nothing must be changed.
    await release.kubectl.delete([`pod/${old}`], '--dry-run=server', '--wait=false');
    if (!(await session.confirm(`Make ${next} the master instead of ${old}`, release))) return {};
    const pause = await session.terminal.step('Handing over', () => handOver(release, old, next));
    const { master } = await look(release);
    const text = `${master} is the master now. Writes paused for ${pause} ms.\n`;
    return { output: output ? jsonOf({ master, pause }) : text, code: master === next ? 0 : 2 };
  },
};

/** Returns for how many ms writes have paused; undefined if they have not resumed. */
async function handOver(
  { kubectl }: InstalledRelease,
  old: string,
  next: string,
): Promise<number | undefined> {
  // Sentinel promotes the replica with the lowest priority, which is reset once it is master.
  const prefer = ['sh', '/etc/redis/cli.sh', 'CONFIG', 'SET', 'replica-priority', '10'];
  const answer = (await kubectl.exec(next, prefer)).trim();
  if (answer !== 'OK') throw new CommandError(`${next} refuses to be preferred: ${answer}`);
  const abort = new AbortController();
  const measured = await new Promise<string>((resolve, reject) => {
    const onLine = (line: string) => {
      if (line === 'measuring') kubectl.delete([`pod/${old}`], '--wait=false').catch(reject);
    };
    const options = { onLine, seconds: 120, signal: abort.signal };
    kubectl.exec(next, ['sh', '-c', MEASURE], options).then(resolve, reject);
  }).finally(() => abort.abort());
  const pause = /^paused (\d+)/m.exec(measured)?.[1];
  return pause === undefined ? undefined : Number(pause);
}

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
