// A credential plugin prompts on kubectl's standard error, and reads its standard input if that is a
// terminal: refreshCredsLocked in client-go 0.37, plugin/pkg/client/auth/exec/exec.go. Our other
// calls use pipes, so they rely on the token that the plugin keeps after this one.

import type { Writable } from 'node:stream';
import type { Kubectl } from './kubectl';
import { ignoreFailure } from './kubectl-error';

/** The time that a person gets to log in. */
const LOGIN_SECONDS = 300;

/**
 * Lets the user answer the credential plugin of their kubeconfig, if it has one.
 *
 * @throws KubectlError if the login fails, or the cluster does not answer
 */
export async function logIn(kubectl: Kubectl, prompts: Writable): Promise<void> {
  const options = { prompts, seconds: LOGIN_SECONDS };
  // The kubectl of gcloud (1.32.4-dispatcher) already runs the plugin here.
  const config = await kubectl.config(options).catch(ignoreFailure());
  if (config?.users?.[0]?.user?.exec === undefined) return;
  // One request: a command with discovery would prompt again after each failure.
  await kubectl
    .run(['auth', 'whoami'], options)
    .catch(ignoreFailure('forbidden', 'not found', 'other'));
}
