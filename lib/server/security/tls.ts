import type { ApiObjectProps } from 'cdk8s';
import {
  checkArguments,
  checkType,
  type INamedSecret,
  type k8s,
  type PodPart,
  refuse,
  secretName,
  TLS_PATH,
} from '../../core';
import type { Release } from '../release';
import { type Authority, authorityProjection, DEFAULT_CA_KEY } from './authority';
import { buildCertificate, type CertManagerProps, checkCertificate } from './certificate';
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
   * @constraint not together with `ca`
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
  ca: DEFAULT_CA_KEY,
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
    checkCa(props, keys);
    return new Tls(props, { secretName: secretName(secret), keys }, { secret, ca: props.ca });
  }

  /**
   * Creates the `<name>-tls` Certificate, which cert-manager issues into a Secret of the same name.
   * The certificate covers the hostnames that clients connect to, and the pods' hostnames under the
   * headless Service, such as `redis-0.redis-headless.shop.svc`. Set `ca`, unless the issuer adds
   * `ca.crt` to the Secret, as CA, self-signed and Vault issuers do. A Vault role needs
   * `key_type=ec` and `require_cn=false`, and must allow short names.
   *
   * @throws if the issuer name, a duration, a DNS name or an IP address is invalid
   * @see https://cert-manager.io/docs/usage/certificate/
   * @example
   * const issuerRef = { name: 'redis-ca', kind: 'ClusterIssuer' };
   * new Redis(chart, 'redis', { tls: Tls.certManager({ issuerRef }) });
   */
  public static certManager(props: CertManagerProps): Tls {
    checkCertificate(props);
    checkCa(props, DEFAULT_KEYS);
    return new Tls(props, { keys: DEFAULT_KEYS, certManager: props }, { ca: props.ca });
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
    const bundle = props.ca?._authority;
    const name = source.secretName ?? release.certificateName;
    return {
      enabled: true,
      clientAuthentication,
      acceptsRemoteCodeExecution,
      secretName: name,
      authority: bundle ?? { secret: { name, key: keys.ca } },
      hasCaBundle: bundle !== undefined,
      certificate: certManager && buildCertificate(release, certManager, extraServices),
      podPart: { volumes: [tlsVolume(name, keys, bundle)], memberMounts: [TLS_MOUNT] },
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
  /** The name of the Secret with the certificate; undefined without TLS. */
  readonly secretName?: string;
  /** Where the CA certificates are; undefined without TLS. */
  readonly authority?: Authority;
  /** Whether `ca` is set, so that the CAs change independently of the certificate. */
  readonly hasCaBundle?: boolean;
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

function checkCa({ ca, caKey }: TlsFromSecretProps, keys: CertificateKeys): void {
  if (ca !== undefined && caKey !== undefined) {
    refuse({
      prop: 'tls.caKey',
      reason: "with ca, the CA is not read from the certificate's Secret",
      got: caKey,
      allowed: 'either ca or caKey',
      fix: 'leave it out, and name the key in ca',
    });
  }
  const keyInSecret = ca === undefined ? keys.ca : ca._authority.secret?.key;
  if (keyInSecret !== keys.privateKey) return;
  refuse({
    prop: ca === undefined ? 'tls.caKey' : 'tls.ca.key',
    reason: 'the same key as privateKeyKey, so applications would receive the private key',
    got: keyInSecret,
    allowed: 'the key of the CA certificate',
    fix: "add the CA certificate to the Secret under its own key, like 'ca.crt'",
  });
}

/** The volume with the files tls.crt, tls.key and ca.crt. */
function tlsVolume(name: string, keys: CertificateKeys, bundle?: Authority): k8s.Volume {
  const defaultMode = 0o440;
  const pair = [
    { key: keys.certificate, path: 'tls.crt' },
    { key: keys.privateKey, path: 'tls.key' },
  ];
  if (bundle === undefined) {
    const items = [...pair, { key: keys.ca, path: 'ca.crt' }];
    return { name: TLS_MOUNT.name, secret: { secretName: name, items, defaultMode } };
  }
  const sources = [{ secret: { name, items: pair } }, authorityProjection(bundle)];
  return { name: TLS_MOUNT.name, projected: { defaultMode, sources } };
}

/** The certificate mount, with fixed filenames. */
const TLS_MOUNT: k8s.VolumeMount = { name: 'tls', mountPath: TLS_PATH, readOnly: true };
