import { filterKind, type KubeObject } from '../../kube';
import type { Change } from '../../topology';
import { differences, type Installed } from '../diff';
import type { Context } from './task';

/** One replica group of the file, and what the cluster has of it. */
export type Group = ReturnType<typeof observeGroup>;

/**
 * @param changes those of all groups that stay
 * @param after the manifests after a dry run
 */
export function observeGroup(
  context: Context,
  { release, set, objects }: Installed,
  changes: readonly Change[],
  after: readonly KubeObject[],
) {
  const [next] = filterKind(after, 'StatefulSet').filter(
    ({ metadata }) => metadata.name === release.group,
  );
  return {
    context: { ...context, release },
    set,
    next,
    /** Undefined if the group is new. */
    change: changes.find((each) => each.after.group === release.group),
    pods: release.filterPods(objects),
    claims: release.filterClaims(objects).filter((claim) => release.usesClaim(claim)),
    // Without a StatefulSet, nothing shows which file an interrupted run had prepared for.
    replacesPods: !set || differences(set.spec.template, next.spec.template).length > 0,
  };
}
