// Checks that no two users share a password. Usernames are not secret, so whoever has a shared
// password can log in as either user. Each key `<key>` also has an optional `<key>-other`, which
// holds the same user's second password during a rotation.

import { indexOfDuplicate, refuse } from '../../core';
import type { SecretReference } from './secret-reference';

/** The keys with the passwords of the exporter and the proxy, in the release's Secret. */
const HELPER_KEYS = ['exporter-password', 'proxy-password'];

const USE_OWN_KEY = "give the user its own key, like '<name>-password', or its own Secret";

/**
 * Checks the Secret keys that hold the passwords.
 *
 * @param internal the key with the release's own password
 * @param users the key of each application user
 * @throws if one key would hold a password of two users
 */
export function checkSecretKeys(internal: SecretReference, users: SecretReference[]): void {
  checkNotHelperKey('auth.internalKey', internal, internal.name);
  for (const [index, user] of users.entries()) {
    checkNotHelperKey(`auth.users[${index}].key`, user, internal.name);
  }
  checkNotInternalKey(internal, users);
  checkKeysUnique(users);
  checkNotSecondKey(users);
}

function checkNotHelperKey(prop: string, given: SecretReference, releaseSecret: string): void {
  const helpers = HELPER_KEYS.map((key) => ({ name: releaseSecret, key }));
  if (!helpers.some((helper) => sharePassword(given, helper))) return;
  refuse({
    prop,
    reason: "this is the exporter's or the proxy's password, so it would get these permissions too",
    got: given.key,
    allowed: `in the same Secret, any key except ${HELPER_KEYS.join(', ')} and their -other keys`,
    fix: 'choose another key',
  });
}

function checkNotInternalKey(internal: SecretReference, users: SecretReference[]): void {
  const index = users.findIndex((user) => sharePassword(user, internal));
  if (index < 0) return;
  refuse({
    prop: `auth.users[${index}].key`,
    reason: "this is the release's own password, so the application could run any command",
    got: users[index].key,
    allowed:
      `in the same Secret, any key except ${internal.key}, ${internal.key}-other, and a key with ` +
      `${internal.key} as its -other key`,
    fix: USE_OWN_KEY,
  });
}

function checkKeysUnique(users: SecretReference[]): void {
  const index = indexOfDuplicate(users.map(({ name, key }) => `${name}/${key}`));
  if (index < 0) return;
  refuse({
    prop: `auth.users[${index}].key`,
    reason: "this key holds another user's password, so each could log in as the other",
    got: users[index].key,
    allowed: 'a different key or Secret for each user',
    fix: USE_OWN_KEY,
  });
}

function checkNotSecondKey(users: SecretReference[]): void {
  const secondKeys = users.map(secondKey);
  const index = users.findIndex((user) => secondKeys.some((key) => isSameKey(key, user)));
  if (index < 0) return;
  refuse({
    prop: `auth.users[${index}].key`,
    reason:
      "this key holds another user's second password, so one password would be valid for both " +
      'users',
    got: users[index].key,
    allowed: "in the same Secret, any key except another user's -other key",
    fix: USE_OWN_KEY,
  });
}

/** Whether the users of two keys would have a first or a second password in common. */
function sharePassword(a: SecretReference, b: SecretReference): boolean {
  return isSameKey(a, b) || isSameKey(a, secondKey(b)) || isSameKey(secondKey(a), b);
}

function isSameKey(a: SecretReference, b: SecretReference): boolean {
  return a.name === b.name && a.key === b.key;
}

function secondKey({ name, key }: SecretReference): SecretReference {
  return { name, key: `${key}-other` };
}
