import {
  checkArguments,
  checkType,
  type Descriptor,
  type INamedSecret,
  type k8s,
  type PodPart,
  refuse,
  secretName,
} from '../../core';
import type { Release } from '../release';
import { type ApplicationUser, applicationUsers } from './acl';
import type { AclProps } from './acl-props';
import type { SecretReference } from './secret-reference';
import type { EncryptionSettings } from './tls';
import { type Password, passwordVolume } from './volume';

/** The resolved `auth` and `tls` props. */
export interface SecuritySettings {
  readonly credentials: CredentialSettings;
  readonly encryption: EncryptionSettings;
}

/** Options for single-password authentication. */
export interface AuthProps {
  /**
   * The Secret key that holds the password.
   *
   * @default 'redis-password'
   * @limit secretKey
   */
  readonly key?: string;
}

/** Authentication: a single password, ACL users, or none. Passwords are read from Secrets. */
export class Auth {
  /**
   * A single password, from a Secret in the release's namespace. The password grants access to all
   * commands.
   *
   * The manifests do not include the Secret, and pods wait until it exists. The CLI's `apply`
   * command creates the Secret. With kubectl or GitOps, create the Secret yourself. An optional
   * `<key>-other` key holds a second valid password, for rotation.
   *
   * @param secret the Secret or its name; defaults to the release name
   * @throws if the name or the key is invalid
   * @see https://kubernetes.io/docs/concepts/configuration/secret/
   * @example
   * new Redis(chart, 'redis', { auth: Auth.fromSecret('redis') });
   */
  public static fromSecret(secret?: INamedSecret | string, props: AuthProps = {}): Auth {
    checkArguments('Auth.fromSecret', 'auth', { secret });
    checkType('AuthProps', 'auth', props);
    const name = secret === undefined ? undefined : secretName(secret);
    const key = props.key ?? 'redis-password';
    return new Auth(name, key, undefined, { secret });
  }

  /**
   * A least-privilege ACL user for each application. Applications authenticate with a username
   * and password. The `default` user is reserved for the release and has a separate, internal
   * password.
   *
   * @throws if a Secret name, key, username or pattern is invalid, or two users conflict
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/
   * @example
   * new Redis(chart, 'redis', {
   *   auth: Auth.acl({
   *     users: [
   *       { name: 'shop', keys: ['order:*'] },
   *       { name: 'reports', access: AclAccess.readOnly(), keys: ['*'] },
   *     ],
   *   }),
   * });
   */
  public static acl(props: AclProps = {}): Auth {
    checkType('AclProps', 'auth', props);
    const name = props.secret === undefined ? undefined : secretName(props.secret);
    const key = props.internalKey ?? 'internal-password';
    // The empty name stands in for the release name, which is not known yet.
    applicationUsers(props, { name: name ?? '', key });
    return new Auth(name, key, props, props);
  }

  /**
   * No authentication. Any client that can reach the ports can run all commands.
   *
   * @example
   * new Redis(chart, 'redis', { auth: Auth.none() });
   */
  public static none(): Auth {
    return new Auth();
  }

  private constructor(
    private readonly name?: string,
    private readonly key?: string,
    private readonly acl?: AclProps,
    /** @internal */
    public readonly _given?: object,
  ) {}

  /**
   * The passwords and users for a release.
   *
   * @internal
   */
  public _credentials(
    release: Release,
    { internalUser = 'default', components = [] }: InternalUsers = {},
  ): CredentialSettings {
    if (this.key === undefined)
      return { mode: 'none', users: [], passwords: [], logins: {}, part: {} };
    const secret = { name: this.name ?? release.name, key: this.key };
    const users = this.acl && applicationUsers(this.acl, secret);
    const ownLogin = (user: string): Login => ({
      user,
      secret: { name: secret.name, key: `${user}-password` },
    });
    const passwords = [
      ...[...new Set(['default', internalUser])].map((user) => ({ user, secret })),
      ...(users ? components.map(ownLogin) : []),
      ...(users ?? []).map(({ name, secret }) => ({ user: name, secret })),
    ];
    return {
      mode: users ? 'users' : 'password',
      users: users ?? [],
      secret: users ? undefined : secret,
      internal: secret,
      passwords,
      logins: Object.fromEntries(
        components.map((name) => [name, users ? ownLogin(name) : { user: internalUser, secret }]),
      ),
      part: { volumes: [passwordVolume(passwords)], memberMounts: [PASSWORD_MOUNT] },
    };
  }
}

/** The credentials of one of the release's components. */
export type Login = Password;

/** Who logs in to a release, besides applications. */
export interface InternalUsers {
  /**
   * The user that the members log in as. It has the password of the `default` user.
   *
   * @default 'default'
   */
  readonly internalUser?: string;
  /** Components such as `exporter`. With ACL users, each has a user and a password of its own. */
  readonly components?: string[];
}

/** The resolved `auth` prop. */
export interface CredentialSettings {
  readonly mode: Descriptor['auth'];
  /** The application users; empty without `Auth.acl()`. */
  readonly users: ApplicationUser[];
  /** The shared client password; undefined with `Auth.none()` or `Auth.acl()`. */
  readonly secret?: SecretReference;
  /** The `default` user's password, which the release itself uses; undefined with `Auth.none()`. */
  readonly internal?: SecretReference;
  /** All passwords; empty with `Auth.none()`. */
  readonly passwords: Password[];
  /** How each component logs in; empty with `Auth.none()`. */
  readonly logins: { readonly [component: string]: Login | undefined };
  /** The password volume and its mount. */
  readonly part: PodPart;
}

/**
 * Resolves the `auth` prop.
 *
 * @param exporterKeys the keys that the exporter may read
 * @throws if the exporter is limited to some keys but has no user of its own
 */
export function resolveCredentials(
  release: Release,
  auth: Auth = Auth.fromSecret(),
  internal: InternalUsers = {},
  exporterKeys: string[] = [],
): CredentialSettings {
  const credentials = auth._credentials(release, internal);
  if (exporterKeys.length > 0 && credentials.mode !== 'users') {
    refuse({
      prop: 'metrics.readableKeys',
      reason: 'without ACL users the exporter can read all keys, so this would limit nothing',
      got: exporterKeys,
      allowed: 'readableKeys with Auth.acl()',
      fix: 'leave it out, or use auth: Auth.acl()',
    });
  }
  return credentials;
}

// Mount passwords as files, because environment variables leak through /proc and crash reports.
export const PASSWORD_MOUNT: k8s.VolumeMount = {
  name: 'auth',
  mountPath: '/run/secrets/redis',
  readOnly: true,
};
