import { type ApiObject, Chart } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { checkType, ifEnabled } from './checks';
import type { Engine } from './engine';
import { namespaceName } from './kubernetes';
import { addToPods, Connection, type ConnectProps, type IConnection } from './network';
import { resolveUserIds, type SecurityContextProps } from './pods';
import { type ProxyProps, resolveProxy } from './proxy';
import { Release } from './release';
import { type Auth, resolveCredentials, resolveEncryption, type Tls } from './security';

/** A release of this app or of another one. */
export interface IRedis extends IConstruct {
  /** The addresses, variables and Secrets with which an application connects. */
  readonly connection: IConnection;

  /**
   * Connects an application: its containers get the variables of `connection.env()`, and its pods wait until the release
   * has a master.
   *
   * @throws if the construct has no pods, the release has no such user, or it requires a certificate and gets none
   */
  connect(workload: IConstruct, props?: ConnectProps): void;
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
  public readonly connection: IConnection;
  private readonly release: Release;

  public constructor(scope: Construct, id: string, attributes: RedisAttributes) {
    super(scope, id);
    checkType('RedisAttributes', '', attributes);
    const { name, members, masterName, engine, imageRegistry } = attributes;
    const namespace =
      attributes.namespace === undefined
        ? Chart.of(this).namespace
        : namespaceName('namespace', attributes.namespace);
    this.release = new Release(id, namespace, { name, members, masterName, engine, imageRegistry });
    const security = {
      credentials: resolveCredentials(this.release, attributes.auth),
      encryption: resolveEncryption(this.release, attributes.tls),
    };
    const proxyProps = ifEnabled(attributes.proxy);
    const proxy = proxyProps && resolveProxy(this.release, security, proxyProps);
    this.connection = new Connection(
      this.release,
      security,
      resolveUserIds('securityContext', attributes.securityContext),
      proxy,
    );
  }

  public connect(workload: IConstruct, props: ConnectProps = {}): void {
    connect(this.connection, this.release, workload, props);
  }
}

/**
 * Gives the pods of a workload the variables of a connection, and lets them wait for the master.
 *
 * @returns the object of the workload
 */
export function connect(
  connection: IConnection,
  release: Release,
  workload: IConstruct,
  props: ConnectProps,
): ApiObject {
  checkType('ConnectProps', 'connect', props);
  const { certificate, ...env } = props;
  const initContainer = connection.waitForMaster({ user: props.user, certificate });
  return addToPods(workload, release, { env: connection.env(env), initContainer });
}
