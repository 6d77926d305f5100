import { refuse } from '../../core';
import type { UserDirective } from './directives';

/** The commands that `rename-command` may disable. The release itself never sends them. */
export const OPTIONAL_COMMANDS = ['DEBUG', 'FLUSHALL', 'FLUSHDB', 'KEYS'];

/**
 * Checks a `rename-command` directive.
 *
 * @throws unless it disables one of the optional commands, as `rename-command KEYS ""` does
 */
export function checkDisabledCommand({ prop, args }: UserDirective): void {
  const [command, newName] = args;
  const isOptional = OPTIONAL_COMMANDS.includes(command.toUpperCase());
  const disablesCommand = args.length === 2 && newName === '';
  if (isOptional && disablesCommand) return;
  refuse({
    prop,
    reason: isOptional
      ? 'a command can be disabled, but not renamed'
      : 'this command cannot be renamed or disabled, because the release may need it',
    // Show only the command. Its new name is a secret, because whoever knows it can run it.
    got: command,
    allowed: `the empty string, to disable one of ${OPTIONAL_COMMANDS.join(', ')}`,
    fix: 'leave it out, and give applications ACL users without the command: Auth.acl()',
  });
}
