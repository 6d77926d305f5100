// How far a rollout has come, judging by the release's workloads and pods.

import { sumBy } from 'es-toolkit/math';
import { CommandError } from '../../errors';
import {
  belongsToDeployment,
  countsOutdatedPods,
  filterKind,
  findByName,
  hasNewestRevision,
  isFinished,
  isObserved,
  isReady,
  isUpdating,
  type KubeObject,
  type Pod,
  podNames,
  type StatefulSet,
} from '../../kube';
import type { RenderedRelease } from '../../release';

export interface RolloutState {
  readonly groups: readonly GroupState[];
  /** The pods of all groups. */
  readonly members: readonly Pod[];
  /** The unready members. Once all groups are done, the unready pods of the Deployments. */
  readonly unreadyPods: readonly Pod[];
  readonly isDone: boolean;
  /** What an unfinished rollout waits for: `1 of 3 done, redis-1 syncing`. */
  readonly text: string;
}

interface GroupState {
  readonly set: StatefulSet;
  readonly pods: readonly Pod[];
  /** The pods that the StatefulSet should have, in the order in which it updates them. */
  readonly expectedNames: readonly string[];
  /** How many of those are updated and ready. */
  readonly doneCount: number;
  readonly isDone: boolean;
}

export function inspectRollout(
  release: RenderedRelease,
  objects: readonly KubeObject[],
): RolloutState {
  const groups = release.groups.map((group) => inspectGroup(group, objects));
  const members = groups.flatMap((group) => group.pods);
  const expectedNames = groups.flatMap((group) => group.expectedNames);
  const doneCount = sumBy(groups, (group) => group.doneCount);
  const progress = `${doneCount} of ${expectedNames.length} done`;
  if (!groups.every((group) => group.isDone)) {
    const unreadyPods = members.filter((pod) => !isReady(pod));
    const text = [progress, ...describeUnready(expectedNames, members)].join(', ');
    return { groups, members, unreadyPods, isDone: false, text };
  }

  const areDeploymentsUpdated = filterKind(objects, 'Deployment').every(
    (deployment) => isObserved(deployment) && !countsOutdatedPods(deployment),
  );
  const unreadyPods = filterKind(objects, 'Pod').filter(
    (pod) => belongsToDeployment(pod) && !isReady(pod) && !isFinished(pod),
  );
  // A Deployment's pods only have to start: they may not be ready until there is a master.
  const haveStarted = unreadyPods.every(({ status }) => status.phase !== 'Pending');
  const isDone = areDeploymentsUpdated && haveStarted;
  return { groups, members, unreadyPods, isDone, text: `${progress}, waiting for the Deployment` };
}

function inspectGroup(release: RenderedRelease, objects: readonly KubeObject[]): GroupState {
  const { group } = release;
  const set = findByName(filterKind(objects, 'StatefulSet'), group);
  if (set === undefined) throw new CommandError(`the StatefulSet ${group} was deleted`);
  const pods = release.filterPods(objects);
  const expectedNames = podNames(group, 0, set.spec.replicas).reverse();
  // Until the controller has seen the latest spec, the status describes an earlier one.
  if (!isObserved(set)) return { set, pods, expectedNames, doneCount: 0, isDone: false };

  const doneCount = pods
    .filter((pod) => expectedNames.includes(pod.metadata.name))
    .filter((pod) => isReady(pod) && hasNewestRevision(pod, set)).length;
  const hasOnlyDonePods = doneCount === expectedNames.length && doneCount === pods.length;
  const isDone = !isUpdating(set, pods) && hasOnlyDonePods;
  return { set, pods, expectedNames, doneCount, isDone };
}

/** Names one member (`redis-2 syncing`), but only counts several (`2 pending`). */
function describeUnready(expectedNames: readonly string[], pods: readonly Pod[]): string[] {
  const findPod = (name: string) => findByName(pods, name);
  const unreadyNames = expectedNames.filter((name) => !isReady(findPod(name)));
  const groups = Map.groupBy(unreadyNames, (name) => describeActivity(findPod(name)));
  return [...groups].map(([activity, names]) => {
    const subject = names.length === 1 ? names[0] : names.length;
    return `${subject} ${activity}`;
  });
}

function describeActivity(pod: Pod | undefined): string {
  if (pod?.metadata.deletionTimestamp) return 'stopping';
  if (!pod?.spec.nodeName) return 'pending';
  return pod.status.phase === 'Running' ? 'syncing' : 'starting';
}
