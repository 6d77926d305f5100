import type { k8s } from '../core';
import type { ConnectionSecretKey } from './connection-secret';

/** Options for an application's environment variables that apply to any release. */
export interface CommonEnvProps {
  /**
   * The name of the `Auth.acl()` user to connect as.
   *
   * @default - the only user
   * @constraint required if the release has several users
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
   * @default - the only user
   * @constraint required if the release has several users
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

/** Options for connecting a workload to any release. */
export interface CommonConnectProps extends CommonEnvProps {
  /**
   * The names of the containers and init containers that receive the environment variables,
   * including the password. Synth throws if the workload has no container of such a name.
   *
   * @default - the first container and the init containers, but no sidecars
   */
  readonly containers?: string[];

  /**
   * Whether to add a NetworkPolicy that allows egress from the workload to the release and to DNS.
   * Enable it if another policy restricts the workload's egress, in this app or elsewhere. On
   * unrestricted pods, it would block all other egress.
   *
   * @default - true for a cdk8s-plus workload with `isolate: true`, otherwise false
   */
  readonly egress?: boolean;

  /**
   * Confirms that the release has the same password as a release in another namespace. A workload
   * reads Secrets in its own namespace, so synth otherwise throws if one Secret key there would
   * stand for both releases.
   *
   * @default false
   */
  readonly sharedPassword?: boolean;

  /**
   * Whether to add an init container that delays the application's start until a master answers.
   * It runs the engine's image, so each new Redis version then restarts the application too.
   *
   * @default false
   */
  readonly waitForMaster?: boolean;

  /**
   * A volume mount that provides the client certificate as `tls.crt` and `tls.key`.
   * Only the init container gets this mount. The pod must have the volume, and the application's
   * container must mount it itself.
   *
   * @default - none
   * @constraint only with waitForMaster, and then required with ClientAuthentication.REQUIRED
   */
  readonly certificate?: k8s.VolumeMount;
}

/** A ConfigMap key that an application reads. */
export interface ConnectionConfigMapKey {
  /** The name of the ConfigMap. */
  readonly name: string;
  /** The key in the ConfigMap. */
  readonly key: string;
}

/** The addresses and Secrets that an application needs to connect to any release. */
export interface ICommonConnection {
  /** The client Service's name, for example `redis`. */
  readonly serviceName: string;
  /** The Redis port, 6379. */
  readonly port: number;
  /**
   * The name of the only `Auth.acl()` user. Undefined without ACL users.
   *
   * @throws if the release has several users; use `env()` with `user` instead
   */
  readonly username?: string;
  /**
   * The Secret key that holds the password. Undefined without authentication.
   *
   * @throws if the release has several users; use `env()` with `user` instead
   */
  readonly passwordSecret?: ConnectionSecretKey;
  /**
   * The Secret key that holds the CA certificate to verify members with. Undefined without TLS, or
   * if the CA is in a ConfigMap.
   */
  readonly caSecret?: ConnectionSecretKey;
  /** The ConfigMap key that holds the CA certificate, if the TLS settings name one. */
  readonly caConfigMap?: ConnectionConfigMapKey;
  /**
   * The server name to verify in each member's certificate: the client Service's hostname. Clients
   * need it because they discover members by IP address, which is not in the certificate. Undefined
   * without TLS.
   */
  readonly tlsServerName?: string;
}
