import { checkKnown, closestLines, type Server } from '../engine';
import { warn } from '../refusal';
import { OF_FRAMEWORKS } from './access';
import type { ApplicationUser } from './acl';
import { CONNECT } from './rules';

/**
 * Checks `AclAccess.commands()` rules against the server. Warns about dangerous commands that are
 * granted only through a category, because key patterns do not restrict FLUSHALL, KEYS or CONFIG.
 * Also warns about commands with which a user can lift its own restrictions.
 *
 * @throws if the server does not know a command or a category
 */
export function checkCommands(server: Server, users: readonly ApplicationUser[]): void {
  users.forEach(({ name: user, listed }, index) => {
    listed.forEach((rule, at) => {
      const isCategory = rule[1] === '@';
      checkKnown(server, {
        prop: `auth.users[${index}].access.rules[${at}]`,
        kind: isCategory ? 'ACL category' : 'command',
        name: rule.slice(isCategory ? 2 : 1),
        among: ({ categories, commands, moduleCommands }) =>
          isCategory ? ['all', ...categories] : [...commands, ...moduleCommands],
      });
    });
    const granted = grantedDangerous(server, listed);
    const takeover = granted
      .filter(({ command, isImplied }) => !isImplied && TAKEOVER.includes(command))
      .map(({ command }) => command);
    if (takeover.length > 0)
      warn(
        server.release,
        `the user ${user} can gain full access with ${takeover.join(', ')}, by reading the ` +
          "release's own password or by setting one; deny these commands unless you trust it " +
          'with all data',
      );
    const implied = granted.filter(({ isImplied }) => isImplied).map(({ command }) => command);
    if (implied.length === 0) return;
    const more = implied.length > 8 ? ` and ${implied.length - 8} more` : '';
    warn(
      server.release,
      `categories give the user ${user} dangerous commands: ` +
        `${implied.slice(0, 8).join(', ')}${more}; add '-@dangerous' after the categories, then ` +
        'list the commands it needs',
    );
  });
}

/** Commands that lift all of a user's restrictions. CONFIG GET reveals `masterauth`. */
const TAKEOVER = ['config|get', 'config|set', 'acl|setuser'];

/** The dangerous commands that the rules allow, and whether only a broad category does. */
function grantedDangerous({ engine }: Server, rules: string[]) {
  const usual = [...CONNECT, ...OF_FRAMEWORKS.map((rule) => rule.slice(1))];
  const [{ dangerous }] = closestLines(engine).lines.slice(-1);
  const granted = [...dangerous].flatMap(([command, categories]) => {
    const names = [command, command.split('|')[0], '@all', ...categories.split(' ')];
    const [last = ''] = rules.filter((rule) => names.includes(rule.slice(1))).slice(-1);
    if (!last.startsWith('+') || usual.includes(command)) return [];
    return [{ command, isImplied: /^\+@(?!admin$|dangerous$)/.test(last) }];
  });
  // List the best-known commands first, since readers will recognize them as a problem.
  const rank = (command: string) => (/^(flush|keys$|config\|[gs]et)/.test(command) ? 0 : 1);
  return granted.sort((one, other) => rank(one.command) - rank(other.command));
}
