// The check that every command makes before it stops a pod. A blocker is a problem that makes
// stopping a pod unsafe. Among the problems that `status` lists, the blockers have a `risk`.

import { cliCommand } from '../command-lines';
import { NeedsAttentionError } from '../errors';
import { pollUntil } from '../wait';
import type { MemberStatus, Problem, ReleaseStatus } from './status';

/** How long to wait for a member to return, such as after an interrupted command. */
const RECOVERY_TIMEOUT_SECONDS = 45;

const PAGE = 'troubleshooting';

/** The problems that make it unsafe to stop a pod, causes before their symptoms. */
export function listBlockers(status: ReleaseStatus): Problem[] {
  const { problems, members, unhealthy: unhealthyReason } = status;
  const risky = problems.filter(({ risk }) => risk !== undefined);
  const causes = risky.filter((problem) => !isSymptom(problem));
  const symptoms = risky.filter(isSymptom);
  const blockers = [...causes, ...findAbsentMembers(members), ...symptoms];
  if (unhealthyReason !== undefined)
    blockers.push({ what: unhealthyReason, page: PAGE, risk: 'failover' });
  return blockers;
}

/** That a release can't fail over usually follows from another problem, such as a lost member. */
const isSymptom = ({ risk }: Problem) => risk === 'failover';

/**
 * A problem for each member that is down. `status` does not list all of those as problems: a pod
 * may be down for an update, or may just not have responded to `kubectl exec`.
 */
function findAbsentMembers(members: readonly MemberStatus[]): Problem[] {
  // A pod stays ready for almost a minute after its node has failed, so a member is also absent if
  // `kubectl exec` failed for it. But if that failed for all, the user probably lacks permission.
  const canExec = members.some(({ probed }) => probed);
  const isUnreachable = ({ probed }: MemberStatus) => canExec && !probed;
  const absent = members.filter((member) => !member.ready || isUnreachable(member));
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
  throw new NeedsAttentionError(
    `nothing was changed, because ${blocker.what}.\nNext: \`${next}\`\n` +
      'To stop a pod anyway, add --force.',
  );
}

/** A member that is down may come back, and the release can then fail over again. */
const mayClearByItself = ({ risk }: Problem) => risk === 'member' || risk === 'failover';

/**
 * Like `checkPreflight`, but first waits a while if the first blocker may clear by itself.
 *
 * @param isFixedByChange whether the planned change fixes a blocker, which is then ignored
 * @throws CommandError if a blocker remains
 */
export async function waitForPreflight(
  read: () => Promise<ReleaseStatus>,
  isFixedByChange: (blocker: Problem, status: ReleaseStatus) => boolean,
): Promise<ReleaseStatus> {
  const listRemaining = (status: ReleaseStatus) =>
    listBlockers(status).filter((blocker) => !isFixedByChange(blocker, status));
  const status = await pollUntil(RECOVERY_TIMEOUT_SECONDS, read, (reading) => {
    const [first] = listRemaining(reading);
    return first === undefined || !mayClearByItself(first);
  });
  checkPreflight(status, listRemaining(status));
  return status;
}
