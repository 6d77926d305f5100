import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { join } from 'node:path';
import type { TlsOptions } from '../load';

/** The names and uses of a certificate. */
export interface CertificateProps {
  /** The name or the IP address that clients verify. */
  readonly name: string;
  readonly serial: number;
  /** @default 1 */
  readonly days?: number;
  /** The size of an RSA key, which makes handshakes slower. @default - an ECDSA key */
  readonly rsaBits?: number;
}

/** The three files of a Secret. */
export interface CertificateFiles {
  readonly 'tls.crt': string;
  readonly 'tls.key': string;
  readonly 'ca.crt': string;
}

/** A test authority, which signs with openssl. */
export class Authority {
  readonly certificate: string;
  private readonly folder: string;

  constructor(folder: string, name = 'authority') {
    this.folder = join(folder, name);
    mkdirSync(this.folder);
    this.key('ca.key');
    this.certificate = this.openssl(
      'req',
      '-x509',
      '-new',
      '-key',
      'ca.key',
      '-days',
      '2',
      '-subj',
      `/CN=${name}`,
      // Python 3.13 and later refuse a CA without it.
      '-addext',
      'keyUsage=keyCertSign',
    );
    writeFileSync(join(this.folder, 'ca.crt'), this.certificate);
  }

  sign({ name, serial, days = 1, rsaBits }: CertificateProps): CertificateFiles {
    const names = [`${isIP(name) ? 'IP' : 'DNS'}:${name}`, 'DNS:localhost', 'IP:127.0.0.1'].join(
      ',',
    );
    writeFileSync(
      join(this.folder, 'extensions'),
      `subjectAltName=${names}\nextendedKeyUsage=serverAuth,clientAuth\n`,
    );
    const key = this.key('tls.key', rsaBits);
    writeFileSync(
      join(this.folder, 'request'),
      this.openssl('req', '-new', '-key', 'tls.key', '-subj', `/CN=${name}`),
    );
    const signing = [
      '-CA',
      'ca.crt',
      '-CAkey',
      'ca.key',
      '-set_serial',
      String(serial),
      '-days',
      String(days),
      '-extfile',
      'extensions',
    ];
    return {
      'tls.crt': this.openssl('x509', '-req', '-in', 'request', ...signing),
      'tls.key': key,
      'ca.crt': this.certificate,
    };
  }

  /** The TLS options of a client of the release, which has a certificate and verifies the name. */
  client(servername: string): TlsOptions {
    const own = this.sign({ name: 'client', serial: 1000 });
    return { ca: this.certificate, cert: own['tls.crt'], key: own['tls.key'], servername };
  }

  private key(file: string, rsaBits?: number): string {
    const key = rsaBits
      ? this.openssl('genrsa', String(rsaBits))
      : this.openssl('ecparam', '-name', 'prime256v1', '-genkey', '-noout');
    writeFileSync(join(this.folder, file), key);
    return key;
  }

  private openssl(...words: string[]): string {
    return execFileSync('openssl', words, {
      cwd: this.folder,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
    });
  }
}
