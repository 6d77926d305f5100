// The one check before a command stops a pod, and the one after it. Both use the problems that
// `status` shows.

import { ownLine } from '../command';
import { CommandError } from '../errors';
import { waitFor } from '../wait';
import type { Problem, ReleaseStatus } from './status';

/** How long to wait for a member to return, such as after an interrupted command. */
const RETURN_SECONDS = 45;

/** The problems that make it unsafe to stop a pod, causes before their symptoms. */
export function listBlockers({ problems, members, unhealthy }: ReleaseStatus): Problem[] {
  const page = 'troubleshooting';
  const causes = problems.filter(({ risk }) => risk !== undefined && risk !== 'failover');
  // `status` shows a pod that is being replaced as progress, and a silent one as not seen. A pod
  // stays ready for almost a minute after its node has failed.
  const isSeen = members.some(({ probed }) => probed);
  const absent = members
    .filter(({ ready, probed }) => !ready || (isSeen && !probed))
    .map(({ name, ready, state }): Problem => {
      const what = `${name} is not ${ready ? 'responding' : 'ready'}`;
      return { what, page, risk: state === 'node-lost' ? 'node' : 'member', subject: name };
    });
  const symptoms = problems.filter(({ risk }) => risk === 'failover');
  const rest: Problem[] = unhealthy ? [{ what: unhealthy, page, risk: 'failover' }] : [];
  return [...causes, ...absent, ...symptoms, ...rest];
}

/** @throws CommandError for the first blocker */
export function checkPreflight({ name, namespace }: ReleaseStatus, [blocker]: readonly Problem[]) {
  if (blocker === undefined) return;
  const next = blocker.next ?? ownLine(namespace, 'status', name);
  throw new CommandError(
    `nothing was changed, because ${blocker.what}.\nNext: \`${next}\`\n` +
      'To stop a pod anyway, add --force.',
    2,
  );
}

/**
 * Waits for the blockers that may pass by themselves.
 *
 * @param isMended whether the change itself deals with a blocker
 * @throws CommandError if one stays
 */
export async function waitForPreflight(
  read: () => Promise<ReleaseStatus>,
  isMended: (blocker: Problem, status: ReleaseStatus) => boolean = () => false,
): Promise<ReleaseStatus> {
  let status!: ReleaseStatus;
  let blockers: Problem[] = [];
  await waitFor(RETURN_SECONDS, async () => {
    status = await read();
    blockers = listBlockers(status).filter((each) => !isMended(each, status));
    return !['member', 'failover'].includes(String(blockers[0]?.risk));
  });
  checkPreflight(status, blockers);
  return status;
}
