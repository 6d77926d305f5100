import type { IConstruct, Node } from 'constructs';
import { envFromSecret, k8s, refuse } from '../core';
import {
  applicationSecurityContext,
  authorityEnv,
  ClientAuthentication,
  type Release,
  type SecretReference,
  type SecuritySettings,
  selectUser,
  tlsOptions,
  type UserIds,
} from '../server';
import { type ConnectionSecretKey, connectionSecret } from './connection-secret';
import type { ConnectionConfigMapKey, ICommonConnection } from './iconnection';
import { checkPasswordAtSynth } from './password-conflicts';
import { renderWaitScript } from './wait-script';

/** What an application logs in with. Only ACL users have a name. */
interface Account {
  readonly username?: string;
  /** The Secret key with the password; undefined if there is none. */
  readonly secret?: SecretReference;
}

/** The part of a release's connection that does not depend on its topology. */
export abstract class CommonConnection implements ICommonConnection {
  public readonly serviceName: string;
  public readonly port: number;
  public readonly caSecret?: ConnectionSecretKey;
  public readonly caConfigMap?: ConnectionConfigMapKey;
  public readonly tlsServerName?: string;
  // A `#` field is hidden at run time, so printing a connection does not print the whole app.
  readonly #node: Node;

  protected constructor(
    scope: IConstruct,
    protected readonly release: Release,
    protected readonly security: SecuritySettings,
    private readonly userIds: UserIds,
  ) {
    const { node } = scope;
    this.serviceName = release.name;
    this.port = release.redisPort;
    this.#node = node;
    const { authority } = security.encryption;
    this.caSecret = authority?.secret && connectionSecret(node, authority.secret);
    this.caConfigMap = authority?.configMap;
    this.tlsServerName = authority === undefined ? undefined : release.hostName(release.name);
    for (const { secret } of security.credentials.passwords)
      checkPasswordAtSynth(scope, { secret, namespace: release.namespace, release });
  }

  public get username(): string | undefined {
    return this.account().username;
  }

  public get passwordSecret(): ConnectionSecretKey | undefined {
    const { secret } = this.account();
    return secret && connectionSecret(this.#node, secret);
  }

  /** The init container that repeats `readinessCheck` until the release accepts writes. */
  protected waitContainer(
    readinessCheck: string,
    env: k8s.EnvVar[],
    certificate?: k8s.VolumeMount,
  ): k8s.Container {
    const { clientAuthentication } = this.security.encryption;
    // A client of a proxy that originates TLS connects in plaintext.
    const usesTls = env.some(({ name }) => name === 'REDIS_TLS');
    const needsCertificate = usesTls && clientAuthentication === ClientAuthentication.REQUIRED;
    if (needsCertificate && certificate === undefined) {
      refuse({
        prop: 'certificate',
        reason:
          'the release requires client certificates, and without one the application would ' +
          'wait forever',
        allowed: 'a volume mount with the files tls.crt and tls.key',
        fix:
          'give the pod a certificate, and pass its mount: ' +
          "{ certificate: { name: 'tls', mountPath: '/tls' } }",
      });
    }
    return {
      name: `wait-for-${this.release.name}`,
      image: this.release.image,
      command: ['sh', '-c', renderWaitScript(readinessCheck)],
      env: usesTls ? [...env, ...this.waitTlsEnv(certificate)] : env,
      volumeMounts: certificate ? [certificate] : undefined,
      resources: {
        requests: { cpu: k8s.Quantity.fromString('10m'), memory: k8s.Quantity.fromString('16Mi') },
        limits: { memory: k8s.Quantity.fromString('32Mi') },
      },
      securityContext: applicationSecurityContext(this.userIds),
    };
  }

  /** wait.sh pipes the CA to the CLI, because there may be no writable directory for a file. */
  private waitTlsEnv(certificate?: k8s.VolumeMount): k8s.EnvVar[] {
    // It enters the certificate's directory, whose name may have spaces.
    const target = { caFile: '/dev/stdin', certificatePath: certificate && '.' };
    const options = tlsOptions(this.release.engine, target);
    const env = [{ name: 'REDIS_CLI_OPTIONS', value: options.join(' ') }];
    if (certificate) env.push({ name: 'REDIS_TLS_DIR', value: certificate.mountPath });
    return env;
  }

  /** The variables with which a client verifies the members; none without TLS. */
  protected tlsEnv(prefix: string): k8s.EnvVar[] {
    const { authority } = this.security.encryption;
    if (!authority) return [];
    return [
      { name: `${prefix}REDIS_TLS`, value: 'true' },
      { name: `${prefix}REDIS_TLS_SERVERNAME`, value: this.tlsServerName },
      authorityEnv(`${prefix}REDIS_TLS_CA`, authority),
    ];
  }

  /** The account of an ACL user. By default, the shared password, or else the only user. */
  protected account(user?: string): Account {
    const { users, secret } = this.security.credentials;
    const aclUser = secret && user === undefined ? undefined : selectUser(users, user);
    if (aclUser === undefined) return { secret };
    return { username: aclUser.name, secret: aclUser.secret };
  }

  /** The variables `<prefix>USERNAME` and `<prefix>PASSWORD`, as far as the account has them. */
  protected accountEnv(prefix: string, user?: string): k8s.EnvVar[] {
    const { username, secret } = this.account(user);
    const requiresLogin = this.security.credentials.passwords.length > 0;
    if (requiresLogin && secret === undefined) {
      refuse({
        prop: 'auth.users',
        reason: 'the release has no user for an application to connect as',
        got: [],
        allowed: 'at least one user',
        fix: "add one: Auth.acl({ users: [{ name: 'shop', keys: ['*'] }] })",
      });
    }
    const env: k8s.EnvVar[] = [];
    if (username !== undefined) env.push({ name: `${prefix}USERNAME`, value: username });
    if (secret) env.push(envFromSecret(`${prefix}PASSWORD`, secret.name, secret.key));
    return env;
  }
}
