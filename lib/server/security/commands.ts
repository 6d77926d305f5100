// Checks the command rules of ACL users, and warns about rules that allow more than they seem to.
// acl-syntax.ts explains the syntax.

import { closestLines, type Server, validateName } from '../engine';
import { FRAMEWORK_COMMANDS } from './access';
import type { ApplicationUser } from './acl';
import { findAllowingRule, isCategoryRule } from './acl-syntax';
import { keyPatternBypassWarnings } from './key-pattern-bypasses';
import { CONNECTION_COMMANDS } from './rules';

/**
 * Commands that lift all of a user's restrictions. CONFIG GET reveals `masterauth`, and REPLICAOF
 * sends it to any host.
 */
const TAKEOVER_COMMANDS = ['config|get', 'config|set', 'acl|setuser', 'replicaof', 'slaveof'];

/** The best-known dangerous commands, which a warning lists first: `flushall`, `config|set`. */
const WELL_KNOWN_COMMAND = /^(flush|keys$|config\|[gs]et)/;

const MAX_COMMANDS_IN_WARNING = 8;

/**
 * Checks `AclAccess.commands()` rules against the server. Warns about dangerous commands that are
 * granted only through a category, because key patterns do not restrict FLUSHALL, KEYS or CONFIG.
 * Also warns about commands with which a user can lift its own restrictions, or get around its
 * key patterns.
 *
 * @returns the warnings
 * @throws if the server does not know a command or a category
 */
export function validateCommandRules(server: Server, users: readonly ApplicationUser[]): string[] {
  const warnings: string[] = [];
  for (const [userIndex, user] of users.entries()) {
    for (const [ruleIndex, rule] of user.listedRules.entries()) {
      const prop = `auth.users[${userIndex}].access.rules[${ruleIndex}]`;
      warnings.push(...validateRuleName(server, prop, rule));
    }
    warnings.push(...keyPatternBypassWarnings(server, user));
    const { deliberate, implied } = findDangerousCommands(server, user.listedRules);
    warnings.push(
      ...takeoverWarnings(user.name, deliberate),
      ...impliedCommandWarnings(user.name, implied),
    );
  }
  return warnings;
}

function validateRuleName(server: Server, prop: string, rule: string): string[] {
  if (isCategoryRule(rule)) {
    return validateName(server, {
      prop,
      kind: 'ACL category',
      name: rule.slice('+@'.length),
      listKnown: (line) => ['all', ...line.categories],
    });
  }
  return validateName(server, {
    prop,
    kind: 'command',
    name: rule.slice('+'.length),
    listKnown: (line) => [...line.commands, ...line.moduleCommands],
  });
}

/** The commands in `@dangerous` that a user's rules allow, with the well-known ones first. */
interface DangerousCommands {
  /** Allowed by name, or by `+@admin` or `+@dangerous`. */
  readonly deliberate: string[];
  /** Allowed by a category that looks harmless: `+@write`, for example, includes FLUSHALL. */
  readonly implied: string[];
}

function findDangerousCommands({ engine }: Server, rules: string[]): DangerousCommands {
  const { lines } = closestLines(engine);
  const newestLine = lines[lines.length - 1];
  const deliberate: string[] = [];
  const implied: string[] = [];
  for (const [command, categories] of newestLine.dangerous) {
    const rule = findAllowingRule(rules, command, categories);
    if (rule === undefined || isAllowedByDefault(command)) continue;
    const isDeliberate = !isCategoryRule(rule) || rule === '+@admin' || rule === '+@dangerous';
    if (isDeliberate) deliberate.push(command);
    else implied.push(command);
  }
  return { deliberate: wellKnownFirst(deliberate), implied: wellKnownFirst(implied) };
}

/** `AclAccess.readWrite()` allows these dangerous commands too, so they get no warning. */
function isAllowedByDefault(command: string): boolean {
  return CONNECTION_COMMANDS.includes(command) || FRAMEWORK_COMMANDS.includes(`+${command}`);
}

function wellKnownFirst(commands: string[]): string[] {
  const wellKnown = commands.filter((command) => WELL_KNOWN_COMMAND.test(command));
  const others = commands.filter((command) => !WELL_KNOWN_COMMAND.test(command));
  return [...wellKnown, ...others];
}

function takeoverWarnings(userName: string, commands: string[]): string[] {
  const takeoverCommands = commands.filter((command) => TAKEOVER_COMMANDS.includes(command));
  if (takeoverCommands.length === 0) return [];
  return [
    `the user ${userName} can gain full access with ${takeoverCommands.join(', ')}, by reading ` +
      "the release's own password or by setting one; deny these commands unless you trust it " +
      'with all data',
  ];
}

function impliedCommandWarnings(userName: string, commands: string[]): string[] {
  if (commands.length === 0) return [];
  return [
    `categories give the user ${userName} dangerous commands: ${abbreviate(commands)}; ` +
      "add '-@dangerous' after the categories, then list the commands it needs",
  ];
}

/** Lists the first few commands, and counts the rest: `keys, flushall and 3 more`. */
function abbreviate(commands: string[]): string {
  const shown = commands.slice(0, MAX_COMMANDS_IN_WARNING).join(', ');
  const omittedCount = commands.length - MAX_COMMANDS_IN_WARNING;
  return omittedCount > 0 ? `${shown} and ${omittedCount} more` : shown;
}
