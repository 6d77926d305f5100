import { type Command, CommandError, JSON_OPTION, jsonOf, RELEASE_ARGUMENT } from '../command';
import { look, type ReleaseState } from '../operations/status';
import { findRelease, type InstalledRelease } from '../release/discovery';
import { size } from '../terminal';
import { waitFor } from '../wait';

/** A replica that is further behind may not catch up within the promised pause. */
const MAX_LAG_BYTES = 16 * 2 ** 20;
const RETURN_SECONDS = 600;

/**
 * Runs in the next master's pod. Probes the old master until it stops accepting writes, then all
 * members until one accepts them, and prints the gap in ms. PERSIST counts as a write, but is a
 * no-op on a missing key.
 */
const MEASURE = `
. /etc/redis/library.sh
clock() { read -r up _ < /proc/uptime; echo "\${up%.*}\${up#*.}"; }
is_writable() { [ "$(redis "$1" PERSIST cdk8s-redis-ha:no-such-key)" = 0 ]; }
in_time() { [ $(($(clock) - begin)) -lt 9000 ]; }
old=$(current_master) begin=$(clock)
is_writable "$old" || die 'the master rejects writes'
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
  description: `Make another member the master, for example before maintenance on its node. It deletes the master's pod, which hands over the master role and rejoins as a replica. The command then waits until all members are ready.

