// Describes the changes to the files in a ConfigMap.

import { isDeepStrictEqual } from 'node:util';
import { difference } from 'es-toolkit/array';
import { parse } from 'yaml';
import { Conf, codeLines, settingName } from '../conf';
import { type Detail, describeDifference, differences } from './differences';

type Files = { readonly [name: string]: string | undefined };

/**
 * Diffs two ConfigMaps. A config file gets a detail for each change, such as
 * `redis.conf: maxmemory 186mb -> 35mb`. Other changed files are only named.
 */
export function describeFileChanges(before: Files = {}, after: Files = {}): Detail[] {
  return differences(before, after).flatMap(({ path: file }) => {
    // The README in the pods is help for people on call, and does not affect the servers.
    if (file === 'README') return [];
    if (file.endsWith('.rules.yaml'))
      return differences(parse(before[file] ?? ''), parse(after[file] ?? '')).map(
        describeDifference,
      );
    const changes = describeConfigChanges(file, before[file], after[file]);
    if (changes.length === 0) return { field: `files.${file}`, change: 'changed' };
    return changes.map((change) => ({ field: file, change }));
  });
}

/** Empty if this is not a config file, or if none of its settings has changed. */
function describeConfigChanges(file: string, before?: string, after?: string): string[] {
  if (file.endsWith('.conf')) return describeLines(new Conf(before).lines, new Conf(after).lines);
  if (file.endsWith('.cfg') || file.endsWith('.env'))
    return describeLines(codeLines(before), codeLines(after));
  if (file.endsWith('.acl')) return describeUsers(parseUsers(before), parseUsers(after));
  return [];
}

/** A setting with a new value becomes `maxmemory 186mb -> 35mb`. Other lines get `-` or `+`. */
function describeLines(before: readonly string[], after: readonly string[]): string[] {
  const removed = difference(before, after);
  const added = difference(after, before);
  // A setting that occurs several times, such as `save`, has no single old and new value.
  const hasNewValue = (line: string) =>
    withSameSetting(removed, line).length === 1 && withSameSetting(added, line).length === 1;

  const removalsAndUpdates = removed.map((line) => {
    if (!hasNewValue(line)) return `- ${line}`;
    const [newLine] = withSameSetting(added, line);
    // The name includes its separator, as in `maxmemory ` or `NAME=`.
    const nameWithSeparator = settingName(line);
    const newValue = newLine.slice(nameWithSeparator.length);
    return `${line} -> ${newValue}`;
  });
  const additions = added.filter((line) => !hasNewValue(line)).map((line) => `+ ${line}`);
  return [...removalsAndUpdates, ...additions];
}

const withSameSetting = (lines: readonly string[], line: string) =>
  lines.filter((candidate) => settingName(candidate) === settingName(line));

/** The ACL rules of each user. */
type Users = ReadonlyMap<string, readonly string[]>;

/** Reads lines such as `redis app ~app:* +@read`. The rules for other servers are fixed. */
export function parseUsers(text: string | undefined): Users {
  const users = new Map<string, string[]>();
  for (const line of codeLines(text)) {
    // A selector, such as `(&* +psubscribe)`, is one rule.
    const [server, user, ...rules] = line.match(/\(.*?\)(?= |$)|[^ ]+/g) ?? [''];
    if (server === 'redis') users.set(user, rules);
  }
  return users;
}

/** One line for each user whose rules change. */
function describeUsers(before: Users, after: Users): string[] {
  const users = new Set([...before.keys(), ...after.keys()]);
  return [...users]
    .filter((user) => !isDeepStrictEqual(before.get(user), after.get(user)))
    .map((user) => describeUser(user, before.get(user), after.get(user)));
}

function describeUser(user: string, before?: readonly string[], after?: readonly string[]): string {
  if (after === undefined) return `the user ${user} is removed`;
  const newKeys = describeKeys(after);
  if (before === undefined) return `new user ${user}, with ${newKeys}`;
  const oldKeys = describeKeys(before);
  if (oldKeys === newKeys) return `${user} gets other commands, channels or login rules`;
  return `${user} gets ${newKeys}, instead of ${oldKeys}`;
}

/** `the keys app:* and read access to shared:*`, for the rules `~app:* %R~shared:*`. */
function describeKeys(rules: readonly string[]): string {
  const writable = keyPatterns(rules, '~');
  const readable = keyPatterns(rules, '%R~');
  const parts: string[] = [];
  if (writable.length > 0) parts.push(`the keys ${writable.join(', ')}`);
  if (readable.length > 0) parts.push(`read access to ${readable.join(', ')}`);
  return parts.length > 0 ? parts.join(' and ') : 'no keys';
}

function keyPatterns(rules: readonly string[], prefix: string): string[] {
  return rules.filter((rule) => rule.startsWith(prefix)).map((rule) => rule.slice(prefix.length));
}
