import type { Kubectl } from './kubectl';
import { KubectlError } from './kubectl-error';

/** @param permission the arguments for `kubectl auth can-i`, such as `delete pods` */
export async function isAllowed(kubectl: Kubectl, permission: string): Promise<boolean> {
  try {
    await kubectl.run(['auth', 'can-i', ...permission.split(' ')]);
    return true;
  } catch (error) {
    if (error instanceof KubectlError && error.stdout.startsWith('no')) return false;
    throw error;
  }
}
