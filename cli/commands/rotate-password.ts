import {
  dryRunOption,
  formatExamples,
  jsonOption,
  type Parent,
  type Runner,
  yesOption,
} from '../command';
import { exitCodeFor } from '../errors';
import { wrapped } from '../layout';
import { type RotationResult, runRotation } from '../operations/rotation';
import { formatProblems } from '../operations/status';
import { findRelease } from '../release';

/** Changes a password without locking out a client. */
export function addRotatePassword(parent: Parent, run: Runner): void {
  parent
    .command('rotate-password')
    .summary('Change a password without locking out clients')
    .description(`Put a new random password into the Secret, and restart the members one at a time so
that they accept both the old and the new one. Then restart your applications, and run the command
again with --finish, which revokes the old password. Shards restart side by side.

If it is interrupted, run it again to continue.`)
    .argument('[user]', 'the ACL user; omit it for a release with a single password')
    .option('--finish', 'revoke the old password')
    .option('--release <name>', 'the release; optional if the namespace has only one')
    .option(
      '--force',
      'go ahead despite a problem that status shows, or pods with the old password',
    )
    .addOption(jsonOption())
    .addOption(yesOption())
    .addOption(dryRunOption())
    .addHelpText(
      'after',
      formatExamples({
        'Add a new password': 'rotate-password -n shop',
        'Revoke the old one, once all applications have restarted':
          'rotate-password -n shop --finish',
        'Add a new password for the user orders': 'rotate-password orders -n shop',
      }),
    )
    .action(
      run(async (session, user, { finish, force, release: name }) => {
        const release = await findRelease(session.kubectl, name, '--release');
        const options = { user, finish: finish === true, force: force === true };
        const result = await runRotation(release, options, session);
        const isDryRun = result === undefined;
        if (isDryRun) return { json: { dryRun: true } };
        const { columns } = session.terminal;
        const text = wrapped(describeResult(result), columns);
        return {
          json: result,
          output: `${text}\n${formatProblems(result.problems, columns)}`,
          code: exitCodeFor(result.problems),
        };
      }),
    );
}

function describeResult({ secret, key, clients, next: finishCommand }: RotationResult): string {
  if (finishCommand === undefined)
    return `The only valid password is the one in the Secret ${secret}, key ${key}.`;
  const knownClients = clients.length > 0 ? ` These pods do: ${clients.join(', ')}.` : '';
  return (
    `Both passwords work now. The new one is in the Secret ${secret}, key ${key}.\n` +
    `1. Update any copy of it, and restart the applications that use it.${knownClients}\n` +
    `2. Revoke the old password:\n   \`${finishCommand}\``
  );
}
