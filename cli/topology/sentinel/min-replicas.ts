// A scale-down begins by lowering `min-replicas-to-write` in the running servers. If the user then
// goes back to the old file, no pod restarts, and an isolated master would accept writes.

import { filterAsync } from 'es-toolkit/array';
import { ignoreFailure, isReady, type Kubectl, type Pod } from '../../kube';
import { Member, type RenderedRelease } from '../../release';
import { configureActions, replacesPods } from '../change';
import type { Step } from '../step-types';
import type { Change } from '../topology';

/** No release that sets `min-replicas-to-write` can scale down to fewer members. */
const FEWEST_MEMBERS = 3;

const mayBeLowered = ({ members, minReplicas }: RenderedRelease): boolean =>
  members > FEWEST_MEMBERS && minReplicas > 0;

export async function readLoweredPods(
  kubectl: Kubectl,
  release: RenderedRelease,
  pods: readonly Pod[],
): Promise<string[]> {
  if (!mayBeLowered(release)) return [];
  const names = pods.filter(isReady).map(({ metadata }) => metadata.name);
  return filterAsync(names, async (pod) => {
    const reply = await new Member(kubectl, pod, { seconds: 10 })
      .send('CONFIG', 'GET', 'min-replicas-to-write')
      .catch(ignoreFailure());
    // The reply is the setting's name, followed by its value: `min-replicas-to-write\n1`.
    const value = reply?.match(/\d+$/)?.[0];
    return value !== undefined && Number(value) < release.minReplicas;
  });
}

/** Two files do not show the running value, so this sets it wherever the pods may keep running. */
export function listMinReplicasSteps(change: Change): Step[] {
  const { before, after } = change;
  // The old file may be that of the scale-down, which was never applied.
  const mayKeepPods = !replacesPods(change) || before.members < after.members;
  if (!mayKeepPods || !mayBeLowered(after) || after.replicas === 0) return [];
  const value = String(after.minReplicas);
  return [
    {
      id: 'restore-min-replicas',
      phase: 'finish',
      text: `Set \`min-replicas-to-write\` to ${value}, in case an abandoned scale-down has lowered it.`,
      onlyIf: 'may-exec',
      actions: configureActions(before.memberNames, 'min-replicas-to-write', value),
    },
  ];
}
