// Preflight checks that stop an apply before it changes anything. Each throws a CommandError.

import { type Group, type Plan, restartsAll, stopsAll } from '../../changes';
import { NeedsAttentionError } from '../../errors';
import {
  findByName,
  hasNewestRevision,
  hasStartedServer,
  isReady,
  type Pod,
  podRevision,
  stopsSecondMember,
} from '../../kube';
import { type Problem, type ReleaseStatus, releaseSelector, waitForPreflight } from '../../release';
import { type Change, replacesPods } from '../../topology';
import type { Context } from './context';
import { hasMaster, readCurrentStatus } from './members';

/** Checks that the old members can be stopped. */
export async function checkGroups(
  context: Context,
  groups: readonly Group[],
  plan: Plan | undefined,
): Promise<void> {
  const volumes = groups.flatMap(({ state }) => state.toReplace);
  if (!context.force) {
    const stopsMembers = groups.some(
      ({ set, state }) => set && (state.replacesPods || volumes.length > 0),
    );
    const repairsMember = volumes.some(({ isStuck }) => isStuck);
    if (plan && stopsMembers && !repairsMember && !mayLackPods(groups))
      await checkMembers(context, plan);
  }
  if (plan === undefined) return;
  for (const group of groups) {
    if (group.change === undefined) continue;
    const groupContext = { ...context, release: group.release };
    if (!context.force) await checkDataSurvives(groupContext, group, group.change);
    if (group.set === undefined) await checkOrphans(groupContext, group, group.change);
  }
}

/**
 * Whether pods or their StatefulSet are missing because of a change to the volumes, while all pods
 * that exist are ready. The status then reports a fault, which only going on or going back repairs:
 * the controller creates no pod after one on an emptyDir, nor one whose PVC a quota forbids.
 */
function mayLackPods(groups: readonly Group[]): boolean {
  const isInterrupted = ({ set, pods, state }: Group) =>
    set === undefined
      ? pods.length > 0
      : pods.length < set.spec.replicas && (state.isMove || state.mustRecreate);
  return groups.some(isInterrupted) && groups.every(({ pods }) => pods.every(isReady));
}

/**
 * Checks that a member can be stopped. Kubernetes replaces the last pod even if another is down,
 * and two pods down is an outage.
 */
async function checkMembers(context: Context, plan: Plan): Promise<void> {
  const { kubectl, release } = context;
  // `waitForPreflight` passes on only the status, so each poll leaves the pods in this variable.
  let pods: Pod[] = [];
  const read = async () => {
    pods = await kubectl.list('pods', releaseSelector(release.name));
    return readCurrentStatus(context);
  };
  await waitForPreflight(read, (problem, status) => mayProceedDespite(problem, status, pods, plan));
}

/**
 * A problem does not stop the apply if the change may fix it, or if another check covers it. For
 * example, a member that is down because of a wrong image must not block the fix for that image.
 */
function mayProceedDespite(
  { risk, subject }: Problem,
  status: ReleaseStatus,
  allPods: readonly Pod[],
  plan: Plan,
): boolean {
  const { before } = plan.change;
  // If the problem is about one member, look only at its group. Otherwise, look at all groups.
  const subjectGroup = status.members.find(({ name }) => name === subject)?.group;
  const isInScope = ({ group }: { group?: string }) =>
    subjectGroup === undefined || group === subjectGroup;
  const members = status.members.filter(isInScope);
  const pods = before.groups.filter(isInScope).flatMap((group) => group.filterPods(allPods));
  switch (risk) {
    case 'node':
      // No change to the release brings back a node.
      return false;
    case 'password':
    case 'address':
      // The running pods have an outdated password or address. Only restarting them all fixes that.
      return restartsAll(plan) || stopsAll(plan.change);
    case 'member':
      return mayRepairMember(subject, members, pods);
    case 'failover': {
      // If a member is down, this problem is only a symptom, and the case `member` decides.
      const hasMemberDown = pods.filter(isReady).length < members.length;
      // A migration has no master to fail over from.
      const isMigrating = before.descriptor.migratesFrom !== undefined;
      const isStateUnknown = !members.some(({ probed }) => probed);
      return hasMemberDown || isMigrating || isStateUnknown;
    }
    default:
      // `checkReferences` covers a missing object, and `checkDataSurvives` a failing disk.
      return true;
  }
}

