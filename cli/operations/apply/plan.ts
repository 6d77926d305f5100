// Works out the tasks of an apply and their order. Nothing here changes the cluster.

import { type Changes, checkCrds, findKeptServiceSettings, listDeletions } from '../../changes';
import { guide } from '../../command-lines';
import {
  type Claim,
  filterDeclared,
  filterKind,
  hasReleaseLabel,
  type KubeObject,
  objectReference,
  subtractObjects,
} from '../../kube';
import { releaseSelector, waitUntilAvailable } from '../../release';
import { removedGroups, selectTopology } from '../../topology';
import { backupTasks } from './backups';
import { checkGroups, checkPermissions } from './checks';
import { clientTasks } from './client-tasks';
import { existingClaimTasks, firstClaimTasks } from './existing-claims';
import { leftoverTasks } from './leftovers';
import { minReplicasTasks } from './min-replicas';
import { endsMigration, type Observation, observe, replacesExistingPods } from './observation';
import { type OwnObjects, ownObjectTasks } from './own-objects';
import { namespaceTasks, referenceTasks } from './references';
import { watchPending } from './rollout';
import { secretTasks } from './secrets';
import { sourceServiceTasks } from './source-services';
import { type Context, prerequisite, type Task } from './task';
import { canReplaceInOnePass, isUpToDate, snapshotTasks, updateTasks } from './update';
import { type VolumeTasks, volumeTasks } from './volumes';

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
  /** The names of the PVCs that no member uses after this apply. */
  readonly keptClaims: readonly string[];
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
  const observation = await observe(context, manifests, running, hasNamespace);
  const { before, after, changes, plan, groups } = observation;
  if (plan?.verdict === 'impossible')
    return { changes, tasks: [], reusedClaims: [], keptClaims: [] };

  const isInstall = plan === undefined;
  const checkExistingClaims = isInstall
    ? await existingClaimTasks(context, running)
    : await firstClaimTasks(context, plan);
  const limitSourceServices = await sourceServiceTasks(context);
  const pods = groups.flatMap((group) => group.pods);
  const [createSecrets, createBackupClaims, volumes, restoreMinReplicas] = await Promise.all([
    secretTasks(context, plan?.steps ?? [], pods, provided),
    referenceTasks(context, changes, prerequisites),
    volumeTasks(groups),
    Promise.all(groups.map(minReplicasTasks)),
  ]);
  await checkGroups(context, groups, plan, volumes);
  // After the checks, which may have waited for a member to become ready.
  if (replacesExistingPods(observation)) await waitUntilAvailable(kubectl, release.name);

  const needsUpdate = !isUpToDate(context, observation);
  // `updateTasks` includes the expansion of the volumes, which may also be all that is left to do.
  const reconnect = clientTasks(context, clients, needsUpdate ? plan : undefined);
  const update = needsUpdate
    ? updateTasks(context, observation, volumes, reconnect.during)
    : volumes.expand;
  const waitForData = await waitForDataTasks(context, needsUpdate);
  // If pods and volumes are replaced in one pass, `updateTasks` includes the replacement too.
  const replaceVolumes = canReplaceInOnePass(context, observation, volumes) ? [] : volumes.replace;
  const managed = before.filter(hasReleaseLabel);
  const tasks = [
    ...checkExistingClaims,
    ...takeoverTasks(observation),
    ...(plan && needsUpdate ? listDeletions(plan) : []).map(acceptLossTask),
    ...findKeptServiceSettings(before, manifests).map(prerequisite),
    ...createNamespace,
    ...ownObjectTasks(context, prerequisites),
    ...createSecrets,
    ...createBackupClaims,
    ...limitSourceServices,
    ...reconnect.before,
    ...update,
    // Later tasks delete volumes and StatefulSets, such as those of a removed shard. Its keys must
    // have moved to the other shards by then.
    ...waitForData,
    ...reconnect.after,
    ...snapshotTasks(context, observation),
    ...restoreMinReplicas.flat(),
    ...replaceVolumes,
    ...leftoverTasks(context, subtractObjects(filterDeclared(managed), after), managed),
    ...backupTasks(context, [...managed, ...running], after),
    ...ownObjectTasks(context, workloads),
  ];
  if (hasNamespace) await checkPermissions(context, tasks);

  const claims = groups.flatMap((group) => group.claims);
  return {
    changes,
    tasks,
    handovers: countHandovers(context, observation, volumes),
    lockedOut: reconnect.lockedOut,
    reusedClaims: isInstall ? claims : [],
    keptClaims: findKeptClaims(observation, claims),
  };
}

const acceptLossTask = (loss: string): Task =>
  prerequisite(`Check that you accept this loss: ${loss}.`);

/** Asks the user to check the objects of another owner that the manifests replace. */
function takeoverTasks(observation: Observation): Task[] {
  const { takenOver } = observation.changes;
  // A migration is meant to end by replacing the objects of its source, whose data it has copied.
  if (takenOver.length === 0 || endsMigration(observation)) return [];
  const references = takenOver.map(objectReference).join(', ');
  return [
    prerequisite(
      `Check that nothing needs ${references}, which this replaces. Clients of such a Service ` +
        'move to this release without their data, and pods lose the protection of such a policy. ' +
        `To keep the data, see ${guide('move-your-data')}.`,
    ),
  ];
}

/** Once its pods are ready, a release may still move data, such as slots between shards. */
async function waitForDataTasks(context: Context, needsUpdate: boolean): Promise<Task[]> {
  const { kubectl, release } = context;
  const topology = selectTopology(release.descriptor);
  if (topology.readPending === undefined || release.replicas === 0) return [];
  const readPending = async () => topology.readPending?.(kubectl, release.name);
  const mustWait = needsUpdate || (await readPending()) !== undefined;
  if (!mustWait) return [];
  return [
    {
      text: 'Wait until the data is in place.',
      title: 'Waiting for the data',
      isRoutine: true,
      run: (progress) => watchPending(context, readPending, progress),
    },
  ];
}

/**
 * How often the master may change if volumes are replaced. Replacing them changes it once. If the
 * pods also need a rollout of their own, that adds one for each member: 4 in all, with 3 members.
 */
function countHandovers(
  context: Context,
  observation: Observation,
  volumes: VolumeTasks,
): number | undefined {
  if (volumes.replace.length === 0) return undefined;
  const hasSeparateRollout =
    replacesExistingPods(observation) && !canReplaceInOnePass(context, observation, volumes);
  if (hasSeparateRollout) return context.release.members + 1;
  // Pods on an emptyDir are replaced in their order, so the master may have to move twice.
  return observation.plan?.change.before.claimTemplate ? 1 : 2;
}

/** The names of the PVCs that no member uses after a change. */
function findKeptClaims({ plan, running }: Observation, stillUsed: readonly Claim[]): string[] {
  if (plan === undefined) return [];
  const removedNames = removedGroups(plan.change).map(({ group }) => group);
  return plan.change.before.groups.flatMap((oldGroup) => {
    if (oldGroup.claimTemplate && !plan.change.after.claimTemplate)
      return oldGroup.filterClaims(running).map(({ metadata }) => metadata.name);
    const policy = oldGroup.statefulSet.spec.persistentVolumeClaimRetentionPolicy;
    const isRemoved = removedNames.includes(oldGroup.group);
    const retention = isRemoved ? policy?.whenDeleted : policy?.whenScaled;
    if (retention === 'Delete') return [];
    return oldGroup
      .filterClaims(running)
      .filter((claim) => oldGroup.usesClaim(claim) && !stillUsed.includes(claim))
      .map(({ metadata }) => metadata.name);
  });
}
