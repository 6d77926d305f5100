import type { IConstruct } from 'constructs';
import { envFromSecret, k8s, refuse } from '../core';
import {
  applicationSecurityContext,
  ClientAuthentication,
  type Release,
  type SecretReference,
  type SecuritySettings,
  type UserIds,
  userNamed,
} from '../server';
import { type ConnectionSecretKey, connectionSecret } from './connection-secret';
import type { ICommonConnection } from './iconnection';

/** The part of a release's connection that does not depend on its topology. */
export abstract class CommonConnection implements ICommonConnection {
  public readonly serviceName: string;
  public readonly address: string;
  public readonly port: number;
  public readonly username?: string;
  public readonly passwordSecret?: ConnectionSecretKey;
  public readonly caSecret?: ConnectionSecretKey;
  public readonly tlsServerName?: string;

  protected constructor(
    { node }: IConstruct,
    protected readonly release: Release,
    protected readonly security: SecuritySettings,
    private readonly ids: UserIds,
  ) {
    this.serviceName = release.name;
    this.address = release.hostName(release.name);
    this.port = release.redisPort;
    const account = this.account();
    this.username = account.username;
    const { authority } = security.encryption;
    this.passwordSecret = account.secret && connectionSecret(node, account.secret);
    this.caSecret = authority && connectionSecret(node, authority);
    this.tlsServerName = this.caSecret && this.address;
  }

  /** The init container that runs `script` until the release accepts writes. */
  protected waitContainer(
    script: string,
    env: k8s.EnvVar[],
    certificate?: k8s.VolumeMount,
  ): k8s.Container {
    const required =
      this.security.encryption.clientAuthentication === ClientAuthentication.REQUIRED;
    if (required && certificate === undefined) {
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
    const directory = certificate && { name: 'REDIS_TLS_DIR', value: certificate.mountPath };
    return {
      name: `wait-for-${this.release.name}`,
      image: this.release.image,
      command: ['sh', '-c', script],
      env: [...env, ...(directory ? [directory] : [])],
      volumeMounts: certificate && [certificate],
      resources: {
        requests: { cpu: k8s.Quantity.fromString('10m'), memory: k8s.Quantity.fromString('16Mi') },
        limits: { memory: k8s.Quantity.fromString('32Mi') },
      },
      securityContext: applicationSecurityContext(this.ids),
    };
  }

  protected tlsEnv(prefix: string): k8s.EnvVar[] {
    const { authority } = this.security.encryption;
    if (!authority) return [];
    return [
      { name: `${prefix}REDIS_TLS`, value: 'true' },
      { name: `${prefix}REDIS_TLS_SERVERNAME`, value: this.tlsServerName },
      envFromSecret(`${prefix}REDIS_TLS_CA`, authority.name, authority.key),
    ];
  }

  /** A user's name and password, by default the first user's. */
  protected account(user?: string): { username?: string; secret?: SecretReference } {
    const { users, secret } = this.security.credentials;
    const found = userNamed('user', users, user);
    return found ? { username: found.name, secret: found.secret } : { secret };
  }

  protected accountEnv(prefix: string, user?: string): k8s.EnvVar[] {
    const { username, secret } = this.account(user);
    const { passwords } = this.security.credentials;
    if (secret === undefined && passwords.length > 0) {
      refuse({
        prop: 'auth.users',
        reason: 'the release has no user for an application to connect as',
        got: [],
        allowed: 'at least one user',
        fix: "add one: Auth.acl({ users: [{ name: 'shop', keys: ['*'] }] })",
      });
    }
    return [
      ...(username === undefined ? [] : [{ name: `${prefix}USERNAME`, value: username }]),
      ...(secret ? [envFromSecret(`${prefix}PASSWORD`, secret.name, secret.key)] : []),
    ];
  }
}
