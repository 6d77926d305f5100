// Reads the state of the cluster that an apply bases its steps on.

import { needsServerSideApply } from '../../../lib/internal';
import {
  type Changes,
  compare,
  compareWithRunning,
  dryRun,
  type Group,
  type Plan,
  readInstalled,
  toGroup,
  toGroupOnCluster,
} from '../../changes';
import { NeedsAttentionError } from '../../errors';
import {
  filterDeclared,
  filterKind,
  findByName,
  type KubeObject,
  lastApplied,
  pairObjects,
} from '../../kube';
import { findManagingTool } from '../../release';
import type { Context } from './context';
import { inspectRollout } from './rollout-state';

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
  const installed = release.groups.map((group) =>
    toGroupOnCluster(group, findByName(sets, group.group), running),
  );
  const changes = await compareWithRunning(kubectl, installed, before, after);
  const plan = changes.plans.at(0);
  const groups = installed.map((group) => toGroup(group, changes));
  return { before, after, running, changes, plan, groups };
}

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
