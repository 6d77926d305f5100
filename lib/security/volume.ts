import type { k8s } from '../kubernetes';
import type { SecretReference } from './secret-reference';

/** The password of a user, in a Secret. */
export interface Password {
  readonly user: string;
  readonly secret: SecretReference;
}

/**
 * The volume `auth`: the password of each user as a file with the user's name, readable only by the
 * group of the pod. Pods wait until these keys exist. A file `<user>.other` has the second
 * password, whose key is optional.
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
