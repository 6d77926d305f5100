import {
  checkType,
  type INamedSecret,
  type k8s,
  type PodPart,
  refuse,
  secretKey,
  secretName,
} from '../../core';
import type { Release } from '../release';
import { type ApplicationUser, applicationUsers, warnOfIdleUsers } from './acl';
import type { AclProps } from './acl-props';
import { type OtherUsers, userRules } from './rules';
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
   */
  readonly key?: string;

  /**
   * Whether clients may discover the master through Sentinel without a password. Use this mode for
   * clients that cannot authenticate to Sentinel. They can only look up addresses and subscribe to
   * events, and Redis still requires the password. In this mode, Sentinel rejects clients that send
   * a password.
   *
   * @default false
   */
  readonly passwordlessDiscovery?: boolean;
}

/**
 * Authentication for Redis and Sentinel: a single password, ACL users, or none. Passwords are read
 * from Secrets.
 */
export class Auth {
  /**
   * A single password for Redis and Sentinel, from a Secret in the release's namespace. The
   * password grants access to all commands.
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
    if (secret !== undefined) checkType('Secret', 'auth.secret', secret);
    checkType('AuthProps', 'auth', props);
    const name = secret === undefined ? undefined : secretName('auth.secret', secret);
    const key = secretKey('auth.key', props.key ?? 'redis-password');
    return new Auth(name, key, undefined, props.passwordlessDiscovery, { secret });
  }

  /**
   * A least-privilege ACL user for each application. Applications authenticate to Redis and
   * Sentinel with a username and password. The `default` user is reserved for the release and has a
   * separate, internal password.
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
    const name = props.secret === undefined ? undefined : secretName('auth.secret', props.secret);
    const key = secretKey('auth.internalKey', props.internalKey ?? 'internal-password');
    // The empty name stands in for the release name, which is not known yet.
    applicationUsers(props, { name: name ?? '', key });
    return new Auth(name, key, props, props.passwordlessDiscovery, props);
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
    private readonly discovery?: boolean,
    /** @internal */
    public readonly _given?: object,
  ) {}

  /**
   * The passwords and users for a release.
   *
   * @param others the other components that log in
   * @internal
   */
  public _credentials(release: Release, others: OtherUsers = {}): CredentialSettings {
    const discovery = this.discovery ?? false;
    const rules = { ...others, discovery };
    if (this.key === undefined)
      return {
        users: [],
        discovery: false,
        passwords: [],
        usersFile: userRules(release, { ...rules, passwords: false }),
        part: {},
      };
    const secret = { name: this.name ?? release.name, key: this.key };
    const applications = this.acl && applicationUsers(this.acl, secret);
    const login = (user: string): Login =>
      applications
        ? { user, secret: { name: secret.name, key: `${user}-password` } }
        : { user: discovery ? 'members' : 'default', secret };
    const exporter = others.exporterKeys && login('exporter');
    const proxy = others.proxy ? login('proxy') : undefined;
    const passwords = [
      { user: 'default', secret },
      ...(discovery ? [{ user: 'members', secret }] : []),
      ...[exporter, proxy].filter((each) => each !== undefined && applications !== undefined),
      ...(applications ?? []).map(({ name, secret }) => ({ user: name, secret })),
    ] as Password[];
    return {
      users: applications ?? [],
      discovery,
      secret: applications ? undefined : secret,
      internal: secret,
      passwords,
      exporter,
      proxy,
      usersFile: userRules(release, { ...rules, passwords: true, applications }),
      part: { volumes: [passwordVolume(passwords)], memberMounts: [PASSWORD_MOUNT] },
    };
  }
}

/** The credentials of one of the release's components. */
export type Login = Password;

/** The resolved `auth` prop. */
export interface CredentialSettings {
  /** The application users; empty without `Auth.acl()`. */
  readonly users: ApplicationUser[];
  /** Whether clients may query Sentinel without a password. */
  readonly discovery: boolean;
  /** The shared client password; undefined with `Auth.none()` or `Auth.acl()`. */
  readonly secret?: SecretReference;
  /** The `default` user's password, which the release itself uses; undefined with `Auth.none()`. */
  readonly internal?: SecretReference;
  /** All passwords; empty with `Auth.none()`. */
  readonly passwords: Password[];
  /** How the exporter logs in; undefined without an exporter or without passwords. */
  readonly exporter?: Login;
  /** How the proxy logs in; undefined without a proxy or without passwords. */
  readonly proxy?: Login;
  /** The file `users.acl`. */
  readonly usersFile: string;
  /** The password volume, and its mount in both containers. */
  readonly part: PodPart;
}

/**
 * Resolves the `auth` prop.
 *
 * @param others the other components that log in
 */
export function resolveCredentials(
  release: Release,
  auth: Auth = Auth.fromSecret(),
  others: OtherUsers = {},
): CredentialSettings {
  const credentials = auth._credentials(release, others);
  if (others.exporterKeys?.length && credentials.exporter?.user !== 'exporter') {
    refuse({
      prop: 'metrics.readableKeys',
      reason: 'without ACL users the exporter can read all keys, so this would limit nothing',
      got: others.exporterKeys,
      allowed: 'readableKeys with Auth.acl()',
      fix: 'leave it out, or use auth: Auth.acl()',
    });
  }
  warnOfIdleUsers(release.name, credentials.users);
  return credentials;
}

// Mount passwords as files, because environment variables leak through /proc and crash reports.
export const PASSWORD_MOUNT: k8s.VolumeMount = {
  name: 'auth',
  mountPath: '/run/secrets/redis',
  readOnly: true,
};
