// A password changes in three steps, and each lasts until all members have restarted with it:
//
//   step     KEY   KEY-other
//   add      old   new         the servers accept both
//   swap     new   old         whoever starts now logs in with the new one
//   revoke   new
//
// The Secret and the pods show how far a rotation has come, so there is no journal.

import { guide, ownLine } from '../../command';
import { CommandError } from '../../errors';
import {
  checkProbed,
  findRelease,
  type InstalledRelease,
  RenderedRelease,
  waitForPreflight,
} from '../../release';
import type { Session } from '../../session';
import { readStatus } from '../../topology';
import { describePauses, RESTART_SECONDS } from '../diff';
import { findOldClients, restartOwnClients } from './clients';
import { listOutdated, updateMembers } from './members';
import { Password } from './password';

export interface RotationOptions {
  readonly user?: string;
  /** Whether to revoke the old password. */
  readonly finish: boolean;
  readonly force: boolean;
}

/** Starts, continues or finishes a rotation. Returns nothing for a dry run. */
export async function rotate(
  installed: InstalledRelease,
  { user: given, finish, force }: RotationOptions,
  session: Session,
) {
  const { terminal } = session;
  const { kubectl, name, namespace, selector, groups } = installed;
  const release = new RenderedRelease(
    groups[0].statefulSet,
    await kubectl.list('configmaps', selector),
  );
  const user = chooseUser(release, given);
  checkRotatable(release, force);
  const read = async () => readStatus(await findRelease(kubectl, name));
  const status = await terminal.step(`Checking ${name}`, async () => {
    checkProbed(await read());
    return waitForPreflight(read, () => force);
  });
  if (status.update && !force)
    throw new CommandError('an update is under way; finish it or roll it back first', 2);

  let password = await Password.read(kubectl, release, user);
  const finishLine = ownLine(namespace, 'rotate-password', user, '--release', name, '--finish');
  if (finish && password.step === 'add')
    throw new CommandError('the new password is not in use yet; run this without --finish first');
  if (finish && password.step === 'swap' && !force) await checkClients(installed, password);
  const outdated = await listOutdated(installed, password);
  const { step } = password;
  const result = { user, ...password.location, clients: [], next: undefined };
  if (finish && step === 'revoke' && outdated.length === 0)
    return { ...result, problems: status.problems };

  const pending = Number(outdated.length > 0);
  // The swap needs a restart only if the members log in with this password themselves.
  const swap = Number(password.isInternal);
  const rounds = finish
    ? pending + Number(step === 'swap')
    : { revoke: 1 + swap, add: pending + swap, swap: pending }[step];
  const owner = release.descriptor.auth === 'password' ? name : `the user ${user}`;
  if (!finish && step !== 'revoke') terminal.info('This continues an earlier rotation.');
  terminal.info(describeCost(release, installed, owner, finish, rounds));
  const action = finish ? `Revoke the old password of ${owner}` : `Give ${owner} a new password`;
  if (!(await session.confirm(action, installed))) return undefined;

  const update = (title: string) =>
    terminal.step(title, (progress) => updateMembers(installed, password, read, progress));
  if (!finish && password.step === 'revoke') password = await password.add();
  if (password.step === 'add') {
    await update('Making the members accept both passwords');
    password = await password.swap();
  }
  if (password.step === 'swap')
    await terminal.step(
      finish ? 'Checking the members' : 'Switching to the new password',
      async (progress) => {
        await updateMembers(installed, password, read, progress);
        await restartOwnClients(installed, password, progress);
      },
    );
  if (finish) {
    if (password.step === 'swap') password = await password.revoke();
    await update('Revoking the old password');
  }
  const clients = finish ? [] : await findOldClients(installed, password);
  const { problems } = await read();
  return { ...result, clients, next: finish ? undefined : finishLine, problems };
}

function chooseUser({ name, descriptor, passwords }: RenderedRelease, given?: string): string {
  if (descriptor.auth === 'none')
    throw new CommandError(`${name} has no password; to add one, set "auth" and apply the change`);
  const user = given ?? (descriptor.auth === 'password' ? 'default' : undefined);
  if (user !== undefined && passwords.has(user)) return user;
  const users = [...passwords.keys()].filter((each) => each !== 'members').join(', ');
  throw new CommandError(
    `${given ? `${name} has no user ${given}; ` : ''}specify one of the users ${users}`,
  );
}

function checkRotatable({ name, descriptor, members, isDurable }: RenderedRelease, force: boolean) {
  if (descriptor.source)
    throw new CommandError(
      `${name} is a ${descriptor.source}, and must have the passwords of its source; see ` +
        guide('rotate-passwords/rotate-a-synced-secret'),
    );
  if (members === 1 && !isDurable && !force)
    throw new CommandError(
      `the only pod of ${name} would lose its data when it restarts; add --force to accept that`,
      2,
    );
}

async function checkClients(installed: InstalledRelease, password: Password): Promise<void> {
  const clients = await findOldClients(installed, password);
  if (clients.length === 0) return;
  throw new CommandError(
    'nothing was changed, because these pods started with the old password: ' +
      `${clients.join(', ')}. ` +
      'Restart them first. If they have read the new one since, add --force.',
    2,
  );
}

function describeCost(
  { members }: RenderedRelease,
  { pods }: InstalledRelease,
  owner: string,
  finish: boolean,
  rounds: number,
) {
  const effect = finish
    ? `Clients that still use the old password of ${owner} are locked out from then on.`
    : `The old password of ${owner} stays valid until you run this command with --finish.`;
  const times = ['', 'once', 'twice'][rounds];
  const outage =
    members === 1
      ? `with about ${RESTART_SECONDS} s of downtime each time`
      : `and ${describePauses(rounds)}`;
  const cost = `${pods.length === 1 ? 'the only pod' : 'each member'} restarts ${times}, ${outage}`;
  return `${effect}\nCost: ${rounds === 0 ? 'none; no member restarts' : cost}.\n`;
}
