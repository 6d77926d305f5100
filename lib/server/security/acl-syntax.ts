// The syntax of ACL rules: https://valkey.io/topics/acl/
//
// - A key rule is `~order:*` to read and write matching keys, or `%R~order:*` to only read them.
// - A command rule allows (`+`) or denies (`-`) a command, a subcommand or a category: `+get`,
//   `-client|kill`, `+@read`. The last rule that applies to a command wins.

const READ_WRITE = '~';
const READ_ONLY = '%R~';

export function readWriteRule(pattern: string): string {
  return READ_WRITE + pattern;
}

export function readOnlyRule(pattern: string): string {
  return READ_ONLY + pattern;
}

export function isReadWriteRule(keyRule: string): boolean {
  return keyRule.startsWith(READ_WRITE);
}

export function isReadOnlyRule(keyRule: string): boolean {
  return keyRule.startsWith(READ_ONLY);
}

/** The glob pattern of a key rule: `order:*` for both `~order:*` and `%R~order:*`. */
export function keyPattern(keyRule: string): string {
  const prefix = isReadOnlyRule(keyRule) ? READ_ONLY : READ_WRITE;
  return keyRule.slice(prefix.length);
}

/** `client` for the subcommand `client|list`. Any other command is returned as it is. */
export function parentCommand(command: string): string {
  return command.split('|')[0];
}

/**
 * The rule that allows a command; undefined if the rules deny it or do not cover it. With
 * `-@all +@read -keys`, that is `+@read` for GET, and undefined for KEYS and SET.
 *
 * @param categories the command's categories: `@write @stream`
 */
export function findAllowingRule(
  rules: string[],
  command: string,
  categories: string,
): string | undefined {
  const targets = [command, parentCommand(command), '@all', ...categories.split(' ')];
  const applicableRules = rules.filter((rule) => targets.includes(ruleTarget(rule)));
  const decidingRule = applicableRules.at(-1);
  return decidingRule?.startsWith('+') ? decidingRule : undefined;
}

/** A command rule without its sign: `get` for `+get`, and `@read` for `-@read`. */
function ruleTarget(commandRule: string): string {
  return commandRule.slice(1);
}

/** Whether a command rule is about a whole category: `+@read` or `-@dangerous`. */
export function isCategoryRule(commandRule: string): boolean {
  return ruleTarget(commandRule).startsWith('@');
}
