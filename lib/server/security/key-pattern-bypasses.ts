// Some commands reach keys outside an ACL user's key patterns. These functions warn if a user gets
// such a command without having asked for it by name: through `+@write`, say, instead of
// `+georadius`. acl-syntax.ts explains the syntax.

import { isModuleFile, RedisModule, type Server } from '../engine';
import { BYPASSING_COMMANDS, type CommandCategories, XREADGROUP_CATEGORIES } from './access';
import type { ApplicationUser } from './acl';
import { findAllowingRule, isCategoryRule, isReadWriteRule, keyPattern } from './acl-syntax';
import { matchesEverything } from './glob';

/**
 * Key patterns apply only to the keys that a command declares, and the search module declares none
 * for these commands. FT.ADD and FT.DEL accept any key as a document. An index can cover any keys,
 * and dropping the index deletes those keys. So does the expiry of a temporary index.
 */
const SEARCH_COMMANDS: CommandCategories = {
  'ft.add': '@write @search',
  'ft.del': '@write @search',
  'ft._dropifx': '@write @search',
  'ft.create': '@search',
  'ft._createifnx': '@search',
};

// These commands read several keys, but their modules declare only the first one.
const JSON_MULTI_KEY_COMMANDS: CommandCategories = { 'json.mget': '@read @json' };
const BLOOM_MULTI_KEY_COMMANDS: CommandCategories = {
  'cms.merge': '@write @cms',
  'tdigest.merge': '@write @tdigest',
};

/**
 * The permission check finds the keys of these commands with a parser of its own, which can mistake
 * a key for an option, and then miss another key. That parser compares words only up to a null
 * byte, so it takes the key `by\0:shop` for the option BY.
 *
 * For example, a user with the pattern `*:shop` sends `SORT a:shop STORE by\0:shop STORE other`.
 * The check takes the second STORE for the argument of BY, and never sees the key `other`, which
 * the command then overwrites.
 */
const MISPARSED_COMMANDS: CommandCategories = {
  sort: '@write @set @sortedset @list @slow @dangerous',
  xreadgroup: XREADGROUP_CATEGORIES,
};

/** The options of `MISPARSED_COMMANDS`, which a key can be mistaken for. */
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

/** The start of a glob wildcard: `*`, `?`, or the bracket of a class such as `[a-c]`. */
const WILDCARD = /[*?[]/;

/** Warns about commands that get around a user's key patterns, unless its rules name them. */
export function keyPatternBypassWarnings(server: Server, user: ApplicationUser): string[] {
  const writesAllKeys = user.keyRules
    .filter(isReadWriteRule)
    .map(keyPattern)
    .some(matchesEverything);
  if (writesAllKeys) return [];
  return [
    ...coreCommandWarnings(user),
    ...searchCommandWarnings(server, user),
    ...multiKeyCommandWarnings(server, user),
    ...misparsedCommandWarnings(user),
  ];
}

function coreCommandWarnings(user: ApplicationUser): string[] {
  const commands = findImplicitlyAllowed(user, BYPASSING_COMMANDS);
  if (commands.length === 0) return [];
  return [
    `categories let the user ${user.name} change other users' keys, functions or scripts; add ` +
      `${formatDenials(commands)} after the categories, or allow these commands by name`,
  ];
}

function searchCommandWarnings(server: Server, user: ApplicationUser): string[] {
  if (!loadsModule(server, RedisModule.SEARCH)) return [];
  if (findImplicitlyAllowed(user, SEARCH_COMMANDS).length === 0) return [];
  return [
    `the user ${user.name} can change or delete other users' keys with search commands such as ` +
      "FT.DEL, which ignore key patterns; use AclAccess.commands() with '-@search' after the " +
      "categories, then list the search commands it needs, like '+ft.search'",
  ];
}

function multiKeyCommandWarnings(server: Server, user: ApplicationUser): string[] {
  // A user without key patterns is already stopped at the first key. A user that may read all keys
  // has no restriction to get around.
  const patterns = user.keyRules.map(keyPattern);
  if (patterns.length === 0 || patterns.some(matchesEverything)) return [];

  const commands: string[] = [];
  if (loadsModule(server, RedisModule.JSON)) {
    commands.push(...findImplicitlyAllowed(user, JSON_MULTI_KEY_COMMANDS));
  }
  if (loadsModule(server, RedisModule.BLOOM)) {
    commands.push(...findImplicitlyAllowed(user, BLOOM_MULTI_KEY_COMMANDS));
  }
  if (commands.length === 0) return [];
  return [
    `the user ${user.name} can read other users' keys, because key patterns apply only to the ` +
      `first key of ${commands.join(', ')}; set its access to a list of commands with ` +
      `${formatDenials(commands)} after the categories, or allow these commands by name`,
  ];
}

function misparsedCommandWarnings(user: ApplicationUser): string[] {
  const commands = findImplicitlyAllowed(user, MISPARSED_COMMANDS);
  if (commands.length === 0) return [];
  // A pattern for all keys restricts nothing that a user could get around.
  const patterns = user.keyRules.map(keyPattern).filter((pattern) => !matchesEverything(pattern));
  const weakPattern = patterns.find(canMatchOption);
  if (weakPattern === undefined) return [];
  return [
    `the user ${user.name} can get around the key pattern ${weakPattern} with ` +
      `${commands.join(' and ')}; begin the pattern with a fixed prefix, like '${user.name}:'`,
  ];
}

/** Whether a pattern can match a key that looks like an option: `b*` can, and `shop:*` cannot. */
function canMatchOption(pattern: string): boolean {
  const firstWildcard = pattern.search(WILDCARD);
  if (firstWildcard < 0) return OPTION_WORDS.includes(pattern.toLowerCase());
  const fixedPrefix = pattern.slice(0, firstWildcard).toLowerCase();
  return OPTION_WORDS.some((option) => option.startsWith(fixedPrefix));
}

/**
 * The candidates that the user may run without having asked for them by name. With
 * `AclAccess.commands(['+@write', '+sort'])`, that includes GEORADIUS, but not SORT.
 */
function findImplicitlyAllowed(user: ApplicationUser, candidates: CommandCategories): string[] {
  return Object.keys(candidates).filter((command) => {
    const rule = findAllowingRule(user.commandRules, command, candidates[command]);
    if (rule === undefined) return false;
    // `commandRules` also has rules that the library adds, such as the `+sort` of
    // `AclAccess.readWrite()`. `listedRules` has only those written in `AclAccess.commands()`.
    const isAllowedByName = !isCategoryRule(rule) && user.listedRules.includes(rule);
    return !isAllowedByName;
  });
}

function loadsModule({ modules }: Server, module: RedisModule): boolean {
  return modules.some((file) => isModuleFile(module, file));
}

/** The rules that deny the commands, as the user would write them: `'-sort', '-xreadgroup'`. */
function formatDenials(commands: string[]): string {
  return commands.map((command) => `'-${command}'`).join(', ');
}
