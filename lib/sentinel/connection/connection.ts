import type { IConstruct } from 'constructs';
import { checkType, type k8s, refuse, textFile } from '../../core';
import { CommonConnection, type WaitForMasterProps } from '../../network';
import { authorityEnv, type SecuritySettings, type UserIds } from '../../server';
import type { ProxySettings } from '../proxy';
import type { SentinelRelease } from '../release';
import { type EnvProps, EnvStyle, type IConnection } from './iconnection';

/** A release's connection, derived from its settings. */
export class Connection extends CommonConnection implements IConnection {
  public readonly masterAddress?: string;
  public readonly replicasAddress?: string;

  /**
   * @param proxy the proxy of the release; undefined if it has none
   * @param databases how many databases the servers have; unknown for a release of another app
   */
  public constructor(
    scope: IConstruct,
    protected override readonly release: SentinelRelease,
    security: SecuritySettings,
    ids: UserIds,
    private readonly proxy?: ProxySettings,
    private readonly databases = Number.POSITIVE_INFINITY,
  ) {
    super(scope, release, security, ids);
    const { hasMasterService, masterServiceName } = release;
    this.masterAddress = hasMasterService ? release.hostName(masterServiceName) : undefined;
    this.replicasAddress = proxy && release.hostName(release.replicasServiceName);
  }

  public get sentinelHost(): string {
    this.checkHasSentinel('connection.sentinelHost');
    return this.release.hostName(this.serviceName);
  }

  public get sentinelPort(): number {
    this.checkHasSentinel('connection.sentinelPort');
    return this.release.sentinelPort;
  }

  public get masterName(): string {
    this.checkHasSentinel('connection.masterName');
    return this.release.masterName;
  }

  public get sentinels(): string[] {
    this.checkHasSentinel('connection.sentinels');
    const { release } = this;
    return release.memberNames.map((member) => `${release.hostName(member)}:${this.sentinelPort}`);
  }

  public env(props: EnvProps = {}): k8s.EnvVar[] {
    checkType('EnvProps', 'env', props);
    const { style = this.onlyStyle(), user, prefix = '', database, url } = props;
    checkUrlIsUsed(style, url);
    // Synth can't see whether a password would break the URL, so the user must ask for that one.
    const hasUrl = url ?? this.account(user).secret === undefined;
    const databaseEnv = (name: string) => this.databaseEnv(`${prefix}${name}`, database);
    switch (style) {
      case EnvStyle.HOST:
        return [
          ...this.hostEnv(prefix, user),
          ...(hasUrl ? [this.urlVariable(prefix, user, database)] : []),
          ...databaseEnv('REDIS_DB'),
        ];
      case EnvStyle.SPRING:
        return [...this.springEnv(prefix, user), ...databaseEnv('SPRING_DATA_REDIS_DATABASE')];
      default:
        return [...this.sentinelEnv(prefix, user), ...databaseEnv('REDIS_DB')];
    }
  }

  public envVariables(props: EnvProps = {}): { [name: string]: k8s.EnvVar } {
    return Object.fromEntries(this.env(props).map((variable) => [variable.name, variable]));
  }

  public waitForMaster(props: WaitForMasterProps = {}): k8s.Container {
    checkType('WaitForMasterProps', 'waitForMaster', props);
    return this.waitContainerFor(undefined, props);
  }

  /** Whether a client of this style connects to `masterAddress`, instead of asking Sentinel. */
  public usesHost(style?: EnvStyle): boolean {
    return this.masterAddress !== undefined && style !== EnvStyle.SENTINEL;
  }

  /** The init container, which finds the master in the same way as a client of this style. */
  public waitContainerFor(style: EnvStyle | undefined, props: WaitForMasterProps): k8s.Container {
    const { user, certificate } = props;
    const env = this.usesHost(style) ? this.hostEnv('', user) : this.sentinelEnv('', user);
    const script = textFile('sentinel/connection', 'wait-for-master.sh');
    return this.waitContainer(script, env, certificate);
  }

  /** With a default for both, adding the proxy would take an application's variables away. */
  private onlyStyle(): EnvStyle {
    if (this.masterAddress === undefined) return EnvStyle.SENTINEL;
    if (!this.release.hasSentinel) return EnvStyle.HOST;
    return refuse({
      prop: 'env.style',
      reason: 'the release has both a host and Sentinel, so the application must choose one',
      allowed: 'EnvStyle.HOST, EnvStyle.SENTINEL or EnvStyle.SPRING',
      fix:
        'pass { style: EnvStyle.SENTINEL } to keep the REDIS_SENTINEL variables of a release ' +
        'without a proxy, or { style: EnvStyle.HOST } to keep the REDIS_HOST of one server',
    });
  }

  private databaseEnv(name: string, database?: number): k8s.EnvVar[] {
    if (database === undefined) return [];
    if (database < this.databases) return [{ name, value: String(database) }];
    return refuse({
      prop: 'database',
      reason: 'the release has no such database',
      got: database,
      allowed: `0 to ${this.databases - 1}`,
      fix: `use a lower number, or set redisConfig: { databases: ${database + 1} }`,
    });
  }

