import type { IConstruct } from 'constructs';
import { checkType, type k8s, textFile } from '../../core';
import {
  CommonConnection,
  type CommonEnvProps,
  type ICommonConnection,
  type WaitForMasterProps,
} from '../../network';
import type { SecuritySettings, UserIds } from '../../server';
import { refuseUnsupported } from '../refusals';
import type { ClusterRelease } from '../release';

/**
 * The addresses, environment variables and Secrets that a client with cluster support needs. It
 * starts at the client Service and learns the shards from there, so nothing here changes when the
 * release is scaled.
 */
export interface IClusterConnection extends ICommonConnection {
  /** The client Service's hostname, for example `cache.shop.svc`. */
  readonly address: string;
  /**
   * Returns the environment variables, for containers that you configure without `connect()`.
   *
   * - `REDIS_HOST` and `REDIS_PORT`, and the same address as `REDIS_CLUSTER_NODES` (`host:port`);
   * - with a password, `REDIS_PASSWORD` from the Secret; with ACL users, `REDIS_USERNAME`;
   * - with TLS, `REDIS_TLS` (`true`), `REDIS_TLS_SERVERNAME` and `REDIS_TLS_CA` (the CA certificate
   *   in PEM format).
   *
   * @throws if `user` is missing or unknown
   */
  env(props?: CommonEnvProps): k8s.EnvVar[];
  /**
   * Returns the result of `env()` keyed by name, for a cdk8s-plus container's `envVariables`.
   *
   * @throws if `user` is missing or unknown
   */
  envVariables(props?: CommonEnvProps): { [name: string]: k8s.EnvVar };
  /**
   * Returns a `wait-for-<name>` init container, for pods that you configure without `connect()`. It
   * exits once the cluster is up and every slot has an owner.
   *
   * It is for the `Kube...` classes from `cdk8s import`, such as `KubeDeployment`. A plain
   * `ApiObject` and many custom resources would write its quantities as `{ value: 32Mi }`, which
   * Kubernetes rejects. Pass those to `connect()` with `waitForMaster: true` instead.
   *
   * @throws if `user` is missing or unknown, or a required client certificate is missing
   */
  waitForCluster(props?: WaitForMasterProps): k8s.Container;
}

/** A cluster's connection, derived from its settings. */
export class ClusterConnection extends CommonConnection implements IClusterConnection {
  public readonly address: string;

  public constructor(
    scope: IConstruct,
    release: ClusterRelease,
    security: SecuritySettings,
    ids: UserIds,
  ) {
    super(scope, release, security, ids);
    this.address = release.hostName(release.name);
  }

  public env(props: CommonEnvProps = {}): k8s.EnvVar[] {
    refuseUnsupported(props);
    checkType('CommonEnvProps', 'env', props);
    const { user, prefix = '' } = props;
    return [
      { name: `${prefix}REDIS_CLUSTER_NODES`, value: `${this.address}:${this.port}` },
      { name: `${prefix}REDIS_HOST`, value: this.address },
      { name: `${prefix}REDIS_PORT`, value: String(this.port) },
      ...this.accountEnv(`${prefix}REDIS_`, user),
      ...this.tlsEnv(prefix),
    ];
  }

  public envVariables(props: CommonEnvProps = {}): { [name: string]: k8s.EnvVar } {
    return Object.fromEntries(this.env(props).map((variable) => [variable.name, variable]));
  }

  public waitForCluster(props: WaitForMasterProps = {}): k8s.Container {
    checkType('WaitForMasterProps', 'waitForCluster', props);
    const script = textFile('cluster/connection', 'wait-for-cluster.sh');
    return this.waitContainer(script, this.env({ user: props.user }), props.certificate);
  }
}
