// A pod is available once it has been ready for the StatefulSet's `minReadySeconds`. From
// Kubernetes 1.37 on, a rollout deletes all outdated pods that are not available, at once.

import type { Kubectl, StatefulSet } from '../kube';
import { waitFor } from '../wait';
import { releaseSelector } from './discovery';

/** Several times `minReadySeconds`, because the controller may be slow to report. */
const TIMEOUT_SECONDS = 60;

/**
 * Waits until the members that are ready are also available. It does not wait for an unready member,
 * and gives up on one that keeps restarting, because the next change may be what repairs them.
 */
export async function waitUntilAvailable(kubectl: Kubectl, name: string): Promise<void> {
  await waitFor(TIMEOUT_SECONDS, async () => {
    const sets = await kubectl.list('statefulsets.apps', releaseSelector(name));
    return !sets.some(hasNewlyReadyPods);
  });
}

function hasNewlyReadyPods({ status }: StatefulSet): boolean {
  return (status?.availableReplicas ?? 0) < (status?.readyReplicas ?? 0);
}
