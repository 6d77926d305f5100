import type { k8s } from '../kubernetes';
import type { ConnectionSecretKey } from './connection-secret';

/** Which variables an application gets. */
export enum EnvStyle {
  /**
   * For a client that speaks Sentinel:
   * - `REDIS_SENTINELS` (`host:port,host:port`) and `REDIS_SENTINEL_MASTER`;
   * - `REDIS_SENTINEL_HOST` and `REDIS_SENTINEL_PORT` for clients that take one address;
   * - with a password, `REDIS_PASSWORD` and `REDIS_SENTINEL_PASSWORD` from the Secret;
   * - with users, `REDIS_USERNAME` and `REDIS_SENTINEL_USERNAME`;
   * - with TLS, `REDIS_TLS` (`true`), `REDIS_TLS_SERVERNAME`, and `REDIS_TLS_CA`, the CA certificate as
   *   text.
   */
  SENTINEL = 'sentinel',
  /**
   * For a client that takes one address, which is that of the proxy:
   * - `REDIS_HOST` and `REDIS_PORT` for writes, `REDIS_REPLICAS_HOST` and `REDIS_REPLICAS_PORT` for reads;
   * - with a password, `REDIS_PASSWORD` from the Secret; with users, `REDIS_USERNAME`;
   * - with TLS that the proxy passes through, the variables `REDIS_TLS...`;
   * - `REDIS_URL` with all of this. In a URL, a password must consist of letters, digits, `-`, `_`, `.` and `~`.
   */
  PROXY = 'proxy',
  /**
   * The variables that Spring Boot reads: `SPRING_DATA_REDIS_SENTINEL_MASTER` and `..._NODES`, with a password both
   * passwords, with users both user names, and with TLS an SSL bundle `redis` with the CA certificate.
   */
  SPRING = 'spring',
}

/** Which variables an application gets, and as which user it connects. */
export interface EnvProps {
  /**
   * Which variables the application gets.
   *
   * @default EnvStyle.SENTINEL
   */
  readonly style?: EnvStyle;

  /**
   * A user of `Auth.acl()`.
   *
   * @default - the first user
   */
  readonly user?: string;

  /**
   * Text before the name of each variable, for an application with several releases: `CACHE_`.
   *
   * @default - none
   */
  readonly prefix?: string;
}

/** The user and the certificate of the container that waits for the master. */
export interface WaitForMasterProps {
  /**
   * A user of `Auth.acl()`.
   *
   * @default - the first user
   */
  readonly user?: string;

  /**
   * The mount of a volume with a client certificate, as the files `tls.crt` and `tls.key`.
   *
   * @default - none
   * @constraint required with ClientAuthentication.REQUIRED
   */
  readonly certificate?: k8s.VolumeMount;
}

/** How a workload connects to a release. */
export interface ConnectProps extends EnvProps {
  /**
   * The names of the containers and init containers that get the environment variables, including
   * the password.
   *
   * @default - the first container and the init containers, but no sidecars
   */
  readonly containers?: string[];

  /**
   * Whether to add a NetworkPolicy that allows egress from the pods to the release and to DNS. Set
   * it if a policy outside of this app restricts their egress. Otherwise it would block all their
   * other egress.
   *
   * @default - true if a NetworkPolicy of this app restricts their egress, as `isolate: true` of
   * cdk8s-plus does
   */
  readonly egress?: boolean;

  /**
   * The mount of a volume with a client certificate, as the files `tls.crt` and `tls.key`.
   *
   * @default - none
   * @constraint required with ClientAuthentication.REQUIRED
   */
  readonly certificate?: k8s.VolumeMount;
}

/**
 * The addresses, variables and Secrets with which an application connects to a release. A unit test may implement it
 * with other values.
 *
 * The addresses contain the namespace if the chart has one, so they work in other namespaces too. An application in
 * another namespace needs a copy of the Secret in its own namespace.
 */
export interface IConnection {
  /** The name of the Service for clients, for example `redis`. */
  readonly serviceName: string;
  /** The address of the Service for clients, for example `redis.shop.svc`. */
  readonly address: string;
  /** The port of redis, 6379. */
  readonly port: number;
  /** The port of Sentinel, 26379. */
  readonly sentinelPort: number;
  /** The addresses of all sentinels in ordinal order as `host:port`, for example `redis-0.shop.svc:26379`. */
  readonly sentinels: string[];
  /** The name of the master in Sentinel. */
  readonly masterName: string;
  /**
   * The user name for redis and Sentinel: the first user of `Auth.acl()`; undefined if clients send only a password.
   */
  readonly username?: string;
  /** The Secret with the password for redis and Sentinel; undefined without a password. */
  readonly passwordSecret?: ConnectionSecretKey;
  /**
   * The Secret with the CA certificate, by which clients verify redis and Sentinel; undefined without
   * TLS.
   */
  readonly caSecret?: ConnectionSecretKey;
  /**
   * The name that clients verify in the certificate of every member: the address of the client Service. Sentinel
   * returns IP addresses, which are not in the certificate. Undefined without TLS.
   */
  readonly tlsServerName?: string;
  /**
   * The address for writes without Sentinel, on the port `port`: the Service `<name>-master`, for example
   * `redis-master.shop.svc`. Undefined without a proxy.
   */
  readonly masterAddress?: string;
  /**
   * The address for reads without Sentinel, on the port `port`: the Service `<name>-replicas`, for example
   * `redis-replicas.shop.svc`. Undefined without a proxy.
   */
  readonly replicasAddress?: string;
  /**
   * Environment variables for a container that `redis.connect()` does not reach.
   *
   * @throws if the release has no such user, or no proxy for the style PROXY
   */
  env(props?: EnvProps): k8s.EnvVar[];
  /**
   * The variables of `env()` by name, for the `envVariables` of a cdk8s-plus container.
   *
   * @throws if the release has no such user, or no proxy for the style PROXY
   */
  envVariables(props?: EnvProps): { [name: string]: k8s.EnvVar };
  /**
   * An init container `wait-for-<name>` for the pods of an application that `redis.connect()` does not reach. It ends
   * when a sentinel returns a master, and the master answers. It uses the image of the server and passes Pod Security
   * `restricted`.
   *
   * @throws if the release has no such user, or requires a certificate and the container has none
   */
  waitForMaster(props?: WaitForMasterProps): k8s.Container;
}
