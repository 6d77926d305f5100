import type { IConstruct } from 'constructs';
import { checkType, envFromSecret, k8s, refuse, textFile } from '../core';
import type { Release } from '../server';
import {
  applicationSecurityContext,
  ClientAuthentication,
  type SecretReference,
  type SecuritySettings,
  type UserIds,
  userNamed,
} from '../server';
import { type ConnectionSecretKey, connectionSecret } from './connection-secret';
import { type EnvProps, EnvStyle, type IConnection, type WaitForMasterProps } from './iconnection';

/** The proxy settings that affect clients. */
export interface ClientProxy {
  /** Whether clients send plaintext and the proxy originates TLS. */
  readonly originatesTls: boolean;
}

/** A release's connection, derived from its settings. */
export class Connection implements IConnection {
  public readonly serviceName: string;
  public readonly address: string;
  public readonly port: number;
  public readonly sentinelPort: number;
  public readonly masterName: string;
  public readonly username?: string;
  public readonly passwordSecret?: ConnectionSecretKey;
  public readonly caSecret?: ConnectionSecretKey;
  public readonly tlsServerName?: string;
  public readonly masterAddress?: string;
  public readonly replicasAddress?: string;

  /** @param proxy the proxy of the release; undefined if it has none */
  public constructor(
    { node }: IConstruct,
    private readonly release: Release,
    private readonly security: SecuritySettings,
    private readonly ids: UserIds,
    private readonly proxy?: ClientProxy,
  ) {
    this.serviceName = release.name;
    this.address = release.hostName(release.name);
    this.port = release.redisPort;
    this.sentinelPort = release.sentinelPort;
    this.masterName = release.masterName;
    const account = this.account();
    this.username = account.username;
    const { authority } = security.encryption;
    this.passwordSecret = account.secret && connectionSecret(node, account.secret);
    this.caSecret = authority && connectionSecret(node, authority);
    this.tlsServerName = this.caSecret && this.address;
    this.masterAddress = proxy && release.hostName(release.masterServiceName);
    this.replicasAddress = proxy && release.hostName(release.replicasServiceName);
  }

  public get sentinels(): string[] {
    const { release } = this;
    return release.memberNames.map((member) => `${release.hostName(member)}:${this.sentinelPort}`);
  }

  public env(props: EnvProps = {}): k8s.EnvVar[] {
    checkType('EnvProps', 'env', props);
    const { style = EnvStyle.SENTINEL, user, prefix = '' } = props;
    if (style === EnvStyle.PROXY) return this.proxyEnv(prefix, user);
    return style === EnvStyle.SPRING
      ? this.springEnv(prefix, user)
      : this.sentinelEnv(prefix, user);
  }

  public envVariables(props: EnvProps = {}): { [name: string]: k8s.EnvVar } {
    return Object.fromEntries(this.env(props).map((variable) => [variable.name, variable]));
  }

  public waitForMaster(props: WaitForMasterProps = {}): k8s.Container {
    checkType('WaitForMasterProps', 'waitForMaster', props);
    const { user, certificate } = props;
    const required =
      this.security.encryption.clientAuthentication === ClientAuthentication.REQUIRED;
    if (required && certificate === undefined) {
      refuse({
        prop: 'certificate',
        reason:
          'the release requires client certificates, and without one the application would ' +
          'wait forever',
        allowed: 'a volume mount with the files tls.crt and tls.key',
        fix: "give the pod a certificate, and pass its mount: { certificate: { name: 'tls', mountPath: '/tls' } }",
      });
    }
    const directory = certificate && { name: 'REDIS_TLS_DIR', value: certificate.mountPath };
    return {
      name: `wait-for-${this.release.name}`,
      image: this.release.image,
      command: ['sh', '-c', textFile('network', 'wait-for-master.sh')],
      env: [...this.env({ user }), ...(directory ? [directory] : [])],
      volumeMounts: certificate && [certificate],
      resources: {
        requests: { cpu: k8s.Quantity.fromString('10m'), memory: k8s.Quantity.fromString('16Mi') },
        limits: { memory: k8s.Quantity.fromString('32Mi') },
      },
      securityContext: applicationSecurityContext(this.ids),
    };
  }

