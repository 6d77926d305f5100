import type { INamedSecret } from '../../core';
import type { AclAccess } from './access';

/** The applications' ACL users, and the release's internal password. */
export interface AclProps {
  /**
   * The Secret that holds the passwords.
   *
   * @default - the Secret named after the release
   */
  readonly secret?: INamedSecret | string;

  /**
   * The Secret key that holds the internal password. Members use it to authenticate to each other
   * as the `default` user; applications do not need it. The Secret also needs an
   * `exporter-password` key for metrics, and a `proxy-password` key for a proxy or with `members: 1`.
   *
   * @default 'internal-password'
   * @limit secretKey
   */
  readonly internalKey?: string;

  /**
   * The application users. With several, `connect()` needs the name of one. In Python, pass
   * `AclUserProps(...)`. In a plain dict, fields such as `readable_keys` are ignored.
   *
   * @default - one user, `app`, with access to all keys and channels and its password in the
   * `redis-password` key
   * @constraint unique names
   */
  readonly users?: AclUserProps[];
}

/** An application's ACL user. Whatever its permissions, it may look up the master. */
export interface AclUserProps {
  /**
   * The username.
   *
   * @limit { pattern: '^[a-z0-9]([-_a-z0-9]{0,61}[a-z0-9])?$', literal: true,
   *   reason: 'not a valid user name: it is written unquoted into ACL files and scripts',
   *   allowed: '1 to 63 lowercase letters, digits, dashes and underscores, beginning and ending
   *     with a letter or digit', fix: "use the name of the application, like 'shop'" },
   * { noneOf: [default, members, exporter, proxy],
   *   reason: the release already has a user with this name,
   *   allowed: 'any name except default, members, exporter, proxy' }
   * @example 'shop'
   */
  readonly name: string;

  /**
   * The Secret that holds the user's password.
   *
   * @default - the Secret that holds the internal password
   */
  readonly secret?: INamedSecret | string;

  /**
   * The Secret key that holds the user's password. An optional `<passwordKey>-other` key holds a
   * second valid password, for rotation.
   *
   * @default - `<username>-password`
   * @limit secretKey
   * @constraint a key that holds no other password of this release
   */
  readonly passwordKey?: string;

  /**
   * The commands that the user may run.
   *
   * @default AclAccess.readWrite()
   * @see https://valkey.io/topics/acl/
   */
  readonly access?: AclAccess;

  /**
   * Glob patterns for the keys that the user may read and write. `*` matches every key.
   *
   * @default - none
   * @limit aclPattern
   * @constraint not with AclAccess.unrestricted() or AclAccess.discoveryOnly()
   * @see https://valkey.io/topics/acl/
   */
  readonly keys?: string[];

  /**
   * Glob patterns for additional keys that the user may read. A key that also matches `keys`
   * remains writable.
   *
   * @default - none
   * @limit aclPattern
   * @constraint not with AclAccess.unrestricted() or AclAccess.discoveryOnly()
   * @see https://valkey.io/topics/acl/
   */
  readonly readableKeys?: string[];

  /**
   * Glob patterns for the channels that the user may publish and subscribe to. `*` excludes the
   * channels that failover depends on: in a `Redis` release, those that start with `__s`. With
   * `*`, PSUBSCRIBE takes any pattern. Otherwise, list each of its patterns exactly. For example,
   * `PSUBSCRIBE orders.*` needs the entry `orders.*`.
   *
   * @default - none
   * @limit aclPattern
   * @constraint except for `*`, no pattern may match a channel that failover depends on; not with
   * AclAccess.unrestricted() or AclAccess.discoveryOnly()
   * @see https://valkey.io/topics/acl/
   */
  readonly channels?: string[];
}
