import { Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { checkType, ifEnabled } from '../core';
import {
  Auth,
  type Engine,
  resolveEncryption,
  resolveUserIds,
  type SecurityContextProps,
  type Tls,
} from '../server';
import { Connection, type ConnectProps, type IConnection, SentinelAccess } from './connection';
import { type ProxyProps, resolveProxy } from './proxy';
import { SentinelRelease } from './release';
import type { ServicesProps } from './services-props';

/** A release that applications can connect to, defined in this cdk8s app or in another. */
export interface IRedis extends IConstruct {
  /**
   * The release name.
   *
   * @limit releaseName
   */
  readonly name: string;

  /** The addresses, environment variables and Secrets that an application needs to connect. */
  readonly connection: IConnection;

  /**
   * Connects a workload to the release. Adds the environment variables of `connection.env()`.
   *
   * For a release from `fromReleaseAttributes()`, this cannot open the release's NetworkPolicy. If
   * the workload is in another namespace, the app that defines the release must allow the workload
   * with `allowFrom`.
   *
   * @throws if the construct has no pods, `connection.env()` throws, or a required client
   * certificate is missing
   */
  connect(workload: IConstruct, props?: ConnectProps): void;

  // biome-ignore-start lint/suspicious/noExplicitAny: cdk8s-plus' types have private members
  /** Selects the members for cdk8s-plus: `web.scheduling.colocate(redis)`. */
  toPodSelectorConfig(): any;

  /**
   * Selects the members and proxies for cdk8s-plus: `web.connections.allowTo(redis)`. That call
   * blocks all other egress, including DNS, unless you also call `connect()` with `egress: true`.
   * For a release from `fromReleaseAttributes()`, pass
   * `{ isolation: PodConnectionsIsolation.POD }`.
   */
  toNetworkPolicyPeerConfig(): any;

  /**
   * Lets cdk8s-plus create the ingress policy for `web.connections.allowTo(redis)`.
   *
   * @throws if this app does not render the release's NetworkPolicy
   */
  toPodSelector(): any;
  // biome-ignore-end lint/suspicious/noExplicitAny: see above
}

/** The client-facing settings of a release that is defined in another app. */
export interface RedisAttributes {
  /**
   * The release name.
   *
   * @example 'redis'
   */
  readonly name: string;

  /**
   * The release's namespace. An application in another namespace needs its own copies of the
   * release's password and TLS Secrets.
   *
   * @default - the namespace of the chart
   * @limit namespace
   */
  readonly namespace?: string;

  /**
   * The number of members. With 1, applications connect to a host instead of Sentinel.
   *
   * @default 3
   * @limit RedisProps.members
   */
  readonly members?: number;

  /**
   * The Sentinel master name.
   *
   * @default - the release's name
   * @limit RedisProps.masterName
   */
  readonly masterName?: string;

  /**
   * The release's engine. The init container that waits for the master uses its image.
   *
   * @default - the Redis version in docs/reference/engines.md#default-images
   */
  readonly engine?: Engine;

  /**
   * The Docker Hub mirror to pull the image from.
   *
   * @default - docker.io
   * @limit registry
   */
  readonly imageRegistry?: string;

  /**
   * The release's authentication settings: password Secrets and ACL users.
   *
   * @default - Auth.fromSecret(): the `redis-password` key of the Secret named after the release
   */
  readonly auth?: Auth;

  /**
   * Whether the release lets clients discover the master without a password.
   *
   * @default false
   */
  readonly passwordlessDiscovery?: boolean;

  /**
   * The release's TLS settings.
   *
   * @default Tls.none()
   */
  readonly tls?: Tls;

  /**
   * The release's proxy. If it is set, `connect()` requires a `style`.
   *
   * @default - none
   */
  readonly proxy?: ProxyProps;

  /**
   * The release's Services. Needed only if the write Service has another name.
   *
   * @default - the write Service is `<name>-master`
   */
  readonly services?: ServicesProps;

  /**
   * The user and group IDs of the init container that waits for the master.
   *
   * @default - user and group 999
   */
  readonly securityContext?: SecurityContextProps;
}

/**
 * A release defined in another app. Provides the connection and renders no objects of the release.
 */
export class ExistingRelease extends Construct implements IRedis {
  public readonly name: string;
  public readonly connection: IConnection;
  private readonly access: SentinelAccess;

  public constructor(scope: Construct, id: string, attributes: RedisAttributes) {
    checkType('RedisAttributes', '', attributes);
    const release = new SentinelRelease(id, Chart.of(scope).namespace, attributes);
    const userIds = resolveUserIds('securityContext', attributes.securityContext);
    const security = {
      // The app that defines the release validates its credentials, so they are only read here.
      credentials: (attributes.auth ?? Auth.fromSecret())._credentials(release),
      encryption: resolveEncryption(release, attributes.tls),
    };
    const proxyProps = ifEnabled(attributes.proxy);
    const proxy = proxyProps && resolveProxy(release, security, proxyProps);
    super(scope, id);
    this.name = release.name;
    const connection = new Connection(this, release, security, userIds, proxy);
    this.connection = connection;
    this.access = new SentinelAccess(release, connection);
    this.access.exposePorts(this);
  }

  public connect(workload: IConstruct, props: ConnectProps = {}): void {
    this.access.connect(workload, props);
  }

  // biome-ignore-start lint/suspicious/noExplicitAny: cdk8s-plus' types have private members
  public toPodSelectorConfig(): any {
    return this.access.memberPods();
  }

  public toNetworkPolicyPeerConfig(): any {
    return this.access.networkPolicyPeer();
  }

  public toPodSelector(): any {
    return this.access.policyTarget(this);
  }
  // biome-ignore-end lint/suspicious/noExplicitAny: see above
}