  private sentinelEnv(prefix: string, user?: string): k8s.EnvVar[] {
    return [
      { name: `${prefix}REDIS_SENTINELS`, value: this.sentinels.join(',') },
      { name: `${prefix}REDIS_SENTINEL_MASTER`, value: this.masterName },
      { name: `${prefix}REDIS_SENTINEL_HOST`, value: this.address },
      { name: `${prefix}REDIS_SENTINEL_PORT`, value: String(this.sentinelPort) },
      ...this.accountEnv(user, `${prefix}REDIS_`, `${prefix}REDIS_SENTINEL_`),
      ...this.tlsEnv(prefix),
    ];
  }

  private proxyEnv(prefix: string, user?: string): k8s.EnvVar[] {
    if (this.proxy === undefined) {
      refuse({
        prop: 'env.style',
        reason:
          'the release has no proxy, so there is no address for clients without Sentinel support',
        got: 'EnvStyle.PROXY',
        allowed: 'EnvStyle.PROXY in a release with the proxy prop',
        fix: 'set proxy: {} on the release, or leave the style out for a Sentinel-aware client',
      });
    }
    const { username = '', secret } = this.account(user);
    const login = secret ? `${username}:$(${prefix}REDIS_PASSWORD)@` : '';
    const tls = this.proxy.originatesTls ? [] : this.tlsEnv(prefix);
    return [
      { name: `${prefix}REDIS_HOST`, value: this.masterAddress },
      { name: `${prefix}REDIS_PORT`, value: String(this.port) },
      { name: `${prefix}REDIS_REPLICAS_HOST`, value: this.replicasAddress },
      { name: `${prefix}REDIS_REPLICAS_PORT`, value: String(this.port) },
      ...this.accountEnv(user, `${prefix}REDIS_`),
      ...tls,
      // Kubernetes expands the password only if its variable is defined before this one.
      {
        name: `${prefix}REDIS_URL`,
        value: `redis${tls.length > 0 ? 's' : ''}://${login}${this.masterAddress}:${this.port}`,
      },
    ];
  }

  private springEnv(prefix: string, user?: string): k8s.EnvVar[] {
    const spring = `${prefix}SPRING_DATA_REDIS_`;
    const { authority } = this.security.encryption;
    return [
      { name: `${spring}SENTINEL_MASTER`, value: this.masterName },
      { name: `${spring}SENTINEL_NODES`, value: this.sentinels.join(',') },
      ...this.accountEnv(user, spring, `${spring}SENTINEL_`),
      ...(authority
        ? [
            { name: `${spring}SSL_ENABLED`, value: 'true' },
            { name: `${spring}SSL_BUNDLE`, value: 'redis' },
            envFromSecret(
              `${prefix}SPRING_SSL_BUNDLE_PEM_REDIS_TRUSTSTORE_CERTIFICATE`,
              authority.name,
              authority.key,
            ),
          ]
        : []),
    ];
  }

  private tlsEnv(prefix: string): k8s.EnvVar[] {
    const { authority } = this.security.encryption;
    if (!authority) return [];
    return [
      { name: `${prefix}REDIS_TLS`, value: 'true' },
      { name: `${prefix}REDIS_TLS_SERVERNAME`, value: this.tlsServerName },
      envFromSecret(`${prefix}REDIS_TLS_CA`, authority.name, authority.key),
    ];
  }

  /** A user's name and password, by default the first user's. */
  private account(user?: string): { username?: string; secret?: SecretReference } {
    const { users, secret } = this.security.credentials;
    const found = userNamed('user', users, user);
    return found ? { username: found.name, secret: found.secret } : { secret };
  }

  private accountEnv(user: string | undefined, ...prefixes: string[]): k8s.EnvVar[] {
    const { username, secret } = this.account(user);
    const { users, discovery, passwords } = this.security.credentials;
    if (secret === undefined && passwords.length > 0) {
      refuse({
        prop: 'auth.users',
        reason: 'the release has no user for an application to connect as',
        got: [],
        allowed: 'at least one user',
        fix: "add one: Auth.acl({ users: [{ name: 'shop', keys: ['*'] }] })",
      });
    }
    // A Sentinel that requires no password rejects clients that send one.
    const withPassword =
      users.length === 0 && discovery
        ? prefixes.filter((prefix) => !prefix.endsWith('SENTINEL_'))
        : prefixes;
    return withPassword.flatMap((prefix) => [
      ...(username === undefined ? [] : [{ name: `${prefix}USERNAME`, value: username }]),
      ...(secret ? [envFromSecret(`${prefix}PASSWORD`, secret.name, secret.key)] : []),
    ]);
  }
}