No write is lost, and writes pause for less than a second. The command refuses to run if the pause could be longer: during an update, or while a member is down or far behind.`,
  arguments: RELEASE_ARGUMENT,
  options: {
    '--to <pod>': 'the next master (default: any replica in sync)',
    '--force': 'accept a longer write pause',
    ...JSON_OPTION,
  },
  changes: true,
  examples: { 'Make redis-2 the master': 'switchover -n shop --to redis-2' },
  run: async ([name], { to, force, output }, session) => {
    const { terminal } = session;
    const release = await findRelease(session.kubectl, name);
    const current = async () => look(await findRelease(release.kubectl, release.name));
    const plan = (state: ReleaseState, wanted: unknown) => {
      const next = nextMaster(state, wanted as string | undefined);
      const risk = riskOf(state);
      if (risk !== undefined && !force)
        throw new CommandError(
          `writes could stop for more than a second, because ${risk}; see status, or add --force`,
          2,
        );
      return next;
    };

    const state = await look(release);
    const old = state.master as string;
    let next = old;
    let pause: number | undefined;
    // An interrupted run may have handed over already.
    if (to === undefined || to !== old) {
      next = plan(state, to);
      // Check the permission to delete the pod before changing anything.
      await release.kubectl.delete([`pod/${old}`], '--dry-run=server', '--wait=false');
      if (!(await session.confirm(`Make ${next} the master instead of ${old}`, release)))
        return { output: output ? jsonOf({ master: old, next, dryRun: true }) : '' };
      // The user may have taken a while to answer.
      const latest = session.yes ? state : await current();
      if (latest.master !== old)
        throw new CommandError('the master has just changed; nothing was changed');
      plan(latest, next);
      pause = await terminal.step('Handing over', () => handOver(release, latest, next));
      if (pause === undefined)
        throw new CommandError('no member accepts writes after 90 seconds; see status');
    }

    let after = state;
    await terminal.step('Waiting for all members', (progress) =>
      waitFor(session.dryRun ? 0 : RETURN_SECONDS, async () => {
        after = await current();
        const missing = whatIsMissing(after);
        if (missing !== undefined) progress(missing);
        return missing === undefined || after.members.some(({ stuck }) => stuck);
      }),
    );
    const { master } = after;
    const problem =
      whatIsMissing(after) ?? (master === next ? undefined : `Sentinel did not choose ${next}`);
    if (problem !== undefined) terminal.warn(`${problem}; see status.`);
    const text =
      pause === undefined
        ? `${master} is already the master.\n`
        : `${master ?? 'Another member'} is the master now. Writes stopped for ${pause} ms.\n`;
    return {
      output: output ? jsonOf({ master, pauseMilliseconds: pause, problem }) : text,
      code: problem === undefined ? 0 : 2,
    };
  },
};

/** Why a release is not fully healthy; undefined if it is. */
function whatIsMissing({ members, sentinels }: ReleaseState): string | undefined {
  const down = members.find(
    ({ pod, ready, role, connected }) =>
      pod !== 'Running' || !ready || role === undefined || connected === false,
  );
  if (down !== undefined)
    return `${down.name} is not ready${down.pod === 'Running' ? '' : ` (${down.pod})`}`;
  if (Math.min(sentinels.agree, sentinels.canFailOver) < members.length)
    return 'not all Sentinels agree on the master';
  return undefined;
}

/**
 * Why the handover could be slow, or why the old master might not return as the replica that the
 * new one needs.
 */
function riskOf(state: ReleaseState): string | undefined {
  const { members, update, missingSecrets } = state;
  const behind = members.find(({ lag = 0 }) => lag > MAX_LAG_BYTES);
  const reasons = [
    update && `an update ${update.stuckAt ? `is stuck at ${update.stuckAt}` : 'is under way'}`,
    whatIsMissing(state),
    behind && `${behind.name} is ${size(behind.lag ?? 0)} behind the master`,
    members.some(({ minReplicas = 0 }) => minReplicas > members.length - 2) &&
      'minReplicasToWrite makes the new master wait for the old one',
    members.some(({ persistenceFails }) => persistenceFails) && 'a member cannot write to its disk',
    missingSecrets.length > 0 && `the Secret ${missingSecrets[0].secret} is missing or incomplete`,
    members.some(({ hasOldPassword }) => hasOldPassword) &&
      'the password in the Secret was replaced',
    members.some(({ moved }) => moved) && 'a member Service has changed its address',
  ];
  return reasons.find(Boolean) || undefined;
}

/** Returns the write pause in ms, or undefined if writes have not resumed. */
async function handOver(
  { kubectl }: InstalledRelease,
  { master: old, members }: ReleaseState,
  next: string,
): Promise<number | undefined> {
  // Sentinel promotes the replica with the lowest priority, which is reset once it is master.
  const priorities = members.flatMap(({ name, priority }) =>
    name !== next && priority ? [priority - 1] : [],
  );
  const priority = String(Math.max(1, Math.min(10, ...priorities)));
  const prefer = ['sh', '/etc/redis/cli.sh', 'CONFIG', 'SET', 'replica-priority', priority];
  const answer = (await kubectl.exec(next, prefer)).trim();
  if (answer !== 'OK') throw new CommandError(`${next} rejected the new priority: ${answer}`);
  const abort = new AbortController();
  let pause: number | undefined;
  await new Promise((resolve, reject) => {
    const onLine = (line: string) => {
      if (line === 'measuring') kubectl.delete([`pod/${old}`], '--wait=false').catch(reject);
      if (line.startsWith('paused ')) pause = Number(line.slice('paused '.length));
    };
    const options = { onLine, seconds: 120, signal: abort.signal };
    kubectl.exec(next, ['sh', '-c', MEASURE], options).then(resolve, reject);
  }).finally(() => abort.abort());
  return pause;
}

/**
 * Chooses the replica to promote.
 *
 * @throws if the requested replica is not eligible, or none is
 */
function nextMaster(
  { members, master, follows, sentinels, unseen }: ReleaseState,
  wanted: string | undefined,
): string {
  const able = members
    .filter(({ pod, connected, promotable }) => pod === 'Running' && connected && promotable)
    .map(({ name }) => name);
  const candidates = able.length > 0 ? `choose ${able.join(' or ')}` : 'no replica is in sync';
  if (members.length === 1) throw new CommandError('a release with one member has no other master');
  const hidden = unseen.find((each) => members.some(({ name }) => each.startsWith(`${name}: `)));
  if (master === undefined && hidden) throw new CommandError(`cannot ask ${hidden}`);
  if (follows)
    throw new CommandError(
      `this release follows ${follows.source} and has no master; to take over, promote a standby, or apply a migration without "migration"`,
    );
  if (master === undefined)
    throw new CommandError('found no master to hand over from; run status to see why');
  if (sentinels.canFailOver <= members.length / 2)
    throw new CommandError('the Sentinels cannot elect a new master right now');
  const next = able.find((name) => wanted === undefined || name === wanted);
  if (next === undefined)
    throw new CommandError(`${wanted ?? 'no member'} can't be the next master; ${candidates}`);
  return next;
}
