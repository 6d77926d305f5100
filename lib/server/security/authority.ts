// The certificate authority (CA) that members and clients trust, and where they read it.

import type { k8s } from '../../core';
import type { SecretReference } from './secret-reference';

export const DEFAULT_CA_KEY = 'ca.crt';

/** The key that holds the CA certificates. Exactly one of the fields is set. */
export interface Authority {
  readonly secret?: SecretReference;
  readonly configMap?: { readonly name: string; readonly key: string };
}

/** The variable that gives an application the CA certificates. */
export function authorityEnv(name: string, { secret, configMap }: Authority): k8s.EnvVar {
  return { name, valueFrom: secret ? { secretKeyRef: secret } : { configMapKeyRef: configMap } };
}

/** The part of a projected volume that has the CA certificates as the file `ca.crt`. */
export function authorityProjection({ secret, configMap }: Authority): k8s.VolumeProjection {
  const project = ({ name, key }: SecretReference) => ({ name, items: [{ key, path: 'ca.crt' }] });
  return secret ? { secret: project(secret) } : { configMap: configMap && project(configMap) };
}
