// Restarts the members, so that they read the changed passwords from the Secret.

import { isDeepStrictEqual } from 'node:util';
import { NeedsAttentionError } from '../../errors';
import { mapFewAtATime } from '../../lists';
import {
  findRelease,
  hasStuckMember,
  type InstalledRelease,
  pollHealth,
  type ReleaseStatus,
  shellCommand,
  waitUntilAvailable,
} from '../../release';
import type { Progress } from '../../terminal';
import { readStatus } from '../../topology';
import type { Password } from './password';

/** How long a restarted member may take to be in sync again. */
const SYNC_TIMEOUT_SECONDS = 3600;
/** More than one, because a kubelet may give a new pod the old Secret from its cache. */
const MAX_RESTARTS_PER_MEMBER = 3;

/**
 * Prints two lines: the hashes of the password that a member has for the user $1, and of the second
 * one that the user has during a rotation. A missing file gives the hash of the empty string.
 */
const HASH_PASSWORDS_SCRIPT = `for file in "$PASSWORDS/$1" "$PASSWORDS/$1.other"; do
  head -n 1 "$file" 2> /dev/null | tr -d '\\n' | sha256sum | cut -c 1-64
done`;

export const readCurrentStatus = async ({ kubectl, name }: InstalledRelease) =>
  readStatus(await findRelease(kubectl, name));

/** The members that started with other passwords than the Secret has now. */
export async function listOutdatedMembers({ kubectl, pods }: InstalledRelease, password: Password) {
  const command = shellCommand(HASH_PASSWORDS_SCRIPT, 'sh', password.user);
  const outputs = await mapFewAtATime(pods, (pod) => kubectl.exec(pod, command));
  const hashesByPod = outputs.map((output) => output.trim().split('\n'));
  return pods.filter((_, index) => !matchesSecret(hashesByPod[index], password));
}

function matchesSecret(memberHashes: readonly string[], password: Password): boolean {
  // A member accepts both passwords, but logs in with the first. So the order matters only for the
  // password that the members use themselves.
  if (password.isUsedByMembers) return isDeepStrictEqual(memberHashes, password.hashes);
  return isDeepStrictEqual([...memberHashes].sort(), [...password.hashes].sort());
}

/**
 * Restarts one outdated member of each group at a time, as a rolling update does, but masters last.
 * It deletes pods instead of changing their template, which a GitOps tool would revert.
 *
 * @throws CommandError if the release does not become healthy again
 */
export async function restartOutdatedMembers(
  release: InstalledRelease,
  password: Password,
  progress: Progress,
): Promise<void> {
  const read = () => readCurrentStatus(release);
  const maxRounds = MAX_RESTARTS_PER_MEMBER * release.groups[0].pods.length;
  for (let round = 0; round < maxRounds; round++) {
    const { members, unhealthy } = await pollHealth(SYNC_TIMEOUT_SECONDS, read, hasStuckMember);
    if (unhealthy)
      throw new NeedsAttentionError(
        `cannot continue, because ${unhealthy}; see status, then run this again`,
      );
    const outdated = await listOutdatedMembers(release, password);
    const next = chooseNextPods(release, outdated, members);
    if (next.length === 0) return waitUntilAvailable(release.kubectl, release.name);
    progress(`restarting ${next.join(', ')}`);
    await release.kubectl.delete(next.map((pod) => `pod/${pod}`));
  }
  throw new NeedsAttentionError(
    'new pods do not get the passwords from the Secret; has it changed again?',
  );
}

/** One outdated pod of each group that has any, a replica if possible. */
function chooseNextPods(
  { groups }: InstalledRelease,
  outdated: readonly string[],
  members: ReleaseStatus['members'],
): string[] {
  const isReplica = (pod: string) =>
    members.some(({ name, role }) => name === pod && role === 'replica');
  return groups
    .map(({ pods }) => pods.filter((pod) => outdated.includes(pod)))
    .filter((candidates) => candidates.length > 0)
    .map((candidates) => candidates.find(isReplica) ?? candidates[0]);
}
