import { closestLines, type Engine } from '../engine';
import { decidingRule, XREADGROUP_CATEGORIES } from './access';
import type { ApplicationUser } from './acl';

/** The commands that clients use to connect and to check a server's role. */
export const CONNECT = [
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

/** CLIENT SETINFO, which newer clients send. A rule with an unknown command stops the server. */
export const clientInfoCommands = (engine: Engine) =>
  closestLines(engine).lines.every(({ commands }) => commands.has('client|setinfo'))
    ? ['client|setinfo']
    : [];

/**
 * The ACL rules of an application user, without the password, which the scripts add.
 *
 * @param allChannels the patterns that the channel pattern `*` stands for
 */
export function applicationRules(
  engine: Engine,
  { keyRules, channels, unlimited, commands, listed }: ApplicationUser,
  allChannels: string[],
): string {
  const patterns = channels.flatMap((channel) => (channel === '*' ? allChannels : [channel]));
  return [
    ...keyRules,
    ...(unlimited ? ['*'] : patterns).map((pattern) => `&${pattern}`),
    ...commands,
    allowCommands(notDenied([...CONNECT, ...clientInfoCommands(engine)], listed)),
    ...groupReads(keyRules, commands),
  ].join(' ');
}

/** The ACL rules of the exporter's user, which may read the given keys. */
export function exporterRules(keys: string[]): string {
  return [...keys.map((each) => `%R~${each}`), allowCommands(exporterCommands(keys))].join(' ');
}

// CONFIG GET is denied, because it reveals the replication password. The exporter may read keys
// only if it has key patterns. Patterns do not restrict KEYS, which lists every key and blocks the
// server, so dangerous commands are denied.
function exporterCommands(keys: string[]): string[] {
  const statistics = [
    'slowlog|get',
    'slowlog|len',
    'latency|latest',
    'latency|histogram',
    'client|list',
  ];
  const names = ['ping', 'info', 'select', 'client|setname', ...statistics];
  return keys.length > 0 ? ['@read', '-@dangerous', ...names] : names;
}

/**
 * XREADGROUP takes messages away from a group's other consumers, but the servers require only read
 * permission for it. Unless a rule names it, a selector limits it to the writable keys.
 */
function groupReads(keyRules: string[], commands: string[]): string[] {
  const isImplied = decidingRule(commands, 'xreadgroup', XREADGROUP_CATEGORIES).startsWith('+@');
  if (!isImplied || !keyRules.some((rule) => rule.startsWith('%R~'))) return [];
  // A pattern that ends in a parenthesis would close the selector.
  const writable = keyRules.filter((rule) => rule.startsWith('~') && !rule.endsWith(')'));
  return ['-xreadgroup', ...(writable.length > 0 ? [`(${writable.join(' ')} +xreadgroup)`] : [])];
}

/** The commands that no rule denies by name: `-select` confines a user to database 0. */
function notDenied(commands: string[], rules: string[]): string[] {
  return commands.filter(
    (command) =>
      !rules.some(
        (rule) => [command, command.split('|')[0]].includes(rule.slice(1)) && rule[0] === '-',
      ),
  );
}

/** Formats commands as ACL rules. A command with a minus sign stays denied. */
export function allowCommands(commands: string[]): string {
  return commands.map((each) => (each.startsWith('-') ? each : `+${each}`)).join(' ');
}
