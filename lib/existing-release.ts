import { Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { checkType, ifEnabled } from './checks';
import type { Engine } from './engine';
import { namespaceName } from './kubernetes';
import { Access, Connection, type ConnectProps, type IConnection } from './network';
import { resolveUserIds, type SecurityContextProps } from './pods';
import { type ProxyProps, resolveProxy } from './proxy';
import { Release } from './release';
import { type Auth, resolveCredentials, resolveEncryption, type Tls } from './security';

/** A release of this app or of another one. */
export interface IRedis extends IConstruct {
  /** The name of the release. */
  readonly name: string;

  /** The addresses, variables and Secrets with which an application connects. */
  readonly connection: IConnection;

  /**
   * Connects an application: it gets the environment variables of `connection.env()`, and its pods
   * wait until the release has a master.
   *
   * @throws if the construct has no pods, the release has no such user, or it requires a client
   * certificate and gets none
   */
  connect(workload: IConstruct, props?: ConnectProps): void;

  // biome-ignore-start lint/suspicious/noExplicitAny: cdk8s-plus' types have private members
  /** Selects the members for cdk8s-plus: `web.scheduling.colocate(redis)`. */
  toPodSelectorConfig(): any;

  /** Selects the members and proxies for cdk8s-plus: `web.connections.allowTo(redis)`. */
  toNetworkPolicyPeerConfig(): any;

  /**
   * Lets cdk8s-plus write the ingress half of `web.connections.allowTo(redis)`.
   *
   * @throws if this app does not render the NetworkPolicy of the release
   */
  toPodSelector(): any;
  // biome-ignore-end lint/suspicious/noExplicitAny: see above
}

/** A release that another app defines, described by the props that clients depend on. */
export interface RedisAttributes {
  /**
   * The name of the release.
   *
   * @example 'redis'
   */
  readonly name: string;

  /**
   * The namespace of the release. An application in another namespace needs a copy of the release's Secret in its own
   * namespace.
   *
   * @default - the namespace of the chart
   */
  readonly namespace?: string;

  /**
   * The number of members of the release.
   *
   * @default 3
   * @constraint 1, 3, 5, 7 or 9
   */
  readonly members?: number;

  /** The name of the master in Sentinel. @default - the release's name */
  readonly masterName?: string;

  /** The server. The container that waits for the master uses its image. @default Engine.redis('8.2.11') */
  readonly engine?: Engine;

  /** The mirror of Docker Hub from which nodes pull the image. @default - none: docker.io */
  readonly imageRegistry?: string;

  /**
   * The authentication of the release: the Secrets with the passwords, and the users.
   *
   * @default - Auth.fromSecret(): the key `redis-password` of the Secret named like the release
   */
  readonly auth?: Auth;

  /** The encryption of the release, and its certificates. @default Tls.none() */
  readonly tls?: Tls;

  /** The proxy of the release, for clients that do not speak Sentinel. @default - none */
  readonly proxy?: ProxyProps;

  /** The user and group ids of the container that waits for the master. @default - user and group 999 */
  readonly securityContext?: SecurityContextProps;
}

/** A release that another app defines: its connection, without any objects. */
export class ExistingRelease extends Construct implements IRedis {
  public readonly name: string;
  public readonly connection: IConnection;
  private readonly access: Access;

  public constructor(scope: Construct, id: string, attributes: RedisAttributes) {
    checkType('RedisAttributes', '', attributes);
    const { name, members, masterName, engine, imageRegistry } = attributes;
    const namespace =
      attributes.namespace === undefined
        ? Chart.of(scope).namespace
        : namespaceName('namespace', attributes.namespace);
    const release = new Release(id, namespace, {
      name,
      members,
      masterName,
      engine,
      imageRegistry,
    });
    const ids = resolveUserIds('securityContext', attributes.securityContext);
    const security = {
      credentials: resolveCredentials(release, attributes.auth),
      encryption: resolveEncryption(release, attributes.tls),
    };
    const proxyProps = ifEnabled(attributes.proxy);
    const proxy = proxyProps && resolveProxy(release, security, proxyProps);
    super(scope, id);
    this.name = release.name;
    this.connection = new Connection(this, release, security, ids, proxy);
    this.access = new Access(release, this.connection);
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
    return this.access.peer();
  }

  public toPodSelector(): any {
    return this.access.policyTarget(this);
  }
  // biome-ignore-end lint/suspicious/noExplicitAny: see above
}
