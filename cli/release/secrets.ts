// Reads the values of Secrets, from a file or from the cluster.

import { ignoreFailure, type Kubectl, type Secret } from '../kube';

/** The API server moves `stringData` into `data`. */
export function asStored({ stringData = {}, ...secret }: Secret): Secret {
  const encoded = Object.entries(stringData).map(([key, text]) => [
    key,
    Buffer.from(String(text)).toString('base64'),
  ]);
  return { ...secret, data: { ...secret.data, ...Object.fromEntries(encoded) } };
}

/** The text of a key; undefined if the Secret or the key does not exist. */
export function secretValue(secret: Secret | undefined, key = ''): string | undefined {
  const encoded = secret && asStored(secret).data?.[key];
  return encoded === undefined ? undefined : Buffer.from(encoded, 'base64').toString();
}

/** Undefined if it does not exist, or if the user may not read it, as many deployers may not. */
export const readSecretIfAllowed = (kubectl: Kubectl, name: string): Promise<Secret | undefined> =>
  kubectl.get('secrets', name, '--show-managed-fields').catch(ignoreFailure('forbidden'));
