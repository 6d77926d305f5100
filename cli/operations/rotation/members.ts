import { CommandError } from '../../errors';
import { type InstalledRelease, pollHealth, type ReleaseStatus, shellCommand } from '../../release';
import type { Progress } from '../../terminal';
import { mapInBatches } from '../../wait';
import type { Password } from './password';

const RETURN_SECONDS = 3600;
/** A kubelet may give a new pod the Secret from its cache. */
const MOST_RESTARTS = 3;

/** Prints the hashes of the passwords that a member has for the user $1. */
const HASH_PASSWORDS = `for file in "$PASSWORDS/$1" "$PASSWORDS/$1.other"; do
  head -n 1 "$file" 2> /dev/null | tr -d '\\n' | sha256sum | cut -c 1-64
done`;

/** The members that started with other passwords than the Secret has now. */
export async function listOutdated({ kubectl, pods }: InstalledRelease, password: Password) {
  // Which of the two comes first matters only to those who log in with it.
  const normalize = (hashes: string[]) => (password.isInternal ? hashes : hashes.sort()).join();
  const command = shellCommand(HASH_PASSWORDS, 'sh', password.user);
  const outputs = await mapInBatches(pods, (pod) => kubectl.exec(pod, command));
  return pods.filter(
    (_, index) => normalize(outputs[index].trim().split('\n')) !== normalize(password.hashes),
  );
}

/**
 * Restarts one outdated member of each group at a time, as a rolling update does, but masters last.
 * It deletes pods instead of changing their template, which a GitOps tool would revert.
 *
 * @throws CommandError if the release does not become healthy again
 */
export async function updateMembers(
  release: InstalledRelease,
  password: Password,
  read: () => Promise<ReleaseStatus>,
  progress: Progress,
): Promise<void> {
  for (let left = MOST_RESTARTS * release.groups[0].pods.length; left > 0; left--) {
    const { members, unhealthy } = await pollHealth(RETURN_SECONDS, read, (status) =>
      status.members.some(({ stuck }) => stuck),
    );
    if (unhealthy)
      throw new CommandError(
        `cannot continue, because ${unhealthy}; see status, then run this again`,
        2,
      );
    const outdated = await listOutdated(release, password);
    const isReplica = (pod: string) =>
      members.some(({ name, role }) => name === pod && role === 'replica');
    const next = release.groups.flatMap(({ pods }) => {
      const own = pods.filter((pod) => outdated.includes(pod));
      return own.find(isReplica) ?? own.at(0) ?? [];
    });
    if (next.length === 0) return;
    progress(`restarting ${next.join(', ')}`);
    await release.kubectl.delete(next.map((pod) => `pod/${pod}`));
  }
  throw new CommandError(
    'new pods do not get the passwords from the Secret; has it changed again?',
    2,
  );
}
