import {
  checkArguments,
  checkType,
  type Descriptor,
  type INamedSecret,
  type k8s,
  PASSWORDS_PATH,
  type PodPart,
  refuse,
  secretName,
} from '../../core';
import type { Release } from '../release';
import { type ApplicationUser, resolveApplicationUsers } from './acl';
import type { AclProps, AclUserProps } from './acl-props';
import { DEFAULT_PASSWORD_KEY, INTERNAL_PASSWORD_KEY, userPasswordKey } from './secret-keys';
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

  /**
   * ACL users beside the shared password, which a rolling update can add to a running release.
   * `connect()` gives an application the shared password unless it names one of them.
   *
   * @default - none
   * @constraint unique names
   */
  readonly users?: AclUserProps[];
}

/** Where the password of the `default` user is, and which other users exist. */
interface PasswordSource {
  /** Undefined for the Secret named after the release. */
  readonly secretName?: string;
  readonly key: string;
  /** Whether applications may log in as `default` too. */
  readonly isShared: boolean;
  /** The application users. */
  readonly acl: AclProps;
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
    const key = props.key ?? DEFAULT_PASSWORD_KEY;
    const acl = { users: props.users ?? [] };
    return new Auth({ secretName: name, key, isShared: true, acl }, { secret, ...props });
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
    const key = props.internalKey ?? INTERNAL_PASSWORD_KEY;
    return new Auth({ secretName: name, key, isShared: false, acl: props }, props);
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
    /** Undefined without authentication. */
    private readonly source?: PasswordSource,
    /**
     * The arguments of the static method that created this object. The release checks that any
     * Secret among them is in its own namespace.
     *
     * @internal
     */
    public readonly _given?: object,
  ) {
    // Resolve the users now only to report their errors early. The Secret's name defaults to the
    // release name, which is not known yet, so the empty name stands in for it.
    if (source)
      resolveApplicationUsers(source.acl, { name: source.secretName ?? '', key: source.key });
  }

  /**
   * The passwords and users for a release.
   *
   * @internal
   */
  public _credentials(
    release: Release,
    { internalUser = 'default', components = [] }: InternalUsers = {},
  ): CredentialSettings {
    const { source } = this;
    if (source === undefined) {
      return { mode: 'none', users: [], passwords: [], logins: {}, podPart: {} };
    }
    const secret = { name: source.secretName ?? release.name, key: source.key };
    const users = resolveApplicationUsers(source.acl, secret);
    const build = source.isShared ? sharedCredentials : aclCredentials;
    return build(users, secret, internalUser, components);
  }
}

/** One password for members, components such as the exporter, and applications without a user. */
function sharedCredentials(
  users: ApplicationUser[],
  secret: SecretReference,
  internalUser: string,
  components: string[],
): CredentialSettings {
  const passwords = [...passwordsOfInternalUsers(secret, internalUser), ...users.map(toPassword)];
  const login = { user: internalUser, secret };
  return {
    mode: 'password',
    users,
    secret,
    internalPassword: secret,
    passwords,
    logins: Object.fromEntries(components.map((component) => [component, login])),
    podPart: passwordPodPart(passwords),
  };
}

/** A user and a password for each application and each component. */
function aclCredentials(
  users: ApplicationUser[],
  internalPassword: SecretReference,
  internalUser: string,
  components: string[],
): CredentialSettings {
  const componentLogins = components.map((component) => ({
    user: component,
    secret: { name: internalPassword.name, key: userPasswordKey(component) },
  }));
  const passwords = [
    ...passwordsOfInternalUsers(internalPassword, internalUser),
    ...componentLogins,
    ...users.map(toPassword),
  ];
  return {
    mode: 'users',
    users,
    internalPassword,
    passwords,
    logins: Object.fromEntries(componentLogins.map((login) => [login.user, login])),
    podPart: passwordPodPart(passwords),
  };
}

/** The `default` user and the members' user share one password. They may be the same user. */
function passwordsOfInternalUsers(secret: SecretReference, internalUser: string): Password[] {
  const users = new Set(['default', internalUser]);
  return [...users].map((user) => ({ user, secret }));
}

const toPassword = ({ name, secret }: ApplicationUser): Password => ({ user: name, secret });

function passwordPodPart(passwords: Password[]): PodPart {
  return { volumes: [passwordVolume(passwords)], memberMounts: [PASSWORD_MOUNT] };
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
  /** The application users. */
  readonly users: ApplicationUser[];
  /** The shared client password; undefined with `Auth.none()` or `Auth.acl()`. */
  readonly secret?: SecretReference;
  /** The `default` user's password, which the release itself uses; undefined with `Auth.none()`. */
  readonly internalPassword?: SecretReference;
  /** All passwords; empty with `Auth.none()`. */
  readonly passwords: Password[];
  /** How each component logs in; empty with `Auth.none()`. */
  readonly logins: { readonly [component: string]: Login | undefined };
  /** The password volume and its mount. */
  readonly podPart: PodPart;
}

/**
 * Resolves the `auth` prop.
 *
 * @param exporterKeys the patterns of the Redis keys that the exporter may read
 * @throws if the exporter is limited to some keys but has no user of its own
 */
export function resolveCredentials(
  release: Release,
  auth: Auth = Auth.fromSecret(),
  internalUsers: InternalUsers = {},
  exporterKeys: string[] = [],
): CredentialSettings {
  const credentials = auth._credentials(release, internalUsers);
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
  mountPath: PASSWORDS_PATH,
  readOnly: true,
};
