import { Writable } from 'node:stream';
import { CommandError } from '../command';
import { switchover } from '../commands/switchover';
import { Session } from '../session';
import type { ReleaseState } from '../status';
import { Terminal } from '../terminal';
import { waitFor } from '../wait';
import { lostMember, stateOf } from './rollout';
import type { Context } from './task';

/** How long the Sentinels may take to discover a ready member, in seconds. */
const SETTLE = 60;

/** Why the release could not tolerate losing a member right now; undefined if it could. */
function weaknessOf({ master, members, sentinels }: ReleaseState): string | undefined {
  if (members.find(({ name }) => name === master)?.role !== 'master') return 'there is no master';
  const weak = members.find(
    ({ name, ready, connected, promotable }) =>
      !ready || (name !== master && !(connected && promotable)),
  );
  if (weak) return `${weak.name} is not in sync`;
  const isAgreed = members.length === 1 || sentinels.canFailOver === members.length;
  return isAgreed ? undefined : 'not all Sentinels are ready for a failover';
}

/**
 * Waits until every member is in sync, and returns the release's state.
 *
 * @throws CommandError if that does not happen soon
 */
export async function awaitWhole({ kubectl, release }: Context): Promise<ReleaseState> {
  let reason: string | undefined;
  const whole = await waitFor(SETTLE, async () => {
    const state = await stateOf(kubectl, release.name);
    const lost = lostMember(state);
    if (lost) throw new CommandError(`${lost.name} is down: ${lost.pod}`);
    reason = weaknessOf(state);
    return reason === undefined && state;
  });
  if (whole === undefined)
    throw new CommandError(`cannot continue, because ${reason}; run status to see why`);
  return whole;
}

/** Promotes a replica of a healthy release, and waits until the release is healthy again. */
export async function makeMaster(context: Context, to: string): Promise<void> {
  const { kubectl, release } = context;
  // Run silently: the user has already confirmed the plan and sees its progress.
  const nowhere = new Writable({ write: (_chunk, _encoding, done) => done() });
  const silent = new Terminal({ stdout: nowhere, stderr: nowhere });
  await switchover.run(
    [release.name],
    { to, force: context.force },
    new Session(silent, { ...kubectl.flags, yes: true }),
  );
  const { master } = await awaitWhole(context);
  if (master !== to)
    throw new CommandError(`${master} became the master instead of ${to}; run this command again`);
}
