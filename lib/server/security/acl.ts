import { firstRepeated, refuse, secretName } from '../../core';
import { AclAccess, type AclRights } from './access';
import type { AclProps, AclUserProps } from './acl-props';
import { globCovers } from './glob';
import type { SecretReference } from './secret-reference';

/** A validated application user. */
export interface ApplicationUser {
  readonly name: string;
  readonly secret: SecretReference;
  /** Whether the user may log in to Redis, rather than only look up the master. */
  readonly onRedis: boolean;
  /** Whether the user may use all keys and channels, including the release's own. */
  readonly unlimited: boolean;
  /** The key rules, in ACL syntax. */
  readonly keyRules: string[];
  /** The channel patterns as the user listed them. */
  readonly channels: string[];
  /** The rules for commands. */
  readonly commands: string[];
  /** The rules as the user listed them, with `AclAccess.commands()`. */
  readonly listed: string[];
}

const HELPER_KEYS = ['exporter-password', 'proxy-password'];

/**
 * Resolves the application users.
 *
 * @param own the key from which the passwords of the release's own users are derived
 * @throws if a name is repeated, or a key or a pattern is unsafe
 */
export function applicationUsers(props: AclProps, own: SecretReference): ApplicationUser[] {
  const users = props.users ?? [
    { name: 'app', key: 'redis-password', keys: ['*'], channels: ['*'] },
  ];
  checkRepeated(users.map(({ name }) => name));
  const resolved = users.map((user, index) => {
    const path = `auth.users[${index}]`;
    const rights = (user.access ?? AclAccess.readWrite())._rights();
    return {
      name: user.name,
      secret: {
        name: user.secret === undefined ? own.name : secretName(user.secret),
        key: user.key ?? `${user.name}-password`,
      },
      onRedis: rights.onRedis,
      listed: rights.listed,
      unlimited: rights.unlimited,
      keyRules: resolveKeyRules(path, user, rights),
      channels: user.channels ?? [],
      commands: [
        ...rights.rules,
        ...(writesAllKeys(user) ? rights.rulesForAllKeys : rights.rulesForSomeKeys),
      ],
    };
  });
  checkKeys(
    own,
    resolved.map(({ secret }) => secret),
  );
  return resolved;
}

/**
 * Finds a user by name, by default the first. Returns undefined without ACL users.
 *
 * @param prop the prop that names the user
 * @throws if there is no user of that name
 */
export function userNamed(
  prop: string,
  users: ApplicationUser[],
  wanted: string | undefined,
): ApplicationUser | undefined {
  const user = wanted === undefined ? users[0] : users.find(({ name }) => name === wanted);
  if (user !== undefined || wanted === undefined) return user;
  return refuse({
    prop,
    reason: 'the release has no such user',
    got: wanted,
    allowed:
      users.map(({ name }) => name).join(', ') || 'none: without Auth.acl() there are no users',
    fix: 'name a user defined in auth, or leave it out',
  });
}

// An application that knows the internal password has full access. `<key>-other` is a second
// password for the user of `<key>`, so it must not be another user's password. Usernames are no
// secret, so whoever has a shared password can log in as either user.
function checkKeys(own: SecretReference, users: SecretReference[]): void {
  const isIn = (taken: SecretReference, { name, key }: SecretReference) =>
    name === taken.name && key === taken.key;
  const other = ({ name, key }: SecretReference) => ({ name, key: `${key}-other` });
  const helpers = HELPER_KEYS.map((key) => ({ ...own, key }));
  const shared = [own, ...users].findIndex((user) =>
    helpers.some((taken) => isIn(taken, user) || isIn(other(taken), user)),
  );
  if (shared >= 0) {
    refuse({
      prop: shared === 0 ? 'auth.internalKey' : `auth.users[${shared - 1}].key`,
      reason:
        "this is the exporter's or the proxy's password, so it would get these permissions too",
      got: [own, ...users][shared].key,
      allowed: `in the same Secret, any key except ${HELPER_KEYS.join(', ')} and their -other keys`,
      fix: 'choose another key',
    });
  }
  const internal = users.findIndex(
    (user) => [own, other(own)].some((taken) => isIn(taken, user)) || isIn(other(user), own),
  );
  if (internal >= 0) {
    refuse({
      prop: `auth.users[${internal}].key`,
      reason: "this is the release's own password, so the application could run any command",
      got: users[internal].key,
      allowed:
        `in the same Secret, any key except ${own.key}, ${own.key}-other, and a key with ` +
        `${own.key} as its -other key`,
      fix: "give the user its own key, like '<name>-password', or its own Secret",
    });
  }
  const repeated = firstRepeated(users.map(({ name, key }) => `${name}/${key}`));
  if (repeated >= 0) {
    refuse({
      prop: `auth.users[${repeated}].key`,
      reason: "this key holds another user's password, so each could log in as the other",
      got: users[repeated].key,
      allowed: 'a different key or Secret for each user',
      fix: "give the user its own key, like '<name>-password', or its own Secret",
    });
  }
  const second = users.findIndex((user) => users.some((each) => isIn(other(each), user)));
  if (second < 0) return;
  refuse({
    prop: `auth.users[${second}].key`,
    reason:
      "this key holds another user's second password, so one password would be valid for both " +
      'users',
    got: users[second].key,
    allowed: "in the same Secret, any key except another user's -other key",
    fix: "give the user its own key, like '<name>-password', or its own Secret",
  });
}

