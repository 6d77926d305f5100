import type { ApiObjectProps } from 'cdk8s';
import {
  checkArguments,
  checkType,
  type INamedSecret,
  type k8s,
  type PodPart,
  refuse,
  secretName,
  TLS_CA_FILE,
  TLS_PATH,
} from '../../core';
import type { Release } from '../release';
import { buildCertificate, type CertManagerProps, checkCertificate } from './certificate';
import type { SecretReference } from './secret-reference';
import { ClientAuthentication, type TlsProps } from './tls-props';

/** TLS settings for a certificate from an existing Secret. */
export interface TlsFromSecretProps extends TlsProps {
  /**
   * The Secret key that holds the certificate, including any intermediates.
   *
   * @default 'tls.crt'
   * @limit secretKey
   */
  readonly certificateKey?: string;

  /**
   * The Secret key that holds the private key.
   *
   * @default 'tls.key'
   * @limit secretKey
   */
  readonly privateKeyKey?: string;

  /**
   * The Secret key that holds the CA certificate, which members use to verify each other and
   * clients.
   *
   * @default 'ca.crt'
   * @limit secretKey
   */
  readonly caKey?: string;
}

/** The keys in a TLS Secret. */
interface CertificateKeys {
  readonly certificate: string;
  readonly privateKey: string;
  readonly ca: string;
}

const DEFAULT_KEYS: CertificateKeys = {
  certificate: 'tls.crt',
  privateKey: 'tls.key',
  ca: 'ca.crt',
};

/** Where the certificate comes from: an existing Secret, or cert-manager. */
interface CertificateSource {
  readonly keys: CertificateKeys;
  /** Undefined with cert-manager, whose Secret is named after the Certificate. */
  readonly secretName?: string;
  readonly certManager?: CertManagerProps;
}

/**
 * TLS for client, replication, failover, probe and metrics traffic. With TLS enabled, members
 * accept no plaintext connections.
 *
 * All members share one certificate. Members trust every certificate from their CA, whatever its
 * hostnames, so use a private CA rather than a public one.
 */
export class Tls {
  /**
   * Uses the certificate, private key and CA certificate from a Secret in the release's namespace.
   * Pods wait until the Secret exists. A renewed certificate is loaded automatically, without
   * restarting a container of a member.
   *
   * @param secret the Secret or its name
   * @throws if the name or a key is invalid, or applications would receive the private key
   * @see https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/
   * @example
   * new Redis(chart, 'redis', { tls: Tls.fromSecret('redis-tls') });
   */
  public static fromSecret(secret: INamedSecret | string, props: TlsFromSecretProps = {}): Tls {
    checkArguments('Tls.fromSecret', 'tls', { secret });
    checkType('TlsFromSecretProps', 'tls', props);
    const keys = {
      certificate: props.certificateKey ?? DEFAULT_KEYS.certificate,
      privateKey: props.privateKeyKey ?? DEFAULT_KEYS.privateKey,
      ca: props.caKey ?? DEFAULT_KEYS.ca,
    };
    if (keys.ca === keys.privateKey) {
      refuse({
        prop: 'tls.caKey',
        reason: 'the same key as privateKeyKey, so applications would receive the private key',
        got: keys.ca,
        allowed: 'the key of the CA certificate',
        fix: "add the CA certificate to the Secret under its own key, like 'ca.crt'",
      });
    }
    return new Tls(props, { secretName: secretName(secret), keys }, { secret });
  }

  /**
   * Creates the `<name>-tls` Certificate, which cert-manager issues into a Secret of the same name.
   * The certificate covers the hostnames that clients connect to, and the pods' hostnames under the
   * headless Service, such as `redis-0.redis-headless.shop.svc`. The issuer must add `ca.crt` to
   * the Secret, as CA, self-signed and Vault issuers do. A Vault role needs `key_type=ec` and
   * `require_cn=false`, and must allow short names.
   *
   * @throws if the issuer name, a duration, a DNS name or an IP address is invalid
   * @see https://cert-manager.io/docs/usage/certificate/
   * @example
   * const issuerRef = { name: 'redis-ca', kind: 'ClusterIssuer' };
   * new Redis(chart, 'redis', { tls: Tls.certManager({ issuerRef }) });
   */
  public static certManager(props: CertManagerProps): Tls {
    checkCertificate(props);
    return new Tls(props, { keys: DEFAULT_KEYS, certManager: props });
  }

