import { checkKnown, closestLines, RedisModule, type Server } from '../engine';
import { decidingRule, FRAMEWORK_COMMANDS, UNCONFINED, XREADGROUP_CATEGORIES } from './access';
import type { ApplicationUser } from './acl';
import { CONNECT } from './rules';

/**
 * Checks `AclAccess.commands()` rules against the server. Warns about dangerous commands that are
 * granted only through a category, because key patterns do not restrict FLUSHALL, KEYS or CONFIG.
 * Also warns about commands with which a user can lift its own restrictions, or get around its
 * key patterns.
 *
 * @returns the warnings
 * @throws if the server does not know a command or a category
 */
export function checkCommands(server: Server, users: readonly ApplicationUser[]): string[] {
  return users.flatMap((user, index) => {
    const unverified = user.listed.flatMap((rule, at) => {
      const isCategory = rule[1] === '@';
      return checkKnown(server, {
        prop: `auth.users[${index}].access.rules[${at}]`,
        kind: isCategory ? 'ACL category' : 'command',
        name: rule.slice(isCategory ? 2 : 1),
        among: ({ categories, commands, moduleCommands }) =>
          isCategory ? ['all', ...categories] : [...commands, ...moduleCommands],
      });
    });
    return [...unverified, ...warnOfUnconfined(server, user), ...warnOfDangerous(server, user)];
  });
}

function warnOfDangerous(server: Server, { name: user, listed }: ApplicationUser): string[] {
  const warnings: string[] = [];
  const granted = grantedDangerous(server, listed);
  const takeover = granted
    .filter(({ command, isImplied }) => !isImplied && TAKEOVER.includes(command))
    .map(({ command }) => command);
  if (takeover.length > 0)
    warnings.push(
      `the user ${user} can gain full access with ${takeover.join(', ')}, by reading the ` +
        "release's own password or by setting one; deny these commands unless you trust it " +
        'with all data',
    );
  const implied = granted.filter(({ isImplied }) => isImplied).map(({ command }) => command);
  if (implied.length === 0) return warnings;
  const more = implied.length > 8 ? ` and ${implied.length - 8} more` : '';
  warnings.push(
    `categories give the user ${user} dangerous commands: ` +
      `${implied.slice(0, 8).join(', ')}${more}; add '-@dangerous' after the categories, then ` +
      'list the commands it needs',
  );
  return warnings;
}

/**
 * Commands that lift all of a user's restrictions. CONFIG GET reveals `masterauth`, and REPLICAOF
 * sends it to any host.
 */
const TAKEOVER = ['config|get', 'config|set', 'acl|setuser', 'replicaof', 'slaveof'];

/**
 * In these commands, the servers' permission check can mistake a key for an option, and then miss
 * another key. It compares only up to a null byte, so `by\0:shop` counts as BY.
 */
const MISPARSED = {
  sort: '@write @set @sortedset @list @slow @dangerous',
  xreadgroup: XREADGROUP_CATEGORIES,
};
export const OPTION_WORDS = [
  'by',
  'get',
  'limit',
  'group',
  'count',
  'block',
  'claim',
  'noack',
  'streams',
];

/**
 * The search module declares no keys for these commands. FT.ADD and FT.DEL take any key as a
 * document. An index may have any prefix, and dropping it, or the expiry of a temporary one,
 * deletes its documents.
 */
const OF_SEARCH = {
  'ft.add': '@write @search',
  'ft.del': '@write @search',
  'ft._dropifx': '@write @search',
  'ft.create': '@search',
  'ft._createifnx': '@search',
};

/** These modules declare only the first key of these commands, which read their other keys too. */
const READ_UNDECLARED = {
  [RedisModule.JSON]: { 'json.mget': '@read @json' },
  [RedisModule.BLOOM]: { 'cms.merge': '@write @cms', 'tdigest.merge': '@write @tdigest' },
};

/** Whether a key rule can match a key that begins like one of the options. */
function matchesOption(rule: string): boolean {
  const [, prefix, rest] = /^(?:%R)?~([^*?[]*)(.*)$/.exec(rule) ?? [];
  if (prefix === undefined || /^%R~\*+$/.test(rule)) return false;
  const start = prefix.toLowerCase();
  return OPTION_WORDS.some((option) => (rest === '' ? option === start : option.startsWith(start)));
}

/** Warns about commands that get around a user's key patterns, unless its rules name them. */
function warnOfUnconfined({ modules }: Server, user: ApplicationUser): string[] {
  const { name, keyRules, commands, listed } = user;
  if (keyRules.some((rule) => /^~\*+$/.test(rule))) return [];
  const warnings: string[] = [];
  const implied = (table: { readonly [command: string]: string }) =>
    Object.keys(table).filter((command) => {
      const rule = decidingRule(commands, command, table[command]);
      return rule.startsWith('+') && (rule[1] === '@' || !listed.includes(rule));
    });
  const unconfined = implied(UNCONFINED);
  if (unconfined.length > 0)
    warnings.push(
      `categories let the user ${name} change other users' keys, functions or scripts; add ` +
        `${unconfined.map((command) => `'-${command}'`).join(', ')} after the categories, or ` +
        'allow these commands by name',
    );
  const loads = (module: string) => modules.some((file) => file.endsWith(`/${module}.so`));
  if (loads(RedisModule.SEARCH) && implied(OF_SEARCH).length > 0)
    warnings.push(
      `the user ${name} can change or delete other users' keys with search commands such as ` +
        "FT.DEL, which ignore key patterns; use AclAccess.commands() with '-@search' after the " +
        "categories, then list the search commands it needs, like '+ft.search'",
    );
  const readers = Object.entries(READ_UNDECLARED).flatMap(([module, table]) =>
    loads(module) ? implied(table) : [],
  );
  const readsSome =
    keyRules.some((rule) => /^(%R)?~/.test(rule)) &&
    !keyRules.some((rule) => /^%R~\*+$/.test(rule));
  if (readers.length > 0 && readsSome)
    warnings.push(
      `the user ${name} can read other users' keys, because key patterns apply only to the first ` +
        `key of ${readers.join(', ')}; set its access to a list of commands with ` +
        `${readers.map((command) => `'-${command}'`).join(', ')} after the categories, or allow ` +
        'these commands by name',
    );
  const [misparsed, pattern] = [implied(MISPARSED), keyRules.find(matchesOption)];
  if (misparsed.length > 0 && pattern !== undefined)
    warnings.push(
      `the user ${name} can get around the key pattern ${pattern.replace(/^(%R)?~/, '')} with ` +
        `${misparsed.join(' and ')}; begin the pattern with a fixed prefix, like '${name}:'`,
    );
  return warnings;
}

/** The dangerous commands that the rules allow, and whether only a broad category does. */
function grantedDangerous({ engine }: Server, rules: string[]) {
  const usual = [...CONNECT, ...FRAMEWORK_COMMANDS.map((rule) => rule.slice(1))];
  const [{ dangerous }] = closestLines(engine).lines.slice(-1);
  const granted = [...dangerous].flatMap(([command, categories]) => {
    const last = decidingRule(rules, command, categories);
    if (!last.startsWith('+') || usual.includes(command)) return [];
    return [{ command, isImplied: /^\+@(?!admin$|dangerous$)/.test(last) }];
  });
  // List the best-known commands first, since readers will recognize them as a problem.
  const rank = (command: string) => (/^(flush|keys$|config\|[gs]et)/.test(command) ? 0 : 1);
  return granted.sort((one, other) => rank(one.command) - rank(other.command));
}
