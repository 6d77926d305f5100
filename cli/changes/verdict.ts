// What speaks against a change, and what it costs: downtime, restarts, and risk to the data.

import { sumBy } from 'es-toolkit/math';
import {
  changesPodTemplate,
  filterKind,
  type KubeObject,
  objectTitle,
  type Pair,
  pairObjects,
} from '../kube';
import { withPrefix } from '../layout';
import { withoutDuplicates } from '../lists';
import { type Change, replacesPods } from '../topology';
import { counted } from '../units';
import { listLosses } from './losses';
import { hasStep, type Plan, restartsAll, splitByGroup, updatesClients } from './plan';
import { needsNewVolumes, requiresAllReplicas } from './predicates';
import { listActions } from './steps';
import { startsEmpty, stopsAll } from './table';

/** The advice for each kind of finding, worst first. */
const ADVICE = {
  impossible: 'this change is not possible',
  steps: 'kubectl apply is not enough: extra steps are needed',
  warning: 'read the warnings before you apply',
  dataRisk: 'first check that you accept the risk to the data',
  loss: 'first check that no client needs what this may remove',
};

/** A reason not to approve a change. The headlines and the exit code of `diff` depend only on these. */
export interface Finding {
  readonly kind: keyof typeof ADVICE;
  /** Undefined if it concerns the input as a whole, such as a release that a sync would delete. */
  readonly plan?: Plan;
  /** Undefined for `impossible` and `steps`, which the plan explains. */
  readonly text?: string;
}

export const toFindings = (kind: Finding['kind'], texts: readonly string[], plan?: Plan) =>
  texts.map((text): Finding => ({ kind, plan, text }));

export const listTexts = (findings: readonly Finding[], kind: Finding['kind']) =>
  findings.filter((finding) => finding.kind === kind).flatMap(({ text }) => text ?? []);

/** @param applications the user's workloads, as far as they are known */
export function listFindings(plan: Plan, applications: readonly Pair[] = []): Finding[] {
  const { verdict, change } = plan;
  if (verdict === 'impossible') return [{ kind: verdict, plan }];
  return [
    ...(verdict === 'steps' ? [{ kind: verdict, plan }] : []),
    ...toFindings('dataRisk', listDataRisks(listUnacceptedRows(plan)), plan),
    ...toFindings('loss', listLosses(change, applications), plan),
  ];
}

const listUnacceptedRows = ({ rows, change }: Plan) =>
  rows.filter((row) => !row.acceptsDataRisk?.(change));

/** The keys or backups that a change deletes, unless the release's settings allow that. */
export const listDeletions = (plan: Plan): string[] =>
  listDataRisks(listUnacceptedRows(plan).filter(({ deletesData }) => deletesData));

const listDataRisks = (rows: Plan['rows']) => rows.flatMap(({ dataRisk }) => dataRisk ?? []);

export function formatHeadline(subject: string, findings: readonly Finding[]): string {
  for (const [kind, advice] of Object.entries(ADVICE)) {
    if (findings.some((finding) => finding.kind === kind)) return `For ${subject}, ${advice}.`;
  }
  return `For ${subject}, kubectl apply or a GitOps sync is enough.`;
}

/** A generous estimate of the time from the stop of all pods until a master accepts writes. */
export const RESTART_SECONDS = 20;

/** What the plan alone does not show. */
interface CostFacts {
  /** Whether a pod gets its new template and its new volume in one restart, as with `apply`. */
  readonly holdsRollout?: boolean;
  /** Such as those that follow from the state of the cluster. */
  readonly moreDataRisks?: readonly string[];
  /** The workloads whose old settings stop working before they get the new ones. */
  readonly lockedOut?: readonly KubeObject[];
}

