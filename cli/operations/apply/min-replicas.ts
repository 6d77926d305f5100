import { filterAsync } from 'es-toolkit/array';
import { hasNewestRevision, ignoreFailure, isReady } from '../../kube';
import { EXEC_PERMISSION } from '../../topology';
import { connectTo, waitUntilHealthy } from './members';
import type { Group } from './observation';
import type { Context, Task } from './task';

const MIN_REPLICAS = 'min-replicas-to-write';

/**
 * Restores `min-replicas-to-write` in pods that are not replaced. A scale-down begins by lowering
 * it in the running servers, for example from 1 to 0. If the user then interrupts the scale-down
 * and applies the old file, no pod restarts, and the 0 would let an isolated master accept writes.
 */
export async function minReplicasTasks(group: Group): Promise<Task[]> {
  const { context, state } = group;
  const { minReplicas, replicas } = context.release;
  if (state.replacesPods || minReplicas === 0 || replicas === 0) return [];
  const loweredPods = await listLoweredPods(group);
  if (loweredPods.length === 0) return [];
  return [
    {
      text: `Set ${MIN_REPLICAS} back to ${minReplicas} in ${loweredPods.join(', ')}.`,
      title: `Restoring ${MIN_REPLICAS}`,
      needs: [EXEC_PERMISSION],
      run: async () => {
        await waitUntilHealthy(context);
        for (const pod of loweredPods)
          await connectTo(context, pod).configure(MIN_REPLICAS, minReplicas);
      },
    },
  ];
}

/** The ready, up-to-date pods whose servers have a lower value than the release. */
async function listLoweredPods({ context, set, pods }: Group): Promise<string[]> {
  if (set === undefined) return [];
  const names = pods
    .filter((pod) => isReady(pod) && hasNewestRevision(pod, set))
    .map(({ metadata }) => metadata.name);
  return filterAsync(names, (pod) => hasLoweredMinReplicas(context, pod));
}

/** False also if the member does not answer. */
async function hasLoweredMinReplicas(context: Context, pod: string): Promise<boolean> {
  const reply = await connectTo(context, pod)
    .send('CONFIG', 'GET', MIN_REPLICAS)
    .catch(ignoreFailure());
  // The reply is the setting's name, followed by its value: `min-replicas-to-write\n1`.
  const value = reply?.match(/\d+$/)?.[0];
  return value !== undefined && Number(value) < context.release.minReplicas;
}
