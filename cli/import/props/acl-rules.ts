// Evaluates the ACL rules of one user, such as `on >password ~cache:* +@read`, as the server does.

import { globCovers } from '../../../lib/internal';

/** The permissions that ACL rules give a user, as far as a release can express them. */
export interface Permissions {
  readonly isEnabled: boolean;
  readonly acceptsAnyPassword: boolean;
  readonly isUnrestricted: boolean;
  /** The user's fields in a release file. They never allow more than the rules do. */
  readonly props: PermissionProps;
  /** The kinds of rules that `props` cannot express. They quote no rule: it may be a password. */
  readonly unsupportedKinds: readonly string[];
  /** Whether a rule is unknown. It may be a restriction, so the props can't be trusted. */
  readonly hasUnknownRule: boolean;
}

/** The fields of a user in a release file that grant permissions. */
interface PermissionProps {
  readonly access: { readonly unrestricted?: object; readonly commands?: readonly string[] };
  readonly keys?: readonly string[];
  readonly readableKeys?: readonly string[];
  readonly channels?: readonly string[];
}

/** A user, while the rules are applied one by one. */
interface UserState {
  isEnabled: boolean;
  acceptsAnyPassword: boolean;
  hasSelectors: boolean;
  hasUnknownRule: boolean;
  commands: string[];
  channels: string[];
  readPatterns: string[];
  writePatterns: string[];
}

/** The rules that are short for one or more other rules. */
const ALIASES = new Map([
  ['allkeys', ['~*']],
  ['allchannels', ['&*']],
  ['allcommands', ['+@all']],
  ['nocommands', ['-@all']],
  ['reset', ['off', 'resetpass', 'resetkeys', 'resetchannels', 'clearselectors', '-@all']],
]);

/** One rule: a selector in parentheses, such as `(+get ~a:*)`, or a single word. */
const RULE = /\(.*?\)(?=\s|$)|\S+/gs;
/** `~cache:*`, or with an access mode `%R~cache:*`. */
const KEY_RULE = /^(?:%([rw]+))?~(.+)$/i;
/** `&events:*` */
const CHANNEL_RULE = /^&./;
/** `>password`, or `#` and its hash. */
const PASSWORD_RULE = /^[>#]/;
/** `(+get ~a:*)` */
const SELECTOR_RULE = /^\(.*\)$/s;
/** `+get`, `-@admin`, `+config|get` */
const COMMAND_RULE = /^[+-](@[a-z]+|[a-z][\w.-]*(\|[a-z][\w.-]*)?)$/;
/** Rules that change no permission: `<password`, `!hash`, `sanitize-payload`, `alldbs`. */
const NEUTRAL_RULE = /^([<!].*|(skip-)?sanitize-payload|alldbs)$/;

/** Applies ACL rules from left to right. A new user has no permissions. */
export function parseAclRules(text: string): Permissions {
  const user: UserState = {
    isEnabled: false,
    acceptsAnyPassword: false,
    hasSelectors: false,
    hasUnknownRule: false,
    commands: [],
    channels: [],
    readPatterns: [],
    writePatterns: [],
  };
  const rules = text.match(RULE) ?? [];
  for (const rule of rules.flatMap(expandAlias)) applyRule(user, rule);
  return toPermissions(user);
}

function expandAlias(rule: string): string[] {
  return ALIASES.get(rule.toLowerCase()) ?? [rule];
}

function applyRule(user: UserState, rule: string): void {
  switch (rule.toLowerCase()) {
    case 'on':
      user.isEnabled = true;
      break;
    case 'off':
      user.isEnabled = false;
      break;
    case 'nopass':
      user.acceptsAnyPassword = true;
      break;
    case 'resetpass':
      user.acceptsAnyPassword = false;
      break;
    case 'resetkeys':
      user.readPatterns = [];
      user.writePatterns = [];
      break;
    case 'resetchannels':
      user.channels = [];
      break;
    case 'clearselectors':
      user.hasSelectors = false;
      break;
    case '+@all':
      user.commands = ['+@all'];
      break;
    case '-@all':
      user.commands = [];
      break;
    default:
      applyRuleWithArgument(user, rule);
  }
}

function applyRuleWithArgument(user: UserState, rule: string): void {
  // The names of commands ignore case, but the patterns for keys and channels do not.
  const lowercase = rule.toLowerCase();
  const [, accessMode, keyPattern] = KEY_RULE.exec(rule) ?? [];
  if (keyPattern !== undefined) addKeyPattern(user, keyPattern, accessMode);
  else if (CHANNEL_RULE.test(rule)) user.channels.push(rule.slice(1));
  else if (PASSWORD_RULE.test(rule)) user.acceptsAnyPassword = false;
  else if (SELECTOR_RULE.test(rule)) user.hasSelectors = true;
  else if (COMMAND_RULE.test(lowercase)) user.commands.push(lowercase);
  else if (!NEUTRAL_RULE.test(lowercase)) user.hasUnknownRule = true;
}

function addKeyPattern(user: UserState, pattern: string, accessMode = 'RW'): void {
  if (/r/i.test(accessMode)) user.readPatterns.push(pattern);
  if (/w/i.test(accessMode)) user.writePatterns.push(pattern);
}

function toPermissions(user: UserState): Permissions {
  const { isEnabled, acceptsAnyPassword, hasUnknownRule, commands, readPatterns } = user;
  // A command that reads and writes a key needs both permissions from the same pattern. So
  // `%R~a:* %W~a:*` makes `a:*` one of the `keys`, whereas with `%R~* %W~a:*` it counts as
  // write-only.
  const keys = simplify(user.writePatterns.filter((pattern) => readPatterns.includes(pattern)));
  const hasWriteOnlyKeys = user.writePatterns.some((pattern) => !readPatterns.includes(pattern));
  const hasAllKeys = keys.includes('*');
  const hasAllCommands = commands[0] === '+@all' && commands.every((rule) => rule.startsWith('+'));
  const hasEverything = hasAllKeys && hasAllCommands && user.channels.includes('*');

  const unsupportedKinds: string[] = [];
  if (hasWriteOnlyKeys && !hasAllKeys) unsupportedKinds.push('write-only key patterns (%W~)');
  if (user.hasSelectors && !hasEverything) unsupportedKinds.push('selectors');
  return {
    isEnabled,
    acceptsAnyPassword,
    isUnrestricted: hasEverything && !hasUnknownRule,
    hasUnknownRule,
    props: hasEverything ? { access: { unrestricted: {} } } : toRestrictedProps(user, keys),
    unsupportedKinds,
  };
}

/** @param keys the patterns of the keys that the user may both read and write */
function toRestrictedProps(user: UserState, keys: string[]): PermissionProps {
  const isWritable = (pattern: string) => keys.some((writable) => globCovers(writable, pattern));
  const readableKeys = simplify(user.readPatterns.filter((pattern) => !isWritable(pattern)));
  const channels = simplify(user.channels);
  const lists = Object.entries({ keys, readableKeys, channels });
  const nonEmptyLists = lists.filter(([, patterns]) => patterns.length > 0);
  // A user without commands gets a harmless one, because a release's default is all data commands.
  const commands = user.commands.length > 0 ? user.commands : ['+ping'];
  return { access: { commands }, ...Object.fromEntries(nonEmptyLists) };
}

/** Removes duplicates. If `*` is present, returns only that: the server rejects any beside it. */
function simplify(patterns: readonly string[]): string[] {
  return patterns.includes('*') ? ['*'] : [...new Set(patterns)];
}
