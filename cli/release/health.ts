import { CommandError } from '../errors';
import type { Steps } from '../terminal';
import { waitFor } from '../wait';
import type { Observed, ReleaseStatus } from './status';

const RETURN_SECONDS = 600;

/**
 * The one definition of a healthy release, which can lose any member: all members are ready and
 * connected, and the topology could fail over now.
 *
 * @param failoverObstacle why the topology could not
 * @returns why the release is not healthy; undefined if it is
 */
export function checkHealth({ members }: Observed, failoverObstacle?: string): string | undefined {
  const down = members.find(
    ({ state, ready, role, connected }) =>
      state !== 'running' || !ready || role === undefined || connected === false,
  );
  if (down === undefined) return failoverObstacle;
  return `${down.name} is not ready${down.state === 'running' ? '' : ` (${down.pod})`}`;
}

/**
 * Reads the status until the release is healthy, the time is up, or `givesUp` says so.
 *
 * @param givesUp sees every status that is not healthy
 * @returns the last status, which may not be healthy
 */
export async function pollHealth<Status extends ReleaseStatus>(
  seconds: number,
  read: () => Promise<Status>,
  givesUp: (status: Status) => boolean = () => false,
): Promise<Status> {
  let status!: Status;
  await waitFor(seconds, async () => {
    status = await read();
    return status.unhealthy === undefined || givesUp(status);
  });
  return status;
}

/** After a change of master: waits until the release is healthy, or a member is stuck. */
export const waitForMembers = <Status extends ReleaseStatus>(
  read: () => Promise<Status>,
  steps: Steps,
) =>
  steps.step('Waiting for all members', (progress) =>
    pollHealth(RETURN_SECONDS, read, (status) => {
      progress(String(status.unhealthy));
      return status.members.some(({ stuck }) => stuck);
    }),
  );

/** Whether there is nothing to report: no problem, no update, and nothing important unread. */
export const hasNothingToReport = ({ problems, update, underWay, readErrors }: ReleaseStatus) =>
  problems.length === 0 && !update && !underWay && readErrors.every((each) => each.isOptional);

/** Whether most members are running but could not be queried, as without exec permission. */
export const isHidden = ({ members }: Observed) =>
  members.filter(({ state, probed }) => state === 'running' && !probed).length > members.length / 2;

/** Why a member could not be queried. */
export const findProbeError = ({ members, readErrors }: Observed) =>
  readErrors.find(({ subject }) => members.some(({ name }) => name === subject));

/** @throws CommandError if no member could be queried, for example without exec permission */
export function checkProbed(status: Observed): void {
  if (status.members.some(({ probed }) => probed)) return;
  throw new CommandError(
    findProbeError(status)?.message ?? `no pod of ${status.name} is running; run status to see why`,
  );
}
