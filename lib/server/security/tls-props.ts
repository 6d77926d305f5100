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