  private checkHasSentinel(prop: string): void {
    if (this.release.hasSentinel) return;
    refuse({
      prop,
      reason: 'the release is one server, which has no Sentinel',
      got: 'members: 1',
      allowed: 'Sentinel with 3, 5, 7 or 9 members',
      fix:
        'connect to connection.masterAddress, as connect() does by default, or use members: 3, ' +
        'with development: true on a laptop',
    });
  }

  /** If the proxy originates TLS, its clients connect in plaintext. */
  private get hostUsesTls(): boolean {
    return this.security.encryption.enabled && !this.proxy?.originatesTls;
  }

  private sentinelEnv(prefix: string, user?: string): k8s.EnvVar[] {
    this.checkHasSentinel('env.style');
    return [
      { name: `${prefix}REDIS_SENTINELS`, value: this.sentinels.join(',') },
      { name: `${prefix}REDIS_SENTINEL_MASTER`, value: this.masterName },
      { name: `${prefix}REDIS_SENTINEL_HOST`, value: this.sentinelHost },
      { name: `${prefix}REDIS_SENTINEL_PORT`, value: String(this.sentinelPort) },
      ...this.redisAndSentinelLoginEnv(`${prefix}REDIS_`, user),
      ...this.tlsEnv(prefix),
    ];
  }

  /** One server and a proxy give the same variables, so that growth restarts no application. */
  private hostEnv(prefix: string, user?: string): k8s.EnvVar[] {
    if (this.masterAddress === undefined) {
      refuse({
        prop: 'env.style',
        reason:
          'the release has no proxy, so there is no address for clients without Sentinel support',
        got: 'EnvStyle.HOST',
        allowed: 'EnvStyle.HOST with the proxy setting, or with one member',
        fix: 'set proxy: {} on the release, or leave the style out for a Sentinel-aware client',
      });
    }
    return [
      { name: `${prefix}REDIS_HOST`, value: this.masterAddress },
      { name: `${prefix}REDIS_PORT`, value: String(this.port) },
      ...this.accountEnv(`${prefix}REDIS_`, user),
      ...(this.hostUsesTls ? this.tlsEnv(prefix) : []),
    ];
  }

  /** It must follow the password's variable, or Kubernetes would not expand `$(NAME)`. */
  private urlVariable(prefix: string, user?: string, database?: number): k8s.EnvVar {
    // With an empty username in a URL, redis-cli gets WRONGPASS.
    const { username = 'default', secret } = this.account(user);
    const credentials = secret ? `${username}:$(${prefix}REDIS_PASSWORD)@` : '';
    const scheme = this.hostUsesTls ? 'rediss' : 'redis';
    const path = database === undefined ? '' : `/${database}`;
    return {
      name: `${prefix}REDIS_URL`,
      value: `${scheme}://${credentials}${this.masterAddress}:${this.port}${path}`,
    };
  }

  private springEnv(prefix: string, user?: string): k8s.EnvVar[] {
    const springPrefix = `${prefix}SPRING_DATA_REDIS_`;
    if (this.masterAddress !== undefined) {
      return [
        { name: `${springPrefix}HOST`, value: this.masterAddress },
        { name: `${springPrefix}PORT`, value: String(this.port) },
        ...this.accountEnv(springPrefix, user),
        ...(this.hostUsesTls ? this.springTlsEnv(prefix) : []),
      ];
    }
    return [
      { name: `${springPrefix}SENTINEL_MASTER`, value: this.masterName },
      { name: `${springPrefix}SENTINEL_NODES`, value: this.sentinels.join(',') },
      ...this.redisAndSentinelLoginEnv(springPrefix, user),
      ...this.springTlsEnv(prefix),
    ];
  }

  /** The variables that define an SSL bundle named `redis`, and make Spring Boot use it. */
  private springTlsEnv(prefix: string): k8s.EnvVar[] {
    const { authority } = this.security.encryption;
    if (!authority) return [];
    return [
      { name: `${prefix}SPRING_DATA_REDIS_SSL_ENABLED`, value: 'true' },
      { name: `${prefix}SPRING_DATA_REDIS_SSL_BUNDLE`, value: 'redis' },
      authorityEnv(`${prefix}SPRING_SSL_BUNDLE_PEM_REDIS_TRUSTSTORE_CERTIFICATE`, authority),
    ];
  }

  /** The username and password variables for Redis and, if it needs them, for Sentinel. */
  private redisAndSentinelLoginEnv(prefix: string, user?: string): k8s.EnvVar[] {
    const redisLoginEnv = this.accountEnv(prefix, user);
    // With passwordless discovery, only ACL users may log in to Sentinel.
    const sentinelRejectsPasswords =
      this.account(user).username === undefined && this.release.passwordlessDiscovery;
    if (sentinelRejectsPasswords) return redisLoginEnv;
    return [...redisLoginEnv, ...this.accountEnv(`${prefix}SENTINEL_`, user)];
  }
}

function checkUrlIsUsed(style: EnvStyle, url?: boolean): void {
  if (url === undefined || style === EnvStyle.HOST) return;
  refuse({
    prop: 'env.url',
    reason: 'this style has no REDIS_URL',
    got: url,
    allowed: 'url with EnvStyle.HOST',
    fix: 'leave it out',
  });
}
