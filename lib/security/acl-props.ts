import type { INamedSecret } from '../kubernetes';
import type { AclAccess } from './access';

/** The users of the applications, and the password of the release itself. */
export interface AclProps {
  /** The Secret with the passwords. @default - the name of the release */
  readonly secret?: INamedSecret | string;

  /**
   * The key of the Secret with the password of the release itself, which is the user `default`: members log in to each
   * other with it. Applications do not need it. With metrics, the Secret has a key `exporter-password` too, and with a
   * proxy a key `proxy-password`.
   *
   * @default 'internal-password'
   */
  readonly internalKey?: string;

  /**
   * The users of the applications. `connection` returns the first one by default. In Python, they are AclUserProps and
   * not dicts, because jsii drops the snake_case keys of a dict in a list.
   *
   * @default - one user `app` with the key `redis-password`, for all keys and channels
   * @constraint every name once; not `default`, `members`, `exporter` or `proxy`
   */
  readonly users?: AclUserProps[];

  /**
   * Whether clients without a password may ask the sentinels for the addresses of the master, the replicas and the
   * sentinels, and subscribe to events, and do nothing else. For applications that cannot send a password to Sentinel.
   *
   * @default false
   */
  readonly passwordlessDiscovery?: boolean;
}

/**
 * A user of an application. In redis it has the rights below. In Sentinel it has the rights that a client needs to find
 * the master.
 */
export interface AclUserProps {
  /**
   * The name of the user, as clients send it.
   *
   * @constraint lower-case letters, digits and dashes, not `default` or a user of the release
   * @example 'shop'
   */
  readonly name: string;

  /** The Secret with the password of the user. @default - the Secret with the password of the release itself */
  readonly secret?: INamedSecret | string;

  /**
   * The key of the Secret. If the Secret has a key `<key>-other`, its value is a second valid password.
   *
   * @default - the name of the user and `-password`
   * @constraint in the same Secret, not the `internalKey`, and not the `-other` key of another user
   */
  readonly key?: string;

  /**
   * The commands that the user may send.
   *
   * @default AclAccess.readWrite()
   * @see https://valkey.io/topics/acl/
   */
  readonly access?: AclAccess;

  /**
   * The keys that the user may read and write, as glob patterns; `*` is every key.
   *
   * @default - none
   * @constraint no white space or quotes, no prefix like `~`; not with AclAccess.unrestricted() or AclAccess.sentinelOnly()
   * @see https://valkey.io/topics/acl/
   */
  readonly keys?: string[];

  /**
   * The keys that the user may only read, as glob patterns.
   *
   * @default - none
   * @constraint no white space or quotes, no prefix like `%R~`; not with AclAccess.unrestricted() or AclAccess.sentinelOnly()
   * @see https://valkey.io/topics/acl/
   */
  readonly readableKeys?: string[];

  /**
   * The channels that the user may publish and subscribe to, as glob patterns. `*` stands for all
   * channels except those that begin with `__s`, as Sentinel's do, and is written as `[^_]*`,
   * `_[^_]*` and `__[^s]*`. That includes keyspace notifications. The server allows PSUBSCRIBE only
   * for a pattern that is literally in the list, so list each one that the application uses.
   *
   * @default - none
   * @constraint no white space or quotes, no prefix like `&`, no pattern that matches `__sentinel__:hello`;
   * not with AclAccess.unrestricted() or AclAccess.sentinelOnly()
   * @see https://valkey.io/topics/acl/
   */
  readonly channels?: string[];
}
