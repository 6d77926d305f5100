// Checks that no two users share a password. Usernames are not secret, so whoever has a shared
// password can log in as either user. Each key `<key>` also has an optional `<key>-other`, which
// holds the same user's second password during a rotation.

import { indexOfDuplicate, refuse } from '../../core';
import type { SecretReference } from './secret-reference';

/** The key of the release's own password, unless the props name another. */
export const DEFAULT_PASSWORD_KEY = 'redis-password';

/** With ACL users, the key of the password with which the members log in to each other. */
export const INTERNAL_PASSWORD_KEY = 'internal-password';

/** The key of a user's password, unless the props name another. */
export const userPasswordKey = (user: string) => `${user}-password`;

/** The key that holds a second valid password during a rotation. */
export const secondPasswordKey = (key: string) => `${key}-other`;

/** The keys with the passwords of the exporter and the proxy, in the release's Secret. */
const COMPONENT_KEYS = ['exporter', 'proxy'].map(userPasswordKey);

const SEPARATE_KEY_FIX = "give the user its own key, like '<name>-password', or its own Secret";

/**
 * Checks the Secret keys that hold the passwords.
 *
 * @param internalKey the key with the release's own password
 * @param userKeys the key of each application user
 * @throws if one key would hold a password of two users
 */
export function checkSecretKeys(internalKey: SecretReference, userKeys: SecretReference[]): void {
  checkNotComponentKey('auth.internalKey', internalKey, internalKey.name);
  for (const [index, userKey] of userKeys.entries()) {
    checkNotComponentKey(`auth.users[${index}].passwordKey`, userKey, internalKey.name);
  }
  checkNotInternalKey(internalKey, userKeys);
  checkKeysUnique(userKeys);
  checkNotSecondKey(userKeys);
}

function checkNotComponentKey(prop: string, given: SecretReference, releaseSecret: string): void {
  const componentKeys = COMPONENT_KEYS.map((key) => ({ name: releaseSecret, key }));
  if (!componentKeys.some((componentKey) => sharePassword(given, componentKey))) return;
  const keyNames = COMPONENT_KEYS.join(', ');
  refuse({
    prop,
    reason: "this is the exporter's or the proxy's password, so it would get these permissions too",
    got: given.key,
    allowed: `in the same Secret, any key except ${keyNames} and their -other keys`,
    fix: 'choose another key',
  });
}

function checkNotInternalKey(internalKey: SecretReference, userKeys: SecretReference[]): void {
  const index = userKeys.findIndex((userKey) => sharePassword(userKey, internalKey));
  if (index < 0) return;
  refuse({
    prop: `auth.users[${index}].passwordKey`,
    reason: "this is the release's own password, so the application could run any command",
    got: userKeys[index].key,
    allowed:
      `in the same Secret, any key except ${internalKey.key}, ` +
      `${secondPasswordKey(internalKey.key)}, and a key with ${internalKey.key} as its -other key`,
    fix: SEPARATE_KEY_FIX,
  });
}

function checkKeysUnique(userKeys: SecretReference[]): void {
  const index = indexOfDuplicate(userKeys.map(keyPath));
  if (index < 0) return;
  refuse({
    prop: `auth.users[${index}].passwordKey`,
    reason: "this key holds another user's password, so each could log in as the other",
    got: userKeys[index].key,
    allowed: 'a different key or Secret for each user',
    fix: SEPARATE_KEY_FIX,
  });
}

function checkNotSecondKey(userKeys: SecretReference[]): void {
  const secondKeys = new Set(userKeys.map(secondKey).map(keyPath));
  const index = userKeys.findIndex((userKey) => secondKeys.has(keyPath(userKey)));
  if (index < 0) return;
  refuse({
    prop: `auth.users[${index}].passwordKey`,
    reason:
      "this key holds another user's second password, so one password would be valid for both " +
      'users',
    got: userKeys[index].key,
    allowed: "in the same Secret, any key except another user's -other key",
    fix: SEPARATE_KEY_FIX,
  });
}

/**
 * Whether the users of two keys would have a first or a second password in common. In one Secret,
 * that is so for `shop` and `shop`, and for `shop` and `shop-other`.
 */
function sharePassword(a: SecretReference, b: SecretReference): boolean {
  return isSameKey(a, b) || isSameKey(a, secondKey(b)) || isSameKey(secondKey(a), b);
}

function keyPath({ name, key }: SecretReference): string {
  return `${name}/${key}`;
}

function isSameKey(a: SecretReference, b: SecretReference): boolean {
  return a.name === b.name && a.key === b.key;
}

function secondKey({ name, key }: SecretReference): SecretReference {
  return { name, key: secondPasswordKey(key) };
}
