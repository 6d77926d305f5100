import type { k8s } from '../../core';
import { secondPasswordKey } from './secret-keys';
import type { SecretReference } from './secret-reference';

/** A user's password, as a Secret key. */
export interface Password {
  readonly user: string;
  readonly secret: SecretReference;
}

/**
 * Builds the `auth` volume: one file per user, named after the user and readable only by the pod's
 * group. Pods wait until these keys exist.
 *
 * For example, the key `shop-password` becomes the file `shop`. The optional key
 * `shop-password-other` becomes `shop.other`: a second password, which is valid alongside the first
 * during a rotation.
 */
export function passwordVolume(passwords: Password[]): k8s.Volume {
  const secretNames = [...new Set(passwords.map(({ secret }) => secret.name))];
  const firstPasswords = secretNames.map((name) => ({
    secret: { name, items: passwordFiles(passwords, name) },
  }));
  const secondPasswords = secretNames.map((name) => ({
    secret: { name, items: passwordFiles(passwords, name).map(secondPasswordFile), optional: true },
  }));
  const sources = [...firstPasswords, ...secondPasswords];
  return { name: 'auth', projected: { defaultMode: 0o440, sources } };
}

/** The files for the passwords in one Secret. */
function passwordFiles(passwords: Password[], secretName: string): k8s.KeyToPath[] {
  return passwords
    .filter(({ secret }) => secret.name === secretName)
    .map(({ secret, user }) => ({ key: secret.key, path: user }));
}

function secondPasswordFile({ key, path }: k8s.KeyToPath): k8s.KeyToPath {
  return { key: secondPasswordKey(key), path: `${path}.other` };
}
