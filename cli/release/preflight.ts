// The check that every command makes before it stops a pod. It uses the problems that `status`
// shows.

import { cliCommand } from '../command';
import { CommandError } from '../errors';
import { waitFor } from '../wait';
import type { MemberStatus, Problem, ReleaseStatus } from './status';

/** How long to wait for a member to return, such as after an interrupted command. */
const RETURN_SECONDS = 45;

const PAGE = 'troubleshooting';

/** The problems that make it unsafe to stop a pod, causes before their symptoms. */
export function listBlockers({ problems, members, unhealthy }: ReleaseStatus): Problem[] {
  const causes = problems.filter(({ risk }) => risk !== undefined && risk !== 'failover');
  const symptoms = problems.filter(({ risk }) => risk === 'failover');
  const blockers = [...causes, ...findAbsentMembers(members), ...symptoms];
  if (unhealthy) blockers.push({ what: unhealthy, page: PAGE, risk: 'failover' });
  return blockers;
}

/**
 * Members that are down although `status` may list no problem for them: it shows a pod that is
 * being replaced as progress, and one that does not respond as not seen.
 */
function findAbsentMembers(members: readonly MemberStatus[]): Problem[] {
  // A pod stays ready for almost a minute after its node has failed, so a failed probe counts too.
  // But if no probe works, the user probably lacks the permission to exec.
  const canProbe = members.some(({ probed }) => probed);
  const absent = members.filter(({ ready, probed }) => !ready || (canProbe && !probed));
  return absent.map(({ name, ready, state }) => ({
    what: ready ? `${name} is not responding` : `${name} is not ready`,
    page: PAGE,
    risk: state === 'node-lost' ? 'node' : 'member',
    subject: name,
  }));
}

/** @throws CommandError for the first blocker */
export function checkPreflight(
  { name, namespace }: ReleaseStatus,
  blockers: readonly Problem[],
): void {
  const blocker = blockers.at(0);
  if (blocker === undefined) return;
  const next = blocker.next ?? cliCommand(namespace, 'status', name);
  throw new CommandError(
    `nothing was changed, because ${blocker.what}.\nNext: \`${next}\`\n` +
      'To stop a pod anyway, add --force.',
    2,
  );
}

/**
 * Waits for the blockers that may pass by themselves.
 *
 * @param isFixedByChange whether the change itself deals with a blocker
 * @throws CommandError if one stays
 */
export async function waitForPreflight(
  read: () => Promise<ReleaseStatus>,
  isFixedByChange: (blocker: Problem, status: ReleaseStatus) => boolean = () => false,
): Promise<ReleaseStatus> {
  let status!: ReleaseStatus;
  let blockers: Problem[] = [];
  await waitFor(RETURN_SECONDS, async () => {
    status = await read();
    blockers = listBlockers(status).filter((blocker) => !isFixedByChange(blocker, status));
    const risk = blockers.at(0)?.risk;
    const mayPass = risk === 'member' || risk === 'failover';
    return !mayPass;
  });
  checkPreflight(status, blockers);
  return status;
}
