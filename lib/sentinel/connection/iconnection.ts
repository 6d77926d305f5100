import type { k8s } from '../../core';
import type {
  CommonConnectProps,
  CommonEnvProps,
  ICommonConnection,
  WaitForMasterProps,
} from '../../network';

/** The set of environment variables that an application receives. */
export enum EnvStyle {
  /**
   * Environment variables for a Sentinel-aware client. Not available with one member.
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
   * Environment variables for a client that connects to one host: the proxy, or the only server.
   *
   * - `REDIS_HOST` and `REDIS_PORT`;
   * - with a password, `REDIS_PASSWORD` from the Secret; with ACL users, `REDIS_USERNAME`;
   * - with TLS, unless the proxy originates it, the `REDIS_TLS...` variables;
   * - with `url: true` or without a password, `REDIS_URL`, such as
   *   `redis://default:PASSWORD@redis-master:6379`.
   */
  HOST = 'host',
  /**
   * Environment variables for Spring Boot. Sets `SPRING_DATA_REDIS_HOST` and `..._PORT` with one
   * member or a proxy, and otherwise `SPRING_DATA_REDIS_SENTINEL_MASTER` and `..._NODES`. Where
   * applicable, adds usernames, passwords, and an SSL bundle named `redis` with the CA certificate.
   */
  SPRING = 'spring',
}

/** Options for an application's environment variables. */
export interface EnvProps extends CommonEnvProps {
  /**
   * The set of environment variables to generate.
   *
   * @default - EnvStyle.HOST with one member, otherwise EnvStyle.SENTINEL
   * @constraint required with a proxy, because the release then has both a host and Sentinel
   */
  readonly style?: EnvStyle;

  /**
   * The number of the logical database that the application uses. It goes into `REDIS_URL` and
   * `REDIS_DB`, or for Spring Boot into `SPRING_DATA_REDIS_DATABASE`.
   *
   * @default - none, which clients take as database 0
   * @limit { minimum: 0 }
   * @constraint below the release's `databases` directive, which is 16 by default
   */
  readonly database?: number;

  /**
   * Whether `EnvStyle.HOST` includes `REDIS_URL`. Kubernetes cannot encode the password in it, which
   * may therefore have only letters, digits and `-_.~=`. With any other password, `apply` and the
   * Helm chart refuse, and `diff` and `status` report a problem. `kubectl apply` cannot check it.
   *
   * @default - true in a release without a password, and otherwise false
   * @constraint only with `EnvStyle.HOST`
   */
  readonly url?: boolean;
}

/** Options for connecting a workload to a release. */
export interface ConnectProps extends EnvProps, CommonConnectProps {}

/**
 * The addresses, environment variables and Secrets that an application needs to connect. Unit tests
 * can supply their own implementation.
 *
 * If the release has a namespace, the addresses include it and resolve from any namespace. An
 * application in another namespace needs Secrets of the same names there. Copy only its own
 * password and the CA certificate, because the other keys can grant full access. Releases in
 * different namespaces need different Secret names if their copies share a namespace.
 *
 * Redis and Sentinel accept the same username, password and CA certificate.
 */
export interface IConnection extends ICommonConnection {
  /**
   * One hostname for all Sentinels, for example `redis.shop.svc`. Use it only with `sentinelPort`.
   * It has `port` only with `services.clientRedisPort`, and that also leads to the replicas.
   *
   * @throws if the release has one member
   */
  readonly sentinelHost: string;
  /**
   * The Sentinel port, 26379.
   *
   * @throws if the release has one member
   */
  readonly sentinelPort: number;
  /**
   * All Sentinel addresses as `host:port`, in ordinal order, for example `redis-0.shop.svc:26379`.
   *
   * @throws if the release has one member
   */
  readonly sentinels: string[];
  /**
   * The Sentinel master name.
   *
   * @throws if the release has one member
   */
  readonly masterName: string;
  /**
   * The hostname of the `<name>-master` Service, for writes without Sentinel. For example
   * `redis-master.shop.svc`, listening on `port`. Undefined with several members and no proxy.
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
   * @throws if `user` or `style` is required but missing, or the release has no such user, style
   * or `database`
   */
  env(props?: EnvProps): k8s.EnvVar[];
  /**
   * Returns the result of `env()` keyed by name, for a cdk8s-plus container's `envVariables`.
   *
   * @throws if `user` or `style` is required but missing, or the release has no such user, style
   * or `database`
   */
  envVariables(props?: EnvProps): { [name: string]: k8s.EnvVar };
  /**
   * Returns a `wait-for-<name>` init container, for pods that you configure without
   * `redis.connect()`. It exits once a master responds: at `masterAddress` if there is one, else
   * where a Sentinel reports it. It uses the engine image and meets the `restricted` Pod Security
   * Standard.
   *
   * It is for the `Kube...` classes from `cdk8s import`, such as `KubeDeployment`. A plain
   * `ApiObject` and many custom resources would write its quantities as `{ value: 32Mi }`, which
   * Kubernetes rejects. Pass those to `connect()` with `waitForMaster: true` instead.
   *
   * @throws if `user` is missing or unknown, or a required client certificate is missing
   */
  waitForMaster(props?: WaitForMasterProps): k8s.Container;
}
