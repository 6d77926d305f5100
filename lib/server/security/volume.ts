import type { k8s } from '../../core';
import type { SecretReference } from './secret-reference';

/** A user's password, as a Secret key. */
export interface Password {
  readonly user: string;
  readonly secret: SecretReference;
}

/**
 * Builds the `auth` volume: one file per user, named after the user and readable only by the pod's
 * group. Pods wait until these keys exist. `<user>.other` holds the optional second password.
 */
export function passwordVolume(passwords: Password[]): k8s.Volume {
  const secrets = [...new Set(passwords.map(({ secret }) => secret.name))];
  const items = (name: string, keySuffix = '', fileSuffix = '') =>
    passwords
      .filter(({ secret }) => secret.name === name)
      .map(({ secret, user }) => ({ key: secret.key + keySuffix, path: user + fileSuffix }));
  return {
    name: 'auth',
    projected: {
      defaultMode: 0o440,
      sources: [
        ...secrets.map((name) => ({ secret: { name, items: items(name) } })),
        ...secrets.map((name) => ({
          secret: { name, items: items(name, '-other', '.other'), optional: true },
        })),
      ],
    },
  };
}
