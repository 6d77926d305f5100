import { checkType, refuse, resolveSecretKey, type SecretKeyReference } from '../core';
import type { SecretReference } from '../server';
import type { SentinelRelease } from './release';
import type { ServicesSettings } from './services';

/** The credentials and TLS setting for a server outside this release. */
export interface ExternalRedisProps {
  /**
   * The ACL username.
   *
   * @default - none: the `default` user
   * @limit { pattern: '^[^\s"''\\]+$', literal: true, reason: not a valid ACL user name,
   *   allowed: 'a name without spaces, quotes or backslashes',
   *   fix: write the name that ACL USERS shows },
   *   { except: '[*?\[]', reason: a shell would expand the name,
   *   allowed: 'a name without the wildcards *, ? and [', fix: use another user }
   */
  readonly username?: string;
  /**
   * The Secret key that holds the password. The Secret must be in the release's namespace.
   *
   * @default - no password
   */
  readonly passwordSecret?: SecretKeyReference;
  /**
   * Whether the server requires TLS.
   *
   * @default false
   */
  readonly tls?: boolean;
}

/** The address and credentials of an external server. */
export interface ExternalServerProps extends ExternalRedisProps {
  /**
   * The hostname or IP address. For a Service in another namespace, include the namespace:
   * `redis-master.shop.svc`.
   *
   * @limit host
   * @example 'redis-master'
   */
  readonly host: string;
  /**
   * The server port.
   *
   * @default 6379
   * @limit port
   */
  readonly port?: number;
}

/** The addresses of external Sentinels, and the master that they monitor. */
export interface ExternalSentinelProps extends ExternalRedisProps {
  /**
   * The Sentinels' hostnames or IP addresses.
   *
   * @limit host,
   * { nonEmpty: true, reason: a Sentinel is needed to find the master, allowed: at least one host,
   *   fix: "write it like hosts: ['redis.shop.svc']" }
   * @example ['old-redis.shop.svc']
   */
  readonly hosts: string[];
  /**
   * The Sentinel port.
   *
   * @default 26379
   * @limit port
   */
  readonly port?: number;
  /**
   * The Sentinel master name.
   *
   * @default 'mymaster'
   * @limit { pattern: '^[\w.-]+$', reason: not a valid Sentinel master name,
   *   allowed: 'letters, digits, dots, dashes and underscores',
   *   fix: write the name that SENTINEL MASTERS shows }
   */
  readonly masterName?: string;
}

/** The validated credentials and TLS setting of an external server. */
interface Login extends Omit<ExternalRedisProps, 'passwordSecret'> {
  readonly passwordSecret?: SecretReference;
}

/** The validated settings of a source: the external server that a release reads data from. */
export interface SourceSettings extends Login {
  /** The Sentinel hosts, or the server's host. */
  readonly hosts: string[];
  /** The Sentinel port, or the server's port. */
  readonly port: number;
  /** The Sentinel master name; undefined without Sentinel. */
  readonly masterName?: string;
}

/** An existing Redis or Valkey server: the source of a `copy` or a `migration`. */
export class ExternalRedis {
  /**
   * A server at a fixed address.
   *
   * @throws if the host, the port, the username or the Secret is invalid
   * @example
   * ExternalRedis.server({
   *   host: 'redis-master',
   *   passwordSecret: { secret: 'redis', key: 'redis-password' },
   * });
   */
  public static server(props: ExternalServerProps): ExternalRedis {
    checkType('ExternalServerProps', 'source', props);
    const { host, port = 6379, ...login } = props;
    return new ExternalRedis(props, {
      ...resolveLogin(login),
      hosts: [host],
      port,
    });
  }

  /**
   * A master discovered through Sentinel. A migration follows the new master after a failover.
   *
   * @throws if a host, the port, the master name, the username or the Secret is invalid
   * @example
   * ExternalRedis.sentinel({
   *   hosts: ['redis.shop.svc'],
   *   passwordSecret: { secret: 'redis', key: 'redis-password' },
   * });
   */
  public static sentinel(props: ExternalSentinelProps): ExternalRedis {
    checkType('ExternalSentinelProps', 'source', props);
    const { hosts, port = 26379, masterName = 'mymaster', ...login } = props;
    return new ExternalRedis(props, {
      ...resolveLogin(login),
      hosts: [...hosts],
      port,
      masterName,
    });
  }

  private constructor(
    /**
     * The factory method's arguments. `checkNamespaces()` searches them for constructs, such as
     * Secrets, that are in another namespace than the release.
     *
     * @internal
     */
    public readonly _given: object,
    /** @internal */
    public readonly _settings: SourceSettings,
  ) {}
}

/**
 * Refuses a source whose host is one of this release's own names, such as `redis-0` in a release
 * named `redis`. Applying the release overwrites an existing Service with that name, so the host
 * would then point to the new, empty release.
 *
 * @param services the Services that the release has while it reads from the source
 * @throws if a host is a member, or one of these Services
 */
export function checkNotItself(
  prop: string,
  { hosts }: SourceSettings,
  release: SentinelRelease,
  services: ServicesSettings,
): void {
  const releaseHosts = releaseHostNames(release, services);
  // A fully qualified name may end with a dot.
  const conflictingHost = hosts.find((host) => releaseHosts.includes(host.replace(/\.$/, '')));
  if (conflictingHost === undefined) return;
  refuse({
    prop,
    reason: 'once the release is applied, this host points to the release itself, not the source',
    got: conflictingHost,
    allowed: "any host except the release's own pods and Services",
    fix: "use the source's address; if it has a Service with this name, rename the release",
  });
}

/** Every DNS name of the release's pods and Services, from `redis` to the fully qualified one. */
function releaseHostNames(release: SentinelRelease, services: ServicesSettings): string[] {
  const { namespace, memberNames, headlessServiceName } = release;
  const podNames = memberNames.map((member) => `${member}.${headlessServiceName}`);
  const names = [...memberNames, ...podNames];
  if (services.client) names.push(release.name);
  if (services.headless) names.push(headlessServiceName);
  if (!release.hasSentinel) names.push(release.masterServiceName);
  if (services.master && release.hasProxy) names.push(...release.proxyServiceNames);
  if (namespace === undefined) return names;
  return names.flatMap((name) => [
    name,
    `${name}.${namespace}`,
    `${name}.${namespace}.svc`,
    `${name}.${namespace}.svc.cluster.local`,
  ]);
}

function resolveLogin({ username, passwordSecret, tls }: ExternalRedisProps): Login {
  return {
    username,
    tls,
    passwordSecret: passwordSecret && resolveSecretKey(passwordSecret),
  };
}