/** The lines with which `diff` and the preview of `apply` begin. */
export function describeCost(
  plan: Plan,
  { holdsRollout = false, moreDataRisks = [], lockedOut = [] }: CostFacts = {},
): string[] {
  const dataRisks = withoutDuplicates([...listDataRisks(plan.rows), ...moreDataRisks]);
  const mayReplaceVolumes =
    plan.change.live.groups === undefined && hasStep(plan, 'expand-volumes');
  const condition = mayReplaceVolumes ? ', if the StorageClass can expand volumes' : '';
  const restarts = splitByGroup(plan.change).map((group) =>
    countRestarts(plan, group, holdsRollout),
  );
  const handovers = Math.max(...restarts.map((group) => group.handovers));
  const lockout = updatesClients(plan) ? '; then until clients are updated' : '';
  return [
    `Downtime: ${describeDowntime(plan, handovers)}${condition}${lockout}`,
    ...lockedOut.map(describeLockout),
    `Restarts: ${describeRestarts(
      plan,
      sumBy(restarts, (group) => group.members),
    )}${condition}`,
    `Data:     ${describeDataRisk(plan, dataRisks)}`,
  ];
}

/** How many members of one group restart, and how often its master may change. */
function countRestarts(
  plan: Plan,
  group: Change,
  holdsRollout: boolean,
): { members: number; handovers: number } {
  const { before, after } = group;
  if (before.replicas === 0) return { members: 0, handovers: 0 };
  // A change that is refused has no steps that would name its volumes.
  const replacesAll = replacesPods(group) || (plan.steps.length === 0 && needsNewVolumes(group));
  const rolled = replacesAll ? Math.min(before.members, after.members) : 0;
  const replaced = listActions(plan.steps, 'replace-volumes').find(
    (action) => action.group === after.group,
  )?.volumes;
  if (replaced === undefined) return { members: rolled, handovers: rolled };
  const members = Math.max(rolled, replaced.length);
  // Pods on an emptyDir are replaced in their order, so the master may have to move twice.
  if (replaced.some(({ isOnEmptyDir }) => isOnEmptyDir)) return { members, handovers: 2 };
  // The master's volume goes last, so it moves once. A member that cannot start is not the master.
  const moves = replaced.every(({ isStuck }) => isStuck) ? 0 : 1;
  const isOnePass = holdsRollout && hasStep(plan, 'replace-volumes');
  return { members, handovers: moves + (isOnePass ? members - replaced.length : rolled) };
}

const describeLockout = (workload: KubeObject): string =>
  withPrefix(
    '          ',
    `${objectTitle(workload)} is locked out until it is updated. To avoid that, change one release ` +
      'at a time, and add a user or an address before you remove the old one',
    80,
  );

function describeDowntime(plan: Plan, handovers: number): string {
  const { before, after } = plan.change;
  if (before.replicas === 0) return 'the release is already stopped';
  if (after.replicas === 0) return 'until you start the release again';
  if (startsEmpty(plan.change)) return `up to about ${RESTART_SECONDS} s`;
  if (stopsAll(plan.change) || restartsAll(plan))
    return `up to about ${RESTART_SECONDS} s, plus the time to load the data`;
  // The clients of a migration still use its source.
  if (handovers === 0 || after.descriptor.migratesFrom) return 'none';
  const ownCost = plan.rows.find((row) => row.describeCost)?.describeCost?.(plan.change);
  if (ownCost !== undefined) return ownCost;
  const isScaled = before.members !== after.members;
  return describePauses(handovers, isScaled || requiresAllReplicas(plan.change));
}

export function describePauses(count: number, isLong = false): string {
  const frequency = count === 1 ? 'once' : `up to ${count} times`;
  const duration = isLong ? 'several seconds' : 'about a second';
  return `writes pause ${frequency}, for ${duration}`;
}

function describeRestarts(plan: Plan, memberCount: number): string {
  const { before, after } = plan.change;
  const deployments = pairObjects(
    filterKind(before.objects, 'Deployment'),
    filterKind(after.objects, 'Deployment'),
  );
  const others = deployments.filter(changesPodTemplate).map((pair) => objectTitle(pair.after));
  if (memberCount === 0) return ['none of the running members', ...others].join('; ');
  const pace = restartsAll(plan) ? 'all at once' : 'in a rolling update';
  return [`${counted(memberCount, 'member')}, ${pace}`, ...others].join('; ');
}

function describeDataRisk(plan: Plan, risks: readonly string[]): string {
  if (risks.length > 0) return risks.join('; ');
  return plan.verdict === 'steps' ? 'no risk, if the steps are followed' : 'no risk';
}
