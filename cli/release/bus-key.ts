// The key of a cluster's bus: a private key, and a self-signed certificate that never expires.

import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto';
import { BUS_KEY_VOLUME, RUN_PATH } from '../../lib/internal';
import type { PodSpec } from '../kube';

/** The copy that a pod has started with. */
export const LOADED_BUS_KEY = `${RUN_PATH}/bus-*.pem`;

/** Undefined if the pod has no such key. */
export function findBusKey(pod: PodSpec): { secret: string; key?: string } | undefined {
  const secret = pod.volumes?.find(({ name }) => name === BUS_KEY_VOLUME)?.secret;
  return secret && { secret: secret.secretName ?? '', key: secret.items?.[0]?.key };
}

/** The arguments for kubectl that print the key of a running pod. */
export function printBusKeyArguments(pod: string): string[] {
  return ['exec', pod, '-c', 'redis', '--', 'sh', '-c', `cat ${LOADED_BUS_KEY}`];
}

const TAGS = {
  integer: 0x02,
  bitString: 0x03,
  objectId: 0x06,
  text: 0x0c,
  shortTime: 0x17,
  longTime: 0x18,
  sequence: 0x30,
  set: 0x31,
};

/** One value in the encoding DER, of less than 64 KiB. */
function encode(type: keyof typeof TAGS, ...parts: Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const bytes = length < 256 ? [length] : [length >> 8, length & 0xff];
  const prefix = length < 128 ? [] : [0x80 + bytes.length];
  return Buffer.concat([Buffer.of(TAGS[type], ...prefix, ...bytes), content]);
}

const COMMON_NAME = encode('objectId', Buffer.from('550403', 'hex'));
const ECDSA_WITH_SHA256 = encode('objectId', Buffer.from('2a8648ce3d040302', 'hex'));

/** As PEM. Node.js cannot write certificates, so this has the fields of RFC 5280, 4.1. */
export function generateBusKey(): string {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const algorithm = encode('sequence', ECDSA_WITH_SHA256);
  const commonName = encode('sequence', COMMON_NAME, encode('text', Buffer.from('bus')));
  const name = encode('sequence', encode('set', commonName));
  const serialNumber = encode('integer', Buffer.of(1));
  // From 1970, whatever a node's clock says, until the date that stands for "no end".
  const validity = encode(
    'sequence',
    encode('shortTime', Buffer.from('700101000000Z')),
    encode('longTime', Buffer.from('99991231235959Z')),
  );
  const subjectKey = publicKey.export({ type: 'spki', format: 'der' });
  const fields = encode('sequence', serialNumber, algorithm, name, validity, name, subjectKey);
  const signature = encode('bitString', Buffer.of(0), sign('sha256', fields, privateKey));
  const certificate = new X509Certificate(encode('sequence', fields, algorithm, signature));
  return `${privateKey.export({ type: 'pkcs8', format: 'pem' })}${certificate}`;
}
