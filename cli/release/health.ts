import { CommandError } from '../errors';
import type { ReadError } from '../kube';
import type { Steps } from '../terminal';
import { pollUntil } from '../wait';
import type { MemberStatus, Observed, ReleaseStatus } from './status';

/** How long the members get to become ready after a change of master. */
const READY_TIMEOUT_SECONDS = 600;

/**
 * A release is healthy if it could lose any member: all members are ready and connected, and the
 * topology could fail over now.
 *
 * @param failoverObstacle why the topology could not fail over; undefined if it could
 * @returns why the release is not healthy; undefined if it is
 */
export function findUnhealthyReason(
  { members }: Observed,
  failoverObstacle?: string,
): string | undefined {
  const down = members.find((member) => !isUp(member));
  if (down === undefined) return failoverObstacle;
  if (isUnseen(down)) return `${down.name} could not be queried`;
  if (down.state === 'running') return `${down.name} is not ready`;
  const podStateText = down.pod;
  return `${down.name} is not ready (${podStateText})`;
}

/** Whether its pod runs, but `kubectl exec` failed. Its server may be fine. */
export const isUnseen = ({ state, probed }: MemberStatus) => state === 'running' && !probed;

/** Says why the release is not healthy, for the line `failover`. */
export function describeRisk({ members, problems, unhealthy }: ReleaseStatus): string {
  const isUnknown = problems.length === 0 && members.some(isUnseen);
  return `${isUnknown ? 'unknown' : 'at risk'}: ${unhealthy}`;
}

function isUp({ state, ready, role, connected }: MemberStatus): boolean {
  const responds = role !== undefined;
  // `connected` is undefined for a master, which has no master to connect to.
  const isDisconnectedReplica = connected === false;
  return state === 'running' && ready && responds && !isDisconnectedReplica;
}

/**
 * Reads the status until the release is healthy, the time is up, or `shouldGiveUp` says so.
 *
 * @param shouldGiveUp called with every status that is not healthy
 * @returns the last status, which may not be healthy
 */
export function pollHealth<Status extends ReleaseStatus>(
  seconds: number,
  read: () => Promise<Status>,
  shouldGiveUp: (status: Status) => boolean = () => false,
): Promise<Status> {
  return pollUntil(
    seconds,
    read,
    (status) => status.unhealthy === undefined || shouldGiveUp(status),
  );
}

/** After a change of master: waits until the release is healthy, or a member is stuck. */
export function waitForMembers<Status extends ReleaseStatus>(
  read: () => Promise<Status>,
  steps: Steps,
): Promise<Status> {
  return steps.step('Waiting for all members', (progress) => {
    const readAndReport = async () => {
      const status = await read();
      if (status.unhealthy !== undefined) progress(status.unhealthy);
      return status;
    };
    return pollHealth(READY_TIMEOUT_SECONDS, readAndReport, hasStuckMember);
  });
}

export const hasStuckMember = ({ members }: ReleaseStatus) => members.some(({ stuck }) => stuck);

/** Whether there is no problem, no work in progress, and no failure of a required read. */
export function hasNothingToReport(status: ReleaseStatus): boolean {
  const { problems, update: rollingUpdate, underWay: otherWork, readErrors } = status;
  if (problems.length > 0 || rollingUpdate || otherWork) return false;
  return readErrors.every(({ isOptional }) => isOptional);
}

/** Whether most members are running but could not be queried, as without exec permission. */
export function areMostMembersUnprobed({ members }: Observed): boolean {
  return members.filter(isUnseen).length > members.length / 2;
}

/** Why a member could not be queried. */
export function findProbeError({ members, readErrors }: Observed): ReadError | undefined {
  const pods = members.map(({ name }) => name);
  return readErrors.find(({ subject }) => pods.includes(subject));
}

/** @throws CommandError if no member could be queried, for example without exec permission */
export function checkProbed(status: Observed): void {
  if (status.members.some(({ probed }) => probed)) return;
  throw new CommandError(
    findProbeError(status)?.message ?? `no pod of ${status.name} is running; run status to see why`,
  );
}
