// Resolves and checks the application users in `auth`.

import { indexOfDuplicate, refuse, secretName } from '../../core';
import { AclAccess, type AclRights } from './access';
import type { AclProps, AclUserProps } from './acl-props';
import { readOnlyRule, readWriteRule } from './acl-syntax';
import { globCovers, matchesEverything } from './glob';
import { checkSecretKeys, DEFAULT_PASSWORD_KEY, userPasswordKey } from './secret-keys';
import type { SecretReference } from './secret-reference';

/** A validated application user. */
export interface ApplicationUser {
  readonly name: string;
  readonly secret: SecretReference;
  /** Whether the user may log in to Redis, rather than only look up the master. */
  readonly mayLogInToRedis: boolean;
  /** Whether the user may use all keys and channels, including the release's own. */
  readonly isUnrestricted: boolean;
  /** The key rules in ACL syntax: `~order:*` to read and write, `%R~stock:*` to read only. */
  readonly keyRules: string[];
  /** The channel patterns, as written in the `channels` prop. */
  readonly channels: string[];
  /**
   * All command rules in ACL syntax, including those that the library adds. For
   * `AclAccess.commands(['+get'])`, these are `-@all` and `+get`.
   */
  readonly commandRules: string[];
  /**
   * Only the rules that were written in `AclAccess.commands()`: `+get` in the example above. Empty
   * for any other access.
   */
  readonly listedRules: string[];
}

const DEFAULT_APPLICATION_USER: AclUserProps = {
  name: 'app',
  passwordKey: DEFAULT_PASSWORD_KEY,
  keys: ['*'],
  channels: ['*'],
};

/**
 * Resolves the application users.
 *
 * @param internalPassword the Secret key with the release's own password. By default, the users'
 * passwords are in the same Secret.
 * @throws if a name is repeated, or a key or a pattern is unsafe
 */
export function resolveApplicationUsers(
  props: AclProps,
  internalPassword: SecretReference,
): ApplicationUser[] {
  const userProps = props.users ?? [DEFAULT_APPLICATION_USER];
  checkNamesUnique(userProps.map(({ name }) => name));
  const users = userProps.map((user, index) =>
    resolveUser(`auth.users[${index}]`, user, internalPassword.name),
  );
  const secretKeys = users.map(({ secret }) => secret);
  checkSecretKeys(internalPassword, secretKeys);
  return users;
}

function resolveUser(path: string, user: AclUserProps, defaultSecret: string): ApplicationUser {
  const rights = (user.access ?? AclAccess.readWrite())._rights();
  const writesAllKeys = (user.keys ?? []).some(matchesEverything);
  const extraRules = writesAllKeys ? rights.rulesForAllKeys : rights.rulesForSomeKeys;
  return {
    name: user.name,
    secret: {
      name: secretName(user.secret ?? defaultSecret),
      key: user.passwordKey ?? userPasswordKey(user.name),
    },
    mayLogInToRedis: rights.onRedis,
    listedRules: rights.listed,
    isUnrestricted: rights.unlimited,
    keyRules: resolveKeyRules(path, user, rights),
    channels: user.channels ?? [],
    commandRules: [...rights.rules, ...extraRules],
  };
}

/**
 * Returns the user that an application logs in as. Without a name, returns the only user, or
 * undefined if the release has no ACL users.
 *
 * @throws if there is no user of that name, or there are several users and no name
 */
export function selectUser(
  users: ApplicationUser[],
  userName: string | undefined,
): ApplicationUser | undefined {
  const names = users.map(({ name }) => name);
  if (userName === undefined && users.length > 1) {
    refuse({
      prop: 'user',
      reason: 'the release has several users, so the application must name its own',
      allowed: names.join(', '),
      fix: "pass it to connect() or connection.env(): { user: 'NAME' }",
    });
  }
  if (userName === undefined) return users[0];
  const user = users.find(({ name }) => name === userName);
  if (user !== undefined) return user;
  return refuse({
    prop: 'user',
    reason: 'the release has no such user',
    got: userName,
    allowed: names.length > 0 ? names.join(', ') : 'none, because auth has no users',
    fix: 'name a user defined in auth',
  });
}

function checkNamesUnique(names: string[]): void {
  const index = indexOfDuplicate(names);
  if (index < 0) return;
  refuse({
    prop: `auth.users[${index}].name`,
    reason: 'another user in the list has this name',
    got: names[index],
    allowed: 'unique names',
    fix: 'rename or remove one of them',
  });
}

function resolveKeyRules(path: string, user: AclUserProps, rights: AclRights): string[] {
  if (rights.unlimited) {
    checkNoPatterns(path, user, 'the user has AclAccess.unrestricted(): all keys and channels');
    return ['~*'];
  }
  if (!rights.onRedis) {
    checkNoPatterns(path, user, 'the user has AclAccess.discoveryOnly(): no access to Redis');
    return [];
  }
  const keys = user.keys ?? [];
  const readableKeys = user.readableKeys ?? [];
  if (rights.readsOnly) return [...keys, ...readableKeys].map(readOnlyRule);

  checkNotWritable(`${path}.readableKeys`, readableKeys, keys);
  // `~*` covers every pattern, and the server fails to start if another follows it.
  if (keys.includes('*')) return ['~*'];
  return [...keys.map(readWriteRule), ...readableKeys.map(readOnlyRule)];
}

/** Rejects patterns that would have no effect, because the user has full access or none. */
function checkNoPatterns(path: string, user: AclUserProps, reason: string): void {
  for (const field of ['keys', 'readableKeys', 'channels'] as const) {
    if (user[field] === undefined) continue;
    refuse({
      prop: `${path}.${field}`,
      reason,
      got: user[field],
      allowed: `${field} with AclAccess.readWrite(), AclAccess.readOnly() or AclAccess.commands()`,
      fix: `leave ${field} out, or change the user's access`,
    });
  }
}

/**
 * Rejects a read-only pattern that a writable pattern covers. ACL patterns only add permissions, so
 * those keys would still be writable. For example, `readableKeys: ['order:old:*']` protects nothing
 * next to `keys: ['order:*']`.
 */
function checkNotWritable(prop: string, readableKeys: string[], writableKeys: string[]): void {
  for (const [index, readable] of readableKeys.entries()) {
    const writable = writableKeys.find((pattern) => globCovers(pattern, readable));
    if (writable === undefined) continue;
    refuse({
      prop: `${prop}[${index}]`,
      reason: `keys includes ${writable}, so the user could still change and delete these keys`,
      got: readable,
      allowed: 'patterns that keys does not cover',
      fix: 'list in keys only what the user may write, or remove this pattern',
    });
  }
}

/**
 * A warning for each user that can log in but access nothing, which is rarely intended. In Python,
 * a dict with misspelled fields produces such a user.
 */
export function noAccessWarnings(users: readonly ApplicationUser[]): string[] {
  return users
    .filter(hasNothingToAccess)
    .map(
      ({ name }) =>
        `the user ${name} has no keys, so it cannot read or write anything; list them, or write ` +
        "keys: ['*']",
    );
}

/** A user with only channels is fine: that is enough for pub/sub. */
function hasNothingToAccess({ mayLogInToRedis, keyRules, channels }: ApplicationUser): boolean {
  return mayLogInToRedis && keyRules.length === 0 && channels.length === 0;
}
