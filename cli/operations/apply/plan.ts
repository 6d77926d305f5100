// Works out the tasks of an apply: the plan that `diff` prints (changes/schedule.ts), after its
// checks and what only a first apply does. Nothing here changes the cluster.

import { difference } from 'es-toolkit/array';
import {
  type Changes,
  checkCrds,
  endsMigration,
  findKeptServiceSettings,
  hasStep,
  listInstallSteps,
  listLeftovers,
  type Step,
  scheduleSteps,
} from '../../changes';
import { guide } from '../../command-lines';
import {
  type Claim,
  filterKind,
  hasReleaseLabel,
  type KubeObject,
  objectReference,
} from '../../kube';
import { releaseSelector } from '../../release';
import { selectTopology } from '../../topology';
import { backupTasks } from './backups';
import { checkGroups, checkPermissions } from './checks';
import { existingClaimTasks, firstClaimTasks } from './existing-claims';
import { minReplicasTasks } from './min-replicas';
import { isUpToDate, type Observation, observeRelease, replacesExistingPods } from './observation';
import { type OwnObjects, ownObjectTasks } from './own-objects';
import { toTasks } from './perform';
import { namespaceTasks, referenceTasks } from './references';
import { checkPasswords } from './secrets';
import { sourcePolicyTasks } from './source-policy';
import { sourceServiceTasks } from './source-services';
import { type Context, prerequisite, type Task } from './task';
import { checkVolumes } from './volumes';

export interface ApplyPlan {
  /** For an install, `changes.plans` is empty. */
  readonly changes: Changes;
  /** Empty if the release is up to date or the change is impossible. */
  readonly tasks: readonly Task[];
  /** How often the master changes. Set only if volumes are replaced. */
  readonly handovers?: number;
  /** The user's workloads that cannot connect for a while. */
  readonly lockedOut?: readonly KubeObject[];
  /** The existing PVCs whose data an install starts with. */
  readonly reusedClaims: readonly Claim[];
  /** The steps that are up to the user once the tasks are done. */
  readonly afterward: readonly Step[];
}

/**
 * Plans the tasks that reconcile a release with its manifests. They depend only on the cluster's
 * state, with no journal, so after an interruption the same call returns the remaining work.
 *
 * @throws CommandError if the apply cannot succeed, or another tool manages the release
 */
export async function planApply(
  context: Context,
  manifests: readonly KubeObject[],
  { prerequisites, workloads, clients }: OwnObjects,
  mayCreateNamespace: boolean,
): Promise<ApplyPlan> {
  const { kubectl, release } = context;
  const declaresNamespace = filterKind(prerequisites, 'Namespace').some(
    ({ metadata }) => metadata.name === release.namespace,
  );
  const provided = prerequisites.filter(({ metadata }) => metadata.namespace === release.namespace);
  // Each variable that is named like an action, such as `createNamespace`, is a list of tasks. The
  // list is empty if there is nothing to do.
  const [createNamespace, running] = await Promise.all([
    declaresNamespace ? [] : namespaceTasks(context, mayCreateNamespace),
    kubectl.list(
      ['deployments.apps', 'pods', 'persistentvolumeclaims'],
      releaseSelector(release.name),
    ),
    checkCrds(kubectl, manifests),
  ]);
  const hasNamespace = !declaresNamespace && createNamespace.length === 0;
  const observation = await observeRelease(context, manifests, running, hasNamespace);
  const { before, after, changes, plan, groups } = observation;
  if (plan?.verdict === 'impossible')
    return { changes, tasks: [], reusedClaims: [], afterward: [] };

  const isInstall = plan === undefined;
  const checkExistingClaims = isInstall
    ? await existingClaimTasks(context, running)
    : await firstClaimTasks(context, plan);
  const limitSourceServices = await sourceServiceTasks(context);
  const pods = groups.flatMap((group) => group.pods);
  const [ownSteps, createBackupClaims, restoreMinReplicas] = await Promise.all([
    checkPasswords(context, plan?.steps ?? listInstallSteps(release, changes), pods, provided),
    referenceTasks(context, changes, prerequisites),
    Promise.all(groups.map(minReplicasTasks)),
    ...groups.map(checkVolumes),
  ]);
  await checkGroups(context, groups, plan);

  const needsUpdate = !isUpToDate(context, observation) || (await isMovingData(context));
  const managed = before.filter(hasReleaseLabel);
  const { steps, lockedOut } = scheduleSteps({
    release,
    steps: ownSteps.filter(({ isRoutine }) => needsUpdate || !isRoutine),
    plan: needsUpdate ? plan : undefined,
    clients,
    leftovers: listLeftovers(release, managed),
  });
  const takesOverSource = plan !== undefined && endsMigration(plan.change);
  const afterward = steps.filter(({ phase }) => phase === 'afterward');
  const tasks = [
    ...checkExistingClaims,
    // A migration is meant to end by replacing the objects of its source, whose data it has copied.
    ...(takesOverSource ? [] : takeoverTasks(changes)),
    ...findKeptServiceSettings(before, manifests).map(prerequisite),
    ...createNamespace,
    ...ownObjectTasks(context, prerequisites),
    ...createBackupClaims,
    ...limitSourceServices,
    ...(takesOverSource ? sourcePolicyTasks(context, before) : []),
    ...toTasks(context, difference(steps, afterward), manifests),
    ...restoreMinReplicas.flat(),
    ...backupTasks(context, [...managed, ...running], after),
    ...ownObjectTasks(context, workloads),
  ];
  if (hasNamespace) await checkPermissions(context, tasks);

  const reusedClaims = isInstall ? groups.flatMap((group) => group.claims) : [];
  const handovers = countHandovers(context, observation);
  return { changes, tasks, handovers, lockedOut, reusedClaims, afterward };
}

/** Asks the user to check the objects of another owner that the manifests replace. */
function takeoverTasks({ takenOver }: Changes): Task[] {
  if (takenOver.length === 0) return [];
  const references = takenOver.map(objectReference).join(', ');
  return [
    prerequisite(
      `Check that nothing needs ${references}, which this replaces. Clients of such a Service ` +
        'move to this release without their data, and pods lose the protection of such a policy. ' +
        `To keep the data, see ${guide('move-your-data')}.`,
    ),
  ];
}

async function isMovingData({ kubectl, release }: Context): Promise<boolean> {
  if (release.replicas === 0) return false;
  const action = selectTopology(release.descriptor).awaitData?.(release);
  return (await action?.readPending(kubectl)) !== undefined;
}

/**
 * How often the master may change if volumes are replaced. Replacing them changes it once. If the
 * pods also need a rollout of their own, that adds one for each member: 4 in all, with 3 members.
 */
function countHandovers({ release }: Context, observation: Observation): number | undefined {
  const { plan } = observation;
  if (plan === undefined) return undefined;
  if (hasStep(plan, 'enlarge-volumes'))
    return replacesExistingPods(observation) ? release.members + 1 : 1;
  if (!hasStep(plan, 'replace-volumes')) return undefined;
  // Pods on an emptyDir are replaced in their order, so the master may have to move twice.
  return plan.change.before.claimTemplate ? 1 : 2;
}
