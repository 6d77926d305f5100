// Builds the users' lines in the ACL file. acl-syntax.ts explains the syntax.

import { closestLines, type Engine } from '../engine';
import { XREADGROUP_CATEGORIES } from './access';
import type { ApplicationUser } from './acl';
import {
  findAllowingRule,
  isCategoryRule,
  isReadOnlyRule,
  isReadWriteRule,
  parentCommand,
  readOnlyRule,
} from './acl-syntax';

/** A selector that lets a user subscribe to any pattern, and publish nothing. */
export const ANY_PATTERN_RULE = '(&* +psubscribe)';

/** The commands that clients use to connect and to check a server's role. */
export const CONNECTION_COMMANDS = [
  'ping',
  'echo',
  'select',
  'info',
  'role',
  'command',
  'client|setname',
  'client|getname',
  'client|id',
];

/**
 * CLIENT SETINFO, which newer clients send, if the engine has it. A server does not start with a
 * rule for a command that it does not know.
 */
export function clientInfoCommands(engine: Engine): string[] {
  const { lines } = closestLines(engine);
  const hasSetInfo = lines.every(({ commands }) => commands.has('client|setinfo'));
  return hasSetInfo ? ['client|setinfo'] : [];
}

/**
 * The ACL rules of an application user, without the password, which the scripts add. They list its
 * keys, its channels and its commands: `~order:* &news -@all +get +ping +echo ...`.
 *
 * @param allChannels the patterns that replace `*` in the user's channels. They leave out the
 * channels that failover depends on.
 */
export function applicationRules(
  engine: Engine,
  { keyRules, channels, isUnrestricted, commandRules, listedRules }: ApplicationUser,
  allChannels: string[],
): string {
  const givenChannels = channels.flatMap((channel) => (channel === '*' ? allChannels : [channel]));
  const channelPatterns = isUnrestricted ? ['*'] : givenChannels;
  const connectCommands = [...CONNECTION_COMMANDS, ...clientInfoCommands(engine)].filter(
    (command) => !isDeniedByName(command, listedRules),
  );
  return [
    ...keyRules,
    ...channelPatterns.map((pattern) => `&${pattern}`),
    ...commandRules,
    allowCommands(connectCommands),
    ...xreadgroupRules(keyRules, commandRules),
    ...psubscribeRules(channels, channelPatterns, commandRules),
  ].join(' ');
}

/** Rules may deny a connection command on purpose: `-select` confines a user to database 0. */
function isDeniedByName(command: string, rules: string[]): boolean {
  return rules.includes(`-${command}`) || rules.includes(`-${parentCommand(command)}`);
}

/**
 * Limits XREADGROUP to the user's writable keys. The command takes messages away from the other
 * consumers of a group, yet servers require only read permission for it. There is no such limit if
 * the rules allow XREADGROUP by name. Otherwise, the key rules `~order:*` and `%R~stock:*` give
 * `-xreadgroup (~order:* +xreadgroup)`.
 */
function xreadgroupRules(keyRules: string[], commandRules: string[]): string[] {
  const rule = findAllowingRule(commandRules, 'xreadgroup', XREADGROUP_CATEGORIES);
  const isAllowedByCategory = rule !== undefined && isCategoryRule(rule);
  const hasReadOnlyKeys = keyRules.some(isReadOnlyRule);
  if (!isAllowedByCategory || !hasReadOnlyKeys) return [];
  // Rules in parentheses are a selector: a second, independent set of permissions. A pattern that
  // ends in a parenthesis would close the selector early, so it is left out.
  const writableRules = keyRules.filter(
    (keyRule) => isReadWriteRule(keyRule) && !keyRule.endsWith(')'),
  );
  if (writableRules.length === 0) return ['-xreadgroup'];
  return ['-xreadgroup', `(${writableRules.join(' ')} +xreadgroup)`];
}

/**
 * A server compares a pattern of PSUBSCRIBE with the user's patterns literally, unless those
 * include `*`. So a user with every channel gets that in a selector, which cannot publish.
 *
 * @param patterns the user's channels as the server gets them
 */
function psubscribeRules(channels: string[], patterns: string[], commandRules: string[]): string[] {
  const isNarrowed = channels.includes('*') && !patterns.includes('*');
  const isAllowed = findAllowingRule(commandRules, 'psubscribe', '@pubsub @slow') !== undefined;
  return isNarrowed && isAllowed ? [ANY_PATTERN_RULE] : [];
}

/** The ACL rules of the exporter's user, which may read the given keys. */
export function exporterRules(keys: string[]): string {
  return [...keys.map(readOnlyRule), allowCommands(exporterCommands(keys))].join(' ');
}

function exporterCommands(keys: string[]): string[] {
  // CONFIG GET is left out, because it reveals the replication password.
  const commands = [
    'ping',
    'info',
    'select',
    'client|setname',
    'slowlog|get',
    'slowlog|len',
    'latency|latest',
    'latency|histogram',
    'client|list',
  ];
  if (keys.length === 0) return commands;
  // `@read` includes the dangerous KEYS, which ignores key patterns and blocks the server.
  return ['@read', '-@dangerous', ...commands];
}

/** Formats commands as ACL rules. A command with a minus sign stays denied. */
export function allowCommands(commands: string[]): string {
  return commands.map((command) => (command.startsWith('-') ? command : `+${command}`)).join(' ');
}
