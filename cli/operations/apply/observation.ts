// Reads the state of the cluster that an apply bases its tasks on.

import { needsServerSideApply } from '../../../lib/internal';
import {
  type Changes,
  compare,
  compareWithRunning,
  dryRun,
  type GroupOnCluster,
  type Plan,
  readInstalled,
  splitByGroup,
} from '../../changes';
import { NeedsAttentionError } from '../../errors';
import {
  type Claim,
  filterDeclared,
  filterKind,
  findByName,
  type KubeObject,
  lastApplied,
  type Pod,
  pairObjects,
  type StatefulSet,
} from '../../kube';
import { findManagingTool } from '../../release';
import type { Change, GroupState } from '../../topology';
import { inspectRollout } from './rollout-state';
import type { Context } from './task';

export interface Observation {
  /** The objects on the cluster that belong to the release, or that its manifests replace. */
  readonly before: readonly KubeObject[];
  /** The manifests after a server-side dry run, which adds the API server's defaults. */
  readonly after: readonly KubeObject[];
  /** The release's Deployments, pods and PVCs. */
  readonly running: readonly KubeObject[];
  readonly changes: Changes;
  /** Whether the change is possible, and its steps (changes/table.ts). Undefined for an install. */
  readonly plan?: Plan;
  readonly groups: readonly Group[];
}

/** One replica group (a StatefulSet, such as a shard), in the file and on the cluster. */
export interface Group {
  /** The context whose `release` is this group. */
  readonly context: Context;
  /** The StatefulSet on the cluster. */
  readonly set?: StatefulSet;
  /** Undefined if the group is new. */
  readonly change?: Change;
  readonly pods: readonly Pod[];
  /** The existing PVCs of the members that remain after the apply. */
  readonly claims: readonly Claim[];
  readonly state: GroupState;
}

/**
 * @param running the release's Deployments, pods and PVCs
 * @throws CommandError if another tool manages the release
 */
export async function observeRelease(
  context: Context,
  manifests: readonly KubeObject[],
  running: readonly KubeObject[],
  hasNamespace: boolean,
): Promise<Observation> {
  const { kubectl, release } = context;
  const before = hasNamespace ? await readInstalled(kubectl, manifests) : [];
  const sets = filterKind(before, 'StatefulSet');
  // A tool such as Argo CD or Helm could revert the apply.
  const managingTool = sets.map(findManagingTool).find(Boolean);
  if (managingTool)
    throw new NeedsAttentionError(
      `${managingTool} manages ${release.name}, so make the change there; diff shows the steps that ` +
        'it needs',
    );

  const after = hasNamespace ? await dryRun(kubectl, before, manifests) : manifests;
  const installed = release.groups.map((groupRelease) => ({
    release: groupRelease,
    set: findByName(sets, groupRelease.group),
    objects: running,
  }));
  const changes = await compareWithRunning(kubectl, installed, before, after);
  const plan = changes.plans.at(0);
  const groups = installed.map((group) => observeGroup(context, group, changes));
  return { before, after, running, changes, plan, groups };
}

function observeGroup(
  context: Context,
  { release, set, objects }: GroupOnCluster,
  { plans, live }: Changes,
): Group {
  const groupChanges = plans.flatMap((plan) => splitByGroup(plan.change));
  return {
    context: { ...context, release },
    set,
    change: groupChanges.find((change) => change.after.group === release.group),
    pods: release.filterPods(objects),
    claims: release.filterClaims(objects).filter((claim) => release.usesClaim(claim)),
    state: live?.get(release.title)?.groups?.get(release.group) as GroupState,
  };
}

/** Whether the apply replaces the pods of a group that is already installed. */
export const replacesExistingPods = ({ groups }: Observation) =>
  groups.some(({ change, state }) => change !== undefined && state.replacesPods);

/** Whether the manifests are applied and rolled out. */
export function isUpToDate(
  { release }: Context,
  { before, after, running, groups }: Observation,
): boolean {
  if (groups.some(({ set }) => set === undefined)) return false;
  const rollout = inspectRollout(release, [...filterKind(before, 'StatefulSet'), ...running]);
  return rollout.isDone && isApplied(before, after);
}

/** Whether applying the manifests again would change nothing. */
function isApplied(before: readonly KubeObject[], after: readonly KubeObject[]): boolean {
  const { effects, added, takenOver } = compare(before, after);
  if (effects.length > 0 || added.length > 0 || takenOver.length > 0) return false;
  // Taking over another owner's objects needs a server-side apply, and then a client-side one. Only
  // the second records the last-applied configuration. If that is missing, the second is still due.
  return pairObjects(filterDeclared(before), after).every(
    (pair) => lastApplied(pair.before) || needsServerSideApply(pair.after),
  );
}
