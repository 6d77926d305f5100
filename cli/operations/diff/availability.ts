// From Kubernetes 1.37 on, a rollout at once deletes every outdated pod that is unavailable: unready,
// or ready for less than `minReadySeconds`.

import { filterKind, type KubeObject, pairObjects, type StatefulSet } from '../../kube';
import type { RenderedRelease } from '../../release';
import { replacesPods } from '../../topology';
import { type Plan, splitByGroup } from './plan';
import { stopsAll } from './table';
import type { Finding } from './verdict';

/**
 * Warns of each replica group in which a rolling update could stop several members at once. A plan
 * compares with the pods that have served, so the rollback of a stuck update replaces none of them.
 */
export function findAvailabilityRisks(plan: Plan, installed: readonly KubeObject[]): Finding[] {
  const liveSets = filterKind(installed, 'StatefulSet');
  const rolling = splitByGroup(plan.change).filter(
    (group) => replacesPods(group) && !stopsAll(group),
  );
  return rolling.flatMap(({ before }): Finding[] => {
    const live = pairObjects(liveSets, [before.statefulSet]).at(0)?.before;
    const unavailable = live ? countUnavailable(live) : 0;
    // One server rolls only when it grows, and must then stay until the new members have its data.
    const mayBeUnavailable = before.members === 1 ? 0 : 1;
    if (unavailable <= mayBeUnavailable) return [];
    const warning: Finding = { kind: 'warning', plan, text: describeRisk(before, unavailable) };
    if (before.isDurable) return [warning];
    const storage = before.claimTemplate ? 'without persistence' : 'on emptyDir';
    const text = `${storage}, lost if all members that have it stop at once`;
    return [warning, { kind: 'dataRisk', plan, text }];
  });
}

function countUnavailable({ spec: { replicas = 1 }, status }: StatefulSet): number {
  if (status?.availableReplicas === undefined) return 0;
  return replicas - status.availableReplicas;
}

const describeRisk = ({ group, replicas }: RenderedRelease, unavailable: number) =>
  `${group} has members that are unready, or only just ready (${unavailable} of ${replicas}). From ` +
  'Kubernetes 1.37 on, this change restarts those at once. Wait until they are available, and ' +
  'run diff again. If they need this change to recover, as with a rollback, apply it now.';
