// The cluster bus has no password, and whoever speaks on it can take over slots. With TLS, it asks
// each peer for a certificate. So a release that has a password but no TLS uses TLS for the bus alone.

import { type PodPart, refuse } from '../core';
import { type SecuritySettings, suggestUpgrade } from '../server';
import type { ClusterRelease } from './release';

export const BUS_KEY_VOLUME = 'bus-key';

/** The key in the Secret, and its file: a private key and its self-signed certificate, as PEM. */
export const BUS_KEY_FILE = 'bus.pem';

/** bus.sh has the same path. */
export const BUS_KEY_PATH = '/run/secrets/bus';

export const busSecretName = (release: string) => `${release}-bus`;

export interface BusSettings {
  /** Whether the bus has a key of its own. */
  readonly hasKey: boolean;
  /** Whether any pod that reaches the port can join. */
  readonly isOpen: boolean;
  readonly podPart: PodPart;
}

/** @throws if the bus needs TLS, and the server's TLS has a known vulnerability */
export function resolveBus(
  release: ClusterRelease,
  { credentials, encryption }: SecuritySettings,
): BusSettings {
  if (encryption.enabled || credentials.mode === 'none')
    return { hasKey: false, isOpen: !encryption.enabled, podPart: {} };
  checkVulnerability(release);
  const secret = {
    secretName: busSecretName(release.name),
    items: [{ key: BUS_KEY_FILE, path: BUS_KEY_FILE }],
    defaultMode: 0o440,
  };
  const podPart = {
    volumes: [{ name: BUS_KEY_VOLUME, secret }],
    redisMounts: [{ name: BUS_KEY_VOLUME, mountPath: BUS_KEY_PATH, readOnly: true }],
  };
  return { hasKey: true, isOpen: false, podPart };
}

function checkVulnerability({ engine }: ClusterRelease): void {
  const { family, version, _knownVulnerability: vulnerability } = engine;
  if (vulnerability === undefined) return;
  refuse({
    prop: 'engine.version',
    reason:
      `the cluster bus uses TLS, and ${family} ${version} has ${vulnerability.name}: ` +
      vulnerability.problem,
    got: version,
    allowed: `a version with the fix, such as ${family} ${vulnerability.patchedVersions.join(', ')}`,
    fix: `use ${suggestUpgrade(engine)}`,
  });
}
