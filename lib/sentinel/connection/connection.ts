import type { IConstruct } from 'constructs';
import { checkType, envFromSecret, type k8s, refuse, textFile } from '../../core';
import { CommonConnection, type WaitForMasterProps } from '../../network';
import type { SecuritySettings, UserIds } from '../../server';
import type { ProxySettings } from '../proxy';
import type { SentinelRelease } from '../release';
import { type EnvProps, EnvStyle, type IConnection } from './iconnection';

/** A release's connection, derived from its settings. */
export class Connection extends CommonConnection implements IConnection {
  public readonly sentinelPort: number;
  public readonly masterName: string;
  public readonly masterAddress?: string;
  public readonly replicasAddress?: string;

  /** @param proxy the proxy of the release; undefined if it has none */
  public constructor(
    scope: IConstruct,
    protected override readonly release: SentinelRelease,
    security: SecuritySettings,
    ids: UserIds,
    private readonly proxy?: ProxySettings,
  ) {
    super(scope, release, security, ids);
    this.sentinelPort = release.sentinelPort;
    this.masterName = release.masterName;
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
    switch (style) {
      case EnvStyle.PROXY:
        return this.proxyEnv(prefix, user);
      case EnvStyle.SPRING:
        return this.springEnv(prefix, user);
      default:
        return this.sentinelEnv(prefix, user);
    }
  }

  public envVariables(props: EnvProps = {}): { [name: string]: k8s.EnvVar } {
    return Object.fromEntries(this.env(props).map((variable) => [variable.name, variable]));
  }

  public waitForMaster(props: WaitForMasterProps = {}): k8s.Container {
    checkType('WaitForMasterProps', 'waitForMaster', props);
    const script = textFile('sentinel/connection', 'wait-for-master.sh');
    return this.waitContainer(script, this.env({ user: props.user }), props.certificate);
  }

  private sentinelEnv(prefix: string, user?: string): k8s.EnvVar[] {
    return [
      { name: `${prefix}REDIS_SENTINELS`, value: this.sentinels.join(',') },
      { name: `${prefix}REDIS_SENTINEL_MASTER`, value: this.masterName },
      { name: `${prefix}REDIS_SENTINEL_HOST`, value: this.address },
      { name: `${prefix}REDIS_SENTINEL_PORT`, value: String(this.sentinelPort) },
      ...this.redisAndSentinelLoginEnv(`${prefix}REDIS_`, user),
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
        allowed: 'EnvStyle.PROXY in a release with the proxy setting',
        fix: 'set proxy: {} on the release, or leave the style out for a Sentinel-aware client',
      });
    }
    const { username = '', secret } = this.account(user);
    // `$(NAME)` is a reference to another environment variable, which Kubernetes expands.
    const urlCredentials = secret ? `${username}:$(${prefix}REDIS_PASSWORD)@` : '';
    // If the proxy originates TLS, its clients connect in plaintext.
    const tlsEnv = this.proxy.originatesTls ? [] : this.tlsEnv(prefix);
    const scheme = tlsEnv.length > 0 ? 'rediss' : 'redis';
    return [
      { name: `${prefix}REDIS_HOST`, value: this.masterAddress },
      { name: `${prefix}REDIS_PORT`, value: String(this.port) },
      { name: `${prefix}REDIS_REPLICAS_HOST`, value: this.replicasAddress },
      { name: `${prefix}REDIS_REPLICAS_PORT`, value: String(this.port) },
      ...this.accountEnv(`${prefix}REDIS_`, user),
      ...tlsEnv,
      // Kubernetes expands the password only if its variable is defined before this one.
      {
        name: `${prefix}REDIS_URL`,
        value: `${scheme}://${urlCredentials}${this.masterAddress}:${this.port}`,
      },
    ];
  }

  private springEnv(prefix: string, user?: string): k8s.EnvVar[] {
    const springPrefix = `${prefix}SPRING_DATA_REDIS_`;
    return [
      { name: `${springPrefix}SENTINEL_MASTER`, value: this.masterName },
      { name: `${springPrefix}SENTINEL_NODES`, value: this.sentinels.join(',') },
      ...this.redisAndSentinelLoginEnv(springPrefix, user),
      ...this.springTlsEnv(prefix),
    ];
  }

  /** The variables that define an SSL bundle named `redis`, and make Spring Boot use it. */
  private springTlsEnv(prefix: string): k8s.EnvVar[] {
    const caSecret = this.security.encryption.authority;
    if (!caSecret) return [];
    return [
      { name: `${prefix}SPRING_DATA_REDIS_SSL_ENABLED`, value: 'true' },
      { name: `${prefix}SPRING_DATA_REDIS_SSL_BUNDLE`, value: 'redis' },
      envFromSecret(
        `${prefix}SPRING_SSL_BUNDLE_PEM_REDIS_TRUSTSTORE_CERTIFICATE`,
        caSecret.name,
        caSecret.key,
      ),
    ];
  }

  /** The username and password variables for Redis and, if it needs them, for Sentinel. */
  private redisAndSentinelLoginEnv(prefix: string, user?: string): k8s.EnvVar[] {
    const { users } = this.security.credentials;
    const redisLoginEnv = this.accountEnv(prefix, user);
    // With passwordless discovery and no ACL users, clients must not log in to Sentinel.
    const sentinelRejectsPasswords = users.length === 0 && this.release.passwordlessDiscovery;
    if (sentinelRejectsPasswords) return redisLoginEnv;
    return [...redisLoginEnv, ...this.accountEnv(`${prefix}SENTINEL_`, user)];
  }
}
