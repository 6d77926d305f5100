// Changes a password without locking out clients. During a rotation, the Secret has a second key
// next to the password's key. Each of the three steps writes the Secret, and then restarts the
// members that need the change:
//
//   step     KEY   KEY-other
//   add      old   new         the servers accept both
//   swap     new   old         a client that starts now logs in with the new one
//   revoke   new               the servers accept only the new one
//
// An interrupted rotation can continue, because the Secret and the pods show how far it has come.

import { describePauses, RESTART_SECONDS } from '../../changes';
import { cliCommand, guide } from '../../command-lines';
import { CommandError, NeedsAttentionError } from '../../errors';
import {
  checkProbed,
  hasOwnPassword,
  type InstalledRelease,
  type Problem,
  type ReleaseStatus,
  RenderedRelease,
  waitForPreflight,
} from '../../release';
import type { Session } from '../../session';
import type { Progress, Terminal } from '../../terminal';
import { findOldClients, restartDeployments } from './clients';
import { listOutdatedMembers, readCurrentStatus, restartOutdatedMembers } from './members';
import { Password } from './password';

export interface RotationOptions {
  readonly user?: string;
  /** Whether to revoke the old password. */
  readonly finish: boolean;
  readonly force: boolean;
}

/** As `rotate-password --output json` prints it. */
export interface RotationResult {
  readonly user: string;
  /** The Secret and the key that hold the password. */
  readonly secret: string;
  readonly key: string;
  /** The application pods that may still log in with the old password. */
  readonly clients: readonly string[];
  /** The command that finishes the rotation. Undefined once it is finished. */
  readonly next?: string;
  readonly problems: readonly Problem[];
}

/** Starts, continues or finishes a rotation. Returns undefined for a dry run. */
export async function runRotation(
  installed: InstalledRelease,
  options: RotationOptions,
  session: Session,
): Promise<RotationResult | undefined> {
  const { finish, force } = options;
  const { terminal } = session;
  const { kubectl, name, namespace, selector, groups } = installed;
  const configMaps = await kubectl.list('configmaps', selector);
  const release = new RenderedRelease(groups[0].statefulSet, configMaps);
  const user = chooseUser(release, options.user);
  checkRotatable(release, force);
  const status = await waitUntilRestartable(installed, force, terminal);

  const password = await Password.read(installed, release, user);
  if (finish) await checkCanFinish(installed, password, force);
  const hasOutdatedMembers = (await listOutdatedMembers(installed, password)).length > 0;
  const result = { user, ...password.location, clients: [], next: undefined };
  const isAlreadyFinished = finish && !password.isRotating && !hasOutdatedMembers;
  if (isAlreadyFinished) return { ...result, problems: status.problems };

  const isShared = release.descriptor.auth === 'password' && user === 'default';
  const owner = isShared ? name : `the user ${user}`;
  const restarts = countRestarts(password, hasOutdatedMembers, finish);
  const cost = `Cost: ${describeRestarts(release, installed, restarts)}.\n`;
  if (finish) {
    terminal.info(
      `Clients that still use the old password of ${owner} are locked out from then on.\n${cost}`,
    );
    if (!(await session.confirm(`Revoke the old password of ${owner}`, installed)))
      return undefined;
    await revokeOldPassword(installed, password, terminal);
    const { problems } = await readCurrentStatus(installed);
    return { ...result, problems };
  }

  if (password.isRotating) terminal.info('This continues an earlier rotation.');
  terminal.info(
    `The old password of ${owner} stays valid until you run this command with --finish.\n${cost}`,
  );
  if (!(await session.confirm(`Give ${owner} a new password`, installed))) return undefined;
  const swapped = await introduceNewPassword(installed, password, terminal);
  const clients = await findOldClients(installed, swapped);
  const { problems } = await readCurrentStatus(installed);
  const next = cliCommand(namespace, 'rotate-password', user, '--release', name, '--finish');
  return { ...result, clients, next, problems };
}

/** Performs the steps `add` and `swap`, skipping what an earlier run has done. */
async function introduceNewPassword(
  installed: InstalledRelease,
  current: Password,
  terminal: Terminal,
): Promise<Password> {
  let password = current;
  if (!password.isRotating) password = await password.add();
  if (password.step === 'add') {
    await terminal.step('Making the members accept both passwords', (progress) =>
      restartOutdatedMembers(installed, password, progress),
    );
    password = await password.swap();
  }
  await terminal.step('Switching to the new password', (progress) =>
    completeSwap(installed, password, progress),
  );
  return password;
}

