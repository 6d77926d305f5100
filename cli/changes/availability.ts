// From Kubernetes 1.37 on, a rollout at once deletes every outdated pod that is unavailable: unready,
// or ready for less than `minReadySeconds`. Before 1.37, it begins with the last pod, even if
// another one is down.

import {
  filterKind,
  ignoreFailure,
  isReady,
  type Kubectl,
  type KubeObject,
  pairObjects,
  type StatefulSet,
  stopsSecondMember,
} from '../kube';
import { type RenderedRelease, releaseSelector } from '../release';
import { replacesPods } from '../topology';
import { type Plan, splitByGroup } from './plan';
import { stopsAll } from './table';
import type { Finding } from './verdict';

/**
 * Warns of each replica group in which a rolling update could leave several members down at once. A
 * plan compares with the pods that have served, so the rollback of a stuck update replaces none of
 * them.
 */
export async function findAvailabilityRisks(
  kubectl: Kubectl,
  plan: Plan,
  installed: readonly KubeObject[],
): Promise<Finding[]> {
  const liveSets = filterKind(installed, 'StatefulSet');
  const rolling = splitByGroup(plan.change).filter(
    (group) => replacesPods(group) && !stopsAll(group),
  );
  const findings: Finding[] = [];
  for (const { before } of rolling) {
    const live = pairObjects(liveSets, [before.statefulSet]).at(0)?.before;
    const warning = await findWarning(kubectl, before, live ? countUnavailable(live) : 0);
    if (warning === undefined) continue;
    findings.push({ kind: 'warning', plan, text: warning });
    if (before.isDurable) continue;
    const storage = before.claimTemplate ? 'without persistence' : 'on emptyDir';
    const text = `${storage}, lost if all members stop at once and no new pod copies it in time`;
    findings.push({ kind: 'dataRisk', plan, text });
  }
  return findings;
}

async function findWarning(kubectl: Kubectl, group: RenderedRelease, unavailable: number) {
  if (unavailable === 0) return undefined;
  // One server rolls only when it grows, and must then stay until the new members have its data.
  if (unavailable > 1 || group.members === 1) return describeUnavailable(group, unavailable);
  const member = await findDownBeforeLast(kubectl, group);
  return member && describeSecondStop(member);
}

/** A member other than the last that is not ready. Undefined if the user may not list pods. */
async function findDownBeforeLast(kubectl: Kubectl, group: RenderedRelease) {
  const pods = await kubectl
    .in(group.namespace)
    .list('pods', releaseSelector(group.name))
    .catch(ignoreFailure('forbidden'));
  if (pods === undefined) return undefined;
  const readyNames = pods.filter(isReady).map(({ metadata }) => metadata.name);
  return group.memberNames.find(
    (name) => !readyNames.includes(name) && stopsSecondMember(name, group.memberNames),
  );
}

function countUnavailable({ spec: { replicas = 1 }, status }: StatefulSet): number {
  if (status?.availableReplicas === undefined) return 0;
  return replicas - status.availableReplicas;
}

const describeUnavailable = ({ group, replicas }: RenderedRelease, unavailable: number) =>
  `${group} has members that are unready, or only just ready (${unavailable} of ${replicas}). From ` +
  'Kubernetes 1.37 on, this change restarts those at once. Wait until they are available, and ' +
  'run diff again. If they need this change to recover, as with a rollback, apply it now.';

const describeSecondStop = (member: string) =>
  `${member} is not ready. Before Kubernetes 1.37, this change stops a second member anyway, ` +
  'which can stop writes until one is back. Wait until it is ready, and run diff again. If it ' +
  'needs this change to recover, apply it now, with kubectl or --force.';
