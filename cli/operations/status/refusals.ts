// Reads the logins and commands that the servers have refused lately, from ACL LOG.
//
// Whoever reaches a server chooses the text in that log. A user name may be a misplaced password,
// and a key may be a session's token. So only text that the server itself knows is kept, and the
// prefix of a key.

import { isIP } from 'node:net';
import { sumBy } from 'es-toolkit/math';
import type { ReadErrors } from '../../kube';
import { mapFewAtATime } from '../../lists';
import { type InstalledRelease, redisCliCommand, shellCommand } from '../../release';

/** Older entries are probably fixed, and another pod may have their address by now. */
const RECENT_SECONDS = 900;

/** Refusals that differ only in their time and in the server that has logged them. */
export interface Refusal {
  /** Undefined if the server has no such user. */
  readonly user?: string;
  /** `auth` for a login, or what the user may not use: `command`, `key`, `channel` and so on. */
  readonly reason: string;
  /** The command, or a pattern for the key or channel, such as `session:*`. */
  readonly object?: string;
  /** The client's IP address. A server counts similar refusals together, and keeps the last one. */
  readonly address?: string;
  readonly count: number;
  readonly secondsAgo: number;
}

/** An entry of ACL LOG, as far as it is read. */
interface Entry {
  readonly count: number;
  readonly reason: string;
  readonly object: string;
  readonly username: string;
  readonly 'age-seconds': number;
  readonly 'client-info': string;
}

/**
 * Prints two lines of JSON for each port in its arguments: the users, and the log. JSON escapes a
 * line break in a client's text. 128 entries are all that a server keeps by default.
 */
const SCRIPT = `for port in "$@"; do
  printf '%s\\n' 'ACL USERS' 'ACL LOG 128' |
    timeout 2 ${redisCliCommand('--json', '-p', '"$port"').join(' ')} 2> /dev/null
done
true`;

/** The start of a key up to its first colon, which is what an ACL pattern usually names. */
const KEY_PREFIX = /^[\w.{}-]{1,32}:/;

/** `addr=10.0.0.7:51234` or `addr=[fd00::7]:51234`, before any field that the client can set. */
const CLIENT_ADDRESS = /^id=\d+ addr=\[?([^\s\]]+)\]?:\d+ /;

/**
 * Newest first.
 *
 * @param pods the members that respond
 * @param ports those of the servers that a member may have
 */
export async function readRefusals(
  { kubectl }: InstalledRelease,
  pods: readonly string[],
  ports: readonly number[],
  errors: ReadErrors,
): Promise<Refusal[]> {
  const command = shellCommand(SCRIPT, 'acl-log', ...ports.map(String));
  const isOptional = true;
  const logs = await mapFewAtATime(pods, async (pod) => {
    const subject = `the refusals of ${pod}`;
    const reading = kubectl.exec(pod, command, { seconds: 15 });
    const output = await errors.attempt(subject, reading, isOptional);
    if (output === undefined) return [];
    const refusals = parseOutput(output);
    if (refusals) return refusals;
    errors.list.push({ subject, failure: 'command', message: 'no reply to ACL LOG', isOptional });
    return [];
  });
  return merge(logs.flat().filter(({ secondsAgo }) => secondsAgo <= RECENT_SECONDS));
}

/** Undefined if no server has replied. */
function parseOutput(output: string): Refusal[] | undefined {
  const lists = output.split('\n').map(parseList);
  const logs: Refusal[][] = [];
  for (const [index, users] of lists.entries()) {
    const entries = lists[index + 1];
    // The list of users is never empty, because `default` always exists.
    if (typeof users?.[0] !== 'string' || entries === undefined) continue;
    logs.push(entries.filter(isEntry).map((entry) => toRefusal(entry, users)));
  }
  return logs.length > 0 ? logs.flat() : undefined;
}

/** Undefined for an error reply, or a line that was cut off. */
function parseList(line: string): unknown[] | undefined {
  try {
    const value: unknown = JSON.parse(line);
    return Array.isArray(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

const isEntry = (value: unknown): value is Entry =>
  typeof value === 'object' && value !== null && 'client-info' in value;

function toRefusal(entry: Entry, users: readonly unknown[]): Refusal {
  const address = CLIENT_ADDRESS.exec(entry['client-info'])?.[1] ?? '';
  return {
    user: users.includes(entry.username) ? entry.username : undefined,
    reason: entry.reason,
    object: describeObject(entry),
    address: isIP(address) ? address : undefined,
    count: entry.count,
    secondsAgo: Math.round(entry['age-seconds']),
  };
}

function describeObject({ reason, object }: Entry): string | undefined {
  // A server rejects an unknown command before it checks the ACL, so this name is its own.
  if (reason === 'command') return object;
  if (reason !== 'key' && reason !== 'channel') return undefined;
  const prefix = KEY_PREFIX.exec(object)?.[0];
  return prefix && `${prefix}*`;
}

function merge(refusals: readonly Refusal[]): Refusal[] {
  const newestFirst = [...refusals].sort((a, b) => a.secondsAgo - b.secondsAgo);
  const groups = Map.groupBy(newestFirst, ({ user, reason, object, address }) =>
    JSON.stringify([user, reason, object, address]),
  );
  return [...groups].map(([, group]) => ({
    ...group[0],
    count: sumBy(group, ({ count }) => count),
  }));
}
