import { statSync } from 'node:fs';
import { resolve } from 'node:path';

/**
 * Points kubectl and Helm at the test cluster. The tests create privileged pods and cut off nodes,
 * so they must never fall back to the current context.
 *
 * @throws unless TEST_KUBECONFIG names a file
 */
export default function useTestCluster(): void {
  const file = process.env.TEST_KUBECONFIG;
  if (!file || !statSync(file, { throwIfNoEntry: false })?.isFile()) {
    throw new Error(
      `TEST_KUBECONFIG must name the kubeconfig file of a disposable cluster (got ${file || 'nothing'}). ` +
        'These tests create privileged pods, so they never use your current context',
    );
  }
  process.env.KUBECONFIG = resolve(file);
}
