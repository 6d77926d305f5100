import type { CaBundle } from './ca-bundle';

/** Whether clients present a certificate (mutual TLS). */
export enum ClientAuthentication {
  /** Client certificates are not requested. Clients authenticate with a password. */
  NONE = 'no',
  /** A client may present a certificate. An invalid certificate is rejected. */
  OPTIONAL = 'optional',
  /**
   * Clients must present a certificate signed by the release's CA. Members
   * present the release's certificate. The metrics port needs no client certificate; the
   * NetworkPolicy protects it.
   */
  REQUIRED = 'yes',
}

/** TLS settings common to all certificate sources. */
export interface TlsProps {
  /**
   * Where the CA is, if it is not in the certificate's Secret: for trust-manager, or for an issuer
   * that writes no `ca.crt`. Members trust every certificate that any CA in it has signed. They and
   * the proxies load a changed bundle automatically.
   *
   * @default - the CA is in the certificate's Secret
   * @see https://cert-manager.io/docs/trust/trust-manager/
   */
  readonly ca?: CaBundle;

  /**
   * Whether clients present a certificate (mutual TLS).
   *
   * @default ClientAuthentication.NONE
   * @see https://valkey.io/topics/encryption/
   */
  readonly clientAuthentication?: ClientAuthentication;

  /**
   * Whether to allow an engine version with a known remote code execution vulnerability in TLS. By
   * default, such a version is rejected. See docs/how-to/operate.md#security-patches.
   *
   * @default false
   */
  readonly acceptRemoteCodeExecution?: boolean;
}