function checkRepeated(names: string[]): void {
  const repeated = firstRepeated(names);
  if (repeated < 0) return;
  refuse({
    prop: `auth.users[${repeated}].name`,
    reason: 'another user in the list has this name',
    got: names[repeated],
    allowed: 'unique names',
    fix: 'rename or remove one of them',
  });
}

function writesAllKeys({ keys = [] }: AclUserProps): boolean {
  return keys.some((pattern) => /^\*+$/.test(pattern));
}

function resolveKeyRules(path: string, user: AclUserProps, rights: AclRights): string[] {
  if (rights.unlimited || !rights.onRedis) {
    refusePatterns(path, user, rights);
    return rights.unlimited ? ['~*'] : [];
  }
  const keys = user.keys ?? [];
  const readable = user.readableKeys ?? [];
  if (!rights.readsOnly) checkNotWritable(`${path}.readableKeys`, readable, keys);
  const rules = [
    ...keys.map((pattern) => (rights.readsOnly ? `%R~${pattern}` : `~${pattern}`)),
    ...readable.map((pattern) => `%R~${pattern}`),
  ];
  // `~*` covers every pattern, and the server fails to start if another follows it.
  return rules.includes('~*') ? ['~*'] : rules;
}

/** ACL patterns only add permissions, so a read-only pattern is no exception to a writable one. */
function checkNotWritable(prop: string, readable: string[], keys: string[]): void {
  readable.forEach((pattern, index) => {
    const writable = keys.find((each) => globCovers(each, pattern));
    if (writable === undefined) return;
    refuse({
      prop: `${prop}[${index}]`,
      reason: `keys includes ${writable}, so the user could still change and delete these keys`,
      got: pattern,
      allowed: 'patterns that keys does not cover',
      fix: 'list in keys only what the user may write, or remove this pattern',
    });
  });
}

/**
 * Warns about users that can log in but access nothing, which is rarely intended. In Python, a dict
 * with the wrong keys produces such a user.
 */
export function warnOfIdleUsers(users: readonly ApplicationUser[]): string[] {
  return users.flatMap(({ name, onRedis, keyRules, channels }) => {
    // Channels alone are enough for pub/sub.
    if (!onRedis || keyRules.length + channels.length > 0) return [];
    return [
      `the user ${name} has no keys, so it cannot read or write anything; list them, or write ` +
        "keys: ['*']",
    ];
  });
}

/**
 * Rejects key and channel props that would have no effect, because the user has full or no access.
 */
function refusePatterns(path: string, user: AclUserProps, { unlimited }: AclRights): void {
  const given = (['keys', 'readableKeys', 'channels'] as const).find(
    (name) => user[name] !== undefined,
  );
  if (given === undefined) return;
  refuse({
    prop: `${path}.${given}`,
    reason: unlimited
      ? 'the user has AclAccess.unrestricted(): all keys and channels'
      : 'the user has AclAccess.discoveryOnly(): no access to Redis',
    got: user[given],
    allowed: `${given} with AclAccess.readWrite(), AclAccess.readOnly() or AclAccess.commands()`,
    fix: `leave ${given} out, or change the user's access`,
  });
}