/** Whether a rollout may repair an unavailable member, without causing an outage on the way. */
function mayRepairMember(
  name: string | undefined,
  members: ReleaseStatus['members'],
  pods: readonly Pod[],
): boolean {
  const readyPods = pods.filter(isReady);
  // Without a majority of ready members, there is an outage already.
  const isAlreadyDown = readyPods.length <= members.length / 2;
  if (isAlreadyDown) return true;
  const pod = findByName(pods, name);
  if (isReady(pod)) return false;
  // If no ready pod runs the same revision, that revision is likely what this change fixes.
  const hasFailedRevision =
    pod !== undefined && !readyPods.map(podRevision).includes(podRevision(pod));
  const names = members.map((member) => member.name);
  return hasFailedRevision || !stopsSecondMember(name, names);
}

/**
 * Checks a group whose pods have no StatefulSet. Enlarging the volumes deletes and recreates the
 * StatefulSet, so an interrupted apply can leave that state. Members cannot be removed without the
 * StatefulSet, so any that the change removes must be gone already.
 */
async function checkOrphans(
  context: Context,
  { pods }: Group,
  { before, after }: Change,
): Promise<void> {
  if (after.members >= before.members) return;
  const { name, memberNames } = context.release;
  const isScaled = pods.every(({ metadata }) => memberNames.includes(metadata.name));
  if (isScaled && (await hasMaster(context))) return;
  throw new NeedsAttentionError(
    `the pods of ${name} have no StatefulSet; apply a file with the previous number of members ` +
      'first',
  );
}

const dataLossError = (cause: string) =>
  new NeedsAttentionError(
    `${cause}, so this change could lose data; repair it first, or use --force`,
  );

/** Checks that a copy of the data outlives the pods that this change stops. */
async function checkDataSurvives(context: Context, group: Group, change: Change): Promise<void> {
  const { claims } = group;
  const { before, after } = change;
  if (stopsAll(change)) {
    const terminating = claims.find(({ metadata }) => metadata.deletionTimestamp);
    if (terminating) throw dataLossError(`the PVC ${terminating.metadata.name} is being deleted`);
    return checkSnapshots(context, change);
  }
  if (before.members === 1 || !replacesPods(change)) return;

  const reason = findLastCopyAtRisk(group, after.memberNames.at(-1));
  if (reason === undefined) return;
  if (!before.isDurable) throw dataLossError(`${reason}, and data does not outlive its pod`);
  return checkSnapshots(context, change);
}

/** Why a rollout could begin by stopping every member that has the data. */
function findLastCopyAtRisk({ set, pods }: Group, lastMember?: string): string | undefined {
  // A replica that has lost its master is not ready, but it still has the data.
  const podsUp = pods.filter((pod) => isReady(pod) || hasStartedServer(pod));
  if (podsUp.length === 0) return undefined;
  // Before Kubernetes 1.37, the last member goes first, even if no other member is up.
  if (podsUp.every((pod) => pod.metadata.name === lastMember)) return `only ${lastMember} is up`;
  // From 1.37 on, all unready pods go at once. One of an earlier revision awaits a rollback.
  const goesAtOnce = (pod: Pod) => !isReady(pod) && hasNewestRevision(pod, set);
  return podsUp.every(goesAtOnce) ? 'no member is ready' : undefined;
}

/** Checks that the members can save their data, when it is about to exist only on their volumes. */
async function checkSnapshots(context: Context, { before }: Change): Promise<void> {
  // An append-only file needs no check: a master that cannot write it acknowledges nothing.
  if (before.conf.persistence !== 'rdb') return;
  const status = await readCurrentStatus(context).catch(() => undefined);
  const failing = status?.members.find(({ persistenceFails }) => persistenceFails);
  if (failing) throw dataLossError(`${failing.name} cannot save its snapshots`);
}
