import type { k8s } from '../core';
import type { ConnectionSecretKey } from './connection-secret';

/** The set of environment variables that an application receives. */
export enum EnvStyle {
  /**
   * Environment variables for a Sentinel-aware client.
   *
   * - `REDIS_SENTINELS` (`host:port,host:port`) and `REDIS_SENTINEL_MASTER`;
   * - `REDIS_SENTINEL_HOST` and `REDIS_SENTINEL_PORT`, for clients that accept only one address;
   * - with a password, `REDIS_PASSWORD` and `REDIS_SENTINEL_PASSWORD` from the Secret;
   * - with ACL users, `REDIS_USERNAME` and `REDIS_SENTINEL_USERNAME`;
   * - with TLS, `REDIS_TLS` (`true`), `REDIS_TLS_SERVERNAME` and `REDIS_TLS_CA` (the CA certificate
   *   in PEM format).
   */
  SENTINEL = 'sentinel',
  /**
   * Environment variables for a client that connects through the proxy.
   *
   * - `REDIS_HOST` and `REDIS_PORT` for writes, `REDIS_REPLICAS_HOST` and `REDIS_REPLICAS_PORT` for
   *   reads;
   * - with a password, `REDIS_PASSWORD` from the Secret; with ACL users, `REDIS_USERNAME`;
   * - with TLS passthrough, the `REDIS_TLS...` variables;
   * - `REDIS_URL`, the connection URL for writes. It is valid only if the password consists of
   *   letters, digits, `-`, `_`, `.` and `~`.
   */
  PROXY = 'proxy',
  /**
   * Environment variables for Spring Boot. Sets `SPRING_DATA_REDIS_SENTINEL_MASTER` and `..._NODES`
   * and, where applicable, the Redis and Sentinel usernames and passwords and an SSL bundle named
   * `redis` with the CA certificate.
   */
  SPRING = 'spring',
}

/** Options for an application's environment variables. */
export interface EnvProps {
  /**
   * The set of environment variables to generate.
   *
   * @default EnvStyle.SENTINEL
   */
  readonly style?: EnvStyle;

  /**
   * The name of the `Auth.acl()` user to connect as.
   *
   * @default - the first user
   */
  readonly user?: string;

  /**
   * A prefix for every variable name, for applications that use several releases: `CACHE_`.
   *
   * @default - none
   */
  readonly prefix?: string;
}

/** Options for the init container that waits for the master. */
export interface WaitForMasterProps {
  /**
   * The name of the `Auth.acl()` user to connect as.
   *
   * @default - the first user
   */
  readonly user?: string;

  /**
   * A volume mount that provides the client certificate as `tls.crt` and `tls.key`.
   *
   * @default - none
   * @constraint required with ClientAuthentication.REQUIRED
   */
  readonly certificate?: k8s.VolumeMount;
}

/** Options for connecting a workload to a release. */
export interface ConnectProps extends EnvProps {
  /**
   * The names of the containers and init containers that receive the environment variables,
   * including the password.
   *
   * @default - the first container and the init containers, but no sidecars
   */
  readonly containers?: string[];

  /**
   * Whether to add a NetworkPolicy that allows egress from the workload to the release and to DNS.
   * Enable it only if a policy outside this app restricts the workload's egress. On unrestricted
   * pods, it would block all other egress.
   *
   * @default - true if a NetworkPolicy in this app restricts the workload's egress, as
   * `isolate: true` does in cdk8s-plus
   */
  readonly egress?: boolean;

  /**
   * A volume mount that provides the client certificate as `tls.crt` and `tls.key`.
   * Only the init container gets this mount. The pod must have the volume, and the application's
   * container must mount it itself.
   *
   * @default - none
   * @constraint required with ClientAuthentication.REQUIRED
   */
  readonly certificate?: k8s.VolumeMount;
}

/**
 * The addresses, environment variables and Secrets that an application needs to connect. Unit tests
 * can supply their own implementation.
 *
 * If the chart has a namespace, the addresses include it and resolve from any namespace. An
 * application in another namespace needs Secrets of the same names there. Copy only its own
 * password and the CA certificate, because the other keys can grant full access.
 */
export interface IConnection {
  /** The client Service's name, for example `redis`. */
  readonly serviceName: string;
  /** The client Service's hostname, for example `redis.shop.svc`. */
  readonly address: string;
  /** The Redis port, 6379. */
  readonly port: number;
  /** The Sentinel port, 26379. */
  readonly sentinelPort: number;
  /**
   * All Sentinel addresses as `host:port`, in ordinal order, for example `redis-0.shop.svc:26379`.
   */
  readonly sentinels: string[];
  /** The Sentinel master name. */
  readonly masterName: string;
  /**
   * The username for Redis and Sentinel: the first `Auth.acl()` user. Undefined without ACL users.
   */
  readonly username?: string;
  /**
   * The Secret key that holds the Redis and Sentinel password. Undefined without authentication.
   */
  readonly passwordSecret?: ConnectionSecretKey;
  /**
   * The Secret key that holds the CA certificate for verifying Redis and Sentinel. Undefined
   * without TLS.
   */
  readonly caSecret?: ConnectionSecretKey;
  /**
   * The server name to verify in each member's certificate: the client Service's hostname. Clients
   * need it because Sentinel returns IP addresses, which are not in the certificate. Undefined
   * without TLS.
   */
  readonly tlsServerName?: string;
  /**
   * The hostname of the `<name>-master` Service, for writes without Sentinel. For example
   * `redis-master.shop.svc`, listening on `port`. Undefined without a proxy.
   */
  readonly masterAddress?: string;
  /**
   * The hostname of the `<name>-replicas` Service, for reads without Sentinel. For example
   * `redis-replicas.shop.svc`, listening on `port`. Undefined without a proxy.
   */
  readonly replicasAddress?: string;
  /**
   * Returns the environment variables, for containers that you configure without `redis.connect()`.
   * For a cdk8s-plus container, use `envVariables()`.
   *
   * @throws if the user does not exist, or the style is PROXY and the release has no proxy
   */
  env(props?: EnvProps): k8s.EnvVar[];
  /**
   * Returns the result of `env()` keyed by name, for a cdk8s-plus container's `envVariables`.
   *
   * @throws if the user does not exist, or the style is PROXY and the release has no proxy
   */
  envVariables(props?: EnvProps): { [name: string]: k8s.EnvVar };
  /**
   * Returns a `wait-for-<name>` init container, for pods that you configure without
   * `redis.connect()`. It exits once a Sentinel reports a master and that master responds. It uses
   * the engine image and meets the `restricted` Pod Security Standard.
   *
   * @throws if the user does not exist, or a required client certificate is missing
   */
  waitForMaster(props?: WaitForMasterProps): k8s.Container;
}
