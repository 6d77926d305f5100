import type { k8s } from './k8s';

/**
 * An environment variable from a pod field (downward API), such as `metadata.name`. It includes the
 * `apiVersion` that the API server would add, so that server-side apply shows no diff.
 */
export function envFromField(name: string, fieldPath: string): k8s.EnvVar {
  return { name, valueFrom: { fieldRef: { apiVersion: 'v1', fieldPath } } };
}

/** An environment variable from a Secret key. */
export function envFromSecret(name: string, secret: string, key: string): k8s.EnvVar {
  return { name, valueFrom: { secretKeyRef: { name: secret, key } } };
}