/** Performs the step `revoke`, skipping what an earlier run has done. */
async function revokeOldPassword(
  installed: InstalledRelease,
  current: Password,
  terminal: Terminal,
): Promise<void> {
  let password = current;
  if (password.step === 'swap') {
    // The earlier run may have been interrupted before all pods used the new password.
    await terminal.step('Checking the members', (progress) =>
      completeSwap(installed, password, progress),
    );
    password = await password.revoke();
  }
  await terminal.step('Revoking the old password', (progress) =>
    restartOutdatedMembers(installed, password, progress),
  );
}

/** Restarts the release's pods that still log in with the old password. */
async function completeSwap(installed: InstalledRelease, password: Password, progress: Progress) {
  await restartOutdatedMembers(installed, password, progress);
  await restartDeployments(installed, password, progress);
}

function chooseUser(
  { name, descriptor, passwords }: RenderedRelease,
  requestedUser?: string,
): string {
  if (descriptor.auth === 'none')
    throw new CommandError(`${name} has no password; to add one, set "auth" and apply the change`);
  const defaultUser = descriptor.auth === 'password' ? 'default' : undefined;
  const user = requestedUser ?? defaultUser;
  if (user !== undefined && passwords.has(user)) return user;
  const users = [...passwords.keys()].filter(hasOwnPassword);
  const advice = `specify one of the users ${users.join(', ')}`;
  throw new CommandError(
    requestedUser ? `${name} has no user ${requestedUser}; ${advice}` : advice,
  );
}

function checkRotatable({ name, descriptor, members, isDurable }: RenderedRelease, force: boolean) {
  if (descriptor.migratesFrom)
    throw new CommandError(
      `${name} is a migration, and must have the passwords of its source; see ` +
        guide('rotate-passwords/rotate-a-synced-secret'),
    );
  if (members === 1 && !isDurable && !force)
    throw new NeedsAttentionError(
      `the only pod of ${name} would lose its data when it restarts; add --force to accept that`,
    );
}

/** Waits until it is safe to restart the members, and returns their status. */
async function waitUntilRestartable(
  installed: InstalledRelease,
  force: boolean,
  terminal: Terminal,
): Promise<ReleaseStatus> {
  const read = () => readCurrentStatus(installed);
  const status = await terminal.step(`Checking ${installed.name}`, async () => {
    checkProbed(await read());
    const shouldIgnoreBlocker = () => force;
    return waitForPreflight(read, shouldIgnoreBlocker);
  });
  if (status.update && !force)
    throw new NeedsAttentionError('an update is under way; finish it or roll it back first');
  return status;
}

/** Checks that nothing depends on the old password anymore. */
async function checkCanFinish(installed: InstalledRelease, password: Password, force: boolean) {
  if (password.step === 'add')
    throw new CommandError('the new password is not in use yet; run this without --finish first');
  if (!password.isRotating || force) return;
  const clients = await findOldClients(installed, password);
  if (clients.length === 0) return;
  throw new NeedsAttentionError(
    'nothing was changed, because these pods started with the old password: ' +
      `${clients.join(', ')}. ` +
      'Restart them first. If they have read the new one since, add --force.',
  );
}

/** How often this run restarts each member. `password.step` is the last step already written. */
function countRestarts(password: Password, hasOutdatedMembers: boolean, finish: boolean): number {
  // The members may still have to restart for the step that was last written to the Secret.
  const forCurrentStep = hasOutdatedMembers ? 1 : 0;
  // The swap needs a restart only if the members log in with this password themselves.
  const forSwap = password.isUsedByMembers ? 1 : 0;
  switch (password.step) {
    case 'add':
      return forCurrentStep + forSwap;
    case 'swap':
      // One more restart revokes the old password.
      return finish ? forCurrentStep + 1 : forCurrentStep;
    case 'revoke':
      // A new rotation begins with one restart, which adds the new password.
      return finish ? forCurrentStep : 1 + forSwap;
  }
}

function describeRestarts(
  { members }: RenderedRelease,
  { pods }: InstalledRelease,
  restarts: number,
): string {
  if (restarts === 0) return 'none; no member restarts';
  const subject = pods.length === 1 ? 'the only pod' : 'each member';
  const frequency = restarts === 1 ? 'once' : 'twice';
  const outage =
    members === 1
      ? `with about ${RESTART_SECONDS} s of downtime each time`
      : `and ${describePauses(restarts)}`;
  return `${subject} restarts ${frequency}, ${outage}`;
}
