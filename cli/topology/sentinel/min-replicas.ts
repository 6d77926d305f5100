// A scale-down begins by lowering `min-replicas-to-write` in the running servers. If the user then
// goes back to the old file, no pod restarts, and an isolated master would accept writes.

import { filterAsync } from 'es-toolkit/array';
import { ignoreFailure, isReady, type Kubectl, type Pod } from '../../kube';
import { Member, type RenderedRelease } from '../../release';

/** No release that sets `min-replicas-to-write` can scale down to fewer members. */
const FEWEST_MEMBERS = 3;

export async function readLoweredPods(
  kubectl: Kubectl,
  { members, minReplicas }: RenderedRelease,
  pods: readonly Pod[],
): Promise<string[]> {
  if (members <= FEWEST_MEMBERS || minReplicas === 0) return [];
  const names = pods.filter(isReady).map(({ metadata }) => metadata.name);
  return filterAsync(names, async (pod) => {
    const reply = await new Member(kubectl, pod, { seconds: 10 })
      .send('CONFIG', 'GET', 'min-replicas-to-write')
      .catch(ignoreFailure());
    // The reply is the setting's name, followed by its value: `min-replicas-to-write\n1`.
    const value = reply?.match(/\d+$/)?.[0];
    return value !== undefined && Number(value) < minReplicas;
  });
}