  /**
   * Disables TLS. Passwords and data travel unencrypted.
   *
   * @example
   * new Redis(chart, 'redis', { tls: Tls.none() });
   */
  public static none(): Tls {
    return new Tls({});
  }

  private constructor(
    private readonly props: TlsProps,
    /** Undefined without TLS. */
    private readonly source?: CertificateSource,
    /**
     * The arguments of the static method that created this object. The release checks that any
     * Secret among them is in its own namespace.
     *
     * @internal
     */
    public readonly _given?: object,
  ) {}

  /**
   * False for `Tls.none()`.
   *
   * @internal
   */
  public get _isEnabled(): boolean {
    return this.source !== undefined;
  }

  /**
   * The TLS settings for a release.
   *
   * @internal
   */
  public _encryption(release: Release, extraServices: string[]): EncryptionSettings {
    const { props, source } = this;
    const clientAuthentication = props.clientAuthentication ?? ClientAuthentication.NONE;
    const acceptsRemoteCodeExecution = props.acceptRemoteCodeExecution ?? false;
    if (source === undefined) {
      return { enabled: false, clientAuthentication, acceptsRemoteCodeExecution, podPart: {} };
    }
    const { keys, certManager } = source;
    const name = source.secretName ?? release.certificateName;
    const items = [
      { key: keys.certificate, path: 'tls.crt' },
      { key: keys.privateKey, path: 'tls.key' },
      { key: keys.ca, path: 'ca.crt' },
    ];
    return {
      enabled: true,
      clientAuthentication,
      acceptsRemoteCodeExecution,
      authority: { name, key: keys.ca },
      certificate: certManager && buildCertificate(release, certManager, extraServices),
      podPart: {
        volumes: [{ name: 'tls', secret: { secretName: name, items, defaultMode: 0o440 } }],
        memberMounts: [TLS_MOUNT],
      },
      mount: TLS_MOUNT,
    };
  }
}

/** The resolved `tls` prop. */
export interface EncryptionSettings {
  readonly enabled: boolean;
  readonly clientAuthentication: ClientAuthentication;
  /** Whether the user accepts a server with a known vulnerability. */
  readonly acceptsRemoteCodeExecution: boolean;
  /** The Secret key with the CA certificate; undefined without TLS. */
  readonly authority?: SecretReference;
  /** The manifest of the Certificate; undefined without cert-manager. */
  readonly certificate?: ApiObjectProps;
  /** The volume with the certificate, and its mount. */
  readonly podPart: PodPart;
  /** The certificate's mount, for containers such as the exporter; undefined without TLS. */
  readonly mount?: k8s.VolumeMount;
}

/**
 * Resolves the `tls` prop.
 *
 * @param extraServices the Services that the certificate must cover besides those of the members
 */
export function resolveEncryption(
  release: Release,
  tls: Tls = Tls.none(),
  extraServices: string[] = [],
): EncryptionSettings {
  return tls._encryption(release, extraServices);
}

/**
 * The redis-cli options for connecting to a member; empty without TLS. The client certificate comes
 * last, because library.sh replaces it.
 */
export function cliOptions(
  { enabled, clientAuthentication }: EncryptionSettings,
  { verifyCertificate = true, certificatePath = TLS_PATH } = {},
): string[] {
  if (!enabled) return [];
  const options = ['--tls'];
  if (verifyCertificate) options.push('--cacert', TLS_CA_FILE);
  else options.push('--insecure');
  if (clientAuthentication !== ClientAuthentication.NONE) {
    options.push('--cert', `${certificatePath}/tls.crt`, '--key', `${certificatePath}/tls.key`);
  }
  return options;
}

/** The certificate mount, with fixed filenames. */
const TLS_MOUNT: k8s.VolumeMount = { name: 'tls', mountPath: TLS_PATH, readOnly: true };
