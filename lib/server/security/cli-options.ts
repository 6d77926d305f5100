// The TLS options of redis-cli and valkey-cli, for every script, probe and init container.

import { RUN_PATH, TLS_CA_FILE, TLS_PATH } from '../../core';
import { type Engine, hasQuirk, VERIFIES_NAMES } from '../engine';
import type { EncryptionSettings } from './tls';
import { ClientAuthentication } from './tls-props';

/** How the CLI connects to a server. */
export interface TlsTarget {
  /** The file with the CA certificates. Without it, the CLI accepts any certificate. */
  readonly caFile?: string;
  /**
   * Whether the certificate must name the dialed host, if this version of the CLI can check that.
   * A member's never does, because it is dialed by an address that Kubernetes assigns later.
   */
  readonly checksName?: boolean;
  /** The name to send in the handshake (SNI). */
  readonly serverName?: string;
  /** The directory with the client's tls.crt and tls.key, if it presents a certificate. */
  readonly certificatePath?: string;
}

export type MemberEncryption = Pick<EncryptionSettings, 'enabled' | 'clientAuthentication'>;

/** Where the scripts keep the certificate and key that a container's server has loaded. */
const LOADED_TLS_PATH = `${RUN_PATH}/tls`;

/** The client certificate comes last, because library.sh replaces it. */
export function tlsOptions(engine: Engine, target: TlsTarget): string[] {
  const { caFile, checksName = false, serverName, certificatePath } = target;
  const options = ['--tls'];
  if (serverName !== undefined) options.push('--sni', serverName);
  if (caFile === undefined) {
    options.push('--insecure');
  } else {
    options.push('--cacert', caFile);
    if (!checksName && hasQuirk(engine, VERIFIES_NAMES)) options.push('--no-verify-hostname');
  }
  if (certificatePath !== undefined) {
    options.push('--cert', `${certificatePath}/tls.crt`, '--key', `${certificatePath}/tls.key`);
  }
  return options;
}

/** The options with which a script connects to a member; empty without TLS. */
export function cliOptions(engine: Engine, encryption: MemberEncryption): string[] {
  if (!encryption.enabled) return [];
  const certificatePath = asksForCertificate(encryption) ? TLS_PATH : undefined;
  return tlsOptions(engine, { caFile: TLS_CA_FILE, certificatePath });
}

/**
 * The options of a liveness probe; empty without TLS. An expired certificate is no reason to kill a
 * server. Nor is a renewed one with the wrong key, so the probe presents the loaded one.
 */
export function probeOptions(engine: Engine, encryption: MemberEncryption): string[] {
  if (!encryption.enabled) return [];
  const certificatePath = asksForCertificate(encryption) ? LOADED_TLS_PATH : undefined;
  return tlsOptions(engine, { certificatePath });
}

function asksForCertificate({ clientAuthentication }: MemberEncryption): boolean {
  return clientAuthentication !== ClientAuthentication.NONE;
}
