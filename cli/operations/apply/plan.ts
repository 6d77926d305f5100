import { guide } from '../../command';
import {
  type Claim,
  filterDeclared,
  hasReleaseLabel,
  objectNames,
  objectReference,
  subtractObjects,
} from '../../kube';
import { releaseSelector } from '../../release';
import { removedGroups, selectTopology } from '../../topology';
import { type Changes, keptServiceFields } from '../diff';
import type { Desired } from '../history';
import { backupTasks } from './backups';
import { checkGroups, checkKinds, checkPermissions } from './checks';
import { existingClaimTasks } from './existing-claims';
import { leftoverTasks } from './leftovers';
import { minReplicasTasks } from './members';
import { endsMigration, type Observation, observe, replacesExistingPods } from './observation';
import { namespaceTasks, referenceTasks } from './references';
import { watchPending } from './rollout';
import { secretTasks } from './secrets';
import { type Context, prerequisite, type Task } from './task';
import { canReplaceInOnePass, isUpToDate, snapshotTasks, updateTasks } from './update';
import { type VolumeTasks, volumeTasks } from './volumes';

export interface ApplyPlan {
  /** Its `plans` are empty if this is an install. */
  readonly changes: Changes;
  /** Empty if the release is up to date or the change is impossible. */
  readonly tasks: readonly Task[];
  /** The tasks that only check the result. The revision is finished without them. */
  readonly verifications: readonly Task[];
  /** How often the master changes, if replacing volumes makes that differ from a rolling update. */
  readonly handovers?: number;
  /** The names of the PVCs with the data that an install starts with. */
  readonly reusedClaims?: string;
  /** The names of the PVCs that outlive the members that this apply removes. */
  readonly keptClaims?: readonly string[];
}

/**
 * Plans the tasks that reconcile a release with its manifests. They depend only on the cluster's
 * state, with no journal, so after an interruption the same call returns the remaining work.
 *
 * @throws CommandError if the apply cannot succeed, or another tool manages the release
 */
export async function planApply(
  context: Context,
  desired: Desired,
  mayCreateNamespace: boolean,
): Promise<ApplyPlan> {
  const { kubectl, release } = context;
  const [createNamespace, running] = await Promise.all([
    namespaceTasks(context, mayCreateNamespace),
    kubectl.list(
      ['deployments.apps', 'pods', 'persistentvolumeclaims'],
      releaseSelector(release.name),
    ),
    checkKinds(kubectl, desired.manifests),
  ]);
  const hasNamespace = createNamespace.length === 0;
  const observation = await observe(context, desired, running, hasNamespace);
  const { before, after, changes, plan, groups } = observation;
  if (plan?.verdict === 'impossible') return { changes, tasks: [], verifications: [] };

  const isInstall = plan === undefined;
  const checkExistingClaims = isInstall ? await existingClaimTasks(context, running) : [];
  const pods = groups.flatMap((group) => group.pods);
  const [createSecrets, createBackupClaims, volumes, restoreMinReplicas] = await Promise.all([
    secretTasks(context, plan?.steps ?? [], pods),
    referenceTasks(context),
    volumeTasks(groups),
    Promise.all(groups.map(minReplicasTasks)),
  ]);
  await checkGroups(context, groups, plan, volumes.replace.length > 0);

  const needsUpdate = !isUpToDate(context, observation);
  const update = needsUpdate ? updateTasks(context, observation, volumes) : volumes.expand;
  const waitForData = await waitForDataTasks(context, needsUpdate);
  const replaceVolumes = canReplaceInOnePass(context, observation, volumes) ? [] : volumes.replace;
  const managed = before.filter(hasReleaseLabel);
  const tasks = [
    ...checkExistingClaims,
    ...takeoverTasks(observation),
    ...keptServiceFields(before, desired.manifests).map(prerequisite),
    ...createNamespace,
    ...createSecrets,
    ...createBackupClaims,
    ...update,
    // The tasks after this one delete volumes and StatefulSets, so the data must have moved.
    ...waitForData,
    ...snapshotTasks(context, observation),
    ...restoreMinReplicas.flat(),
    ...replaceVolumes,
    ...leftoverTasks(context, subtractObjects(filterDeclared(managed), after), managed),
  ];
  const verifications = backupTasks(context, [...managed, ...running], after);
  if (hasNamespace) await checkPermissions(context, [...tasks, ...verifications]);

  const claims = groups.flatMap((group) => group.claims);
  return {
    changes,
    tasks,
    verifications,
    handovers: countHandovers(context, observation, volumes),
    reusedClaims: isInstall ? objectNames(claims) : undefined,
    keptClaims: findKeptClaims(observation, claims),
  };
}

/** Asks the user to check the objects of another owner that the manifests replace. */
function takeoverTasks(observation: Observation): Task[] {
  const { taken } = observation.changes;
  // The end of a migration is meant to replace them, and the release already has their data.
  if (taken.length === 0 || endsMigration(observation)) return [];
  const references = taken.map(objectReference).join(', ');
  return [
    prerequisite(
      `Check that nothing needs ${references}, which this replaces. Clients of such a Service ` +
        'move to this release without their data, and pods lose the protection of such a policy. ' +
        `To keep the data, see ${guide('move-a-running-redis')}.`,
    ),
  ];
}

/** The task that waits for a topology that moves data by itself once its pods are ready. */
async function waitForDataTasks(context: Context, needsUpdate: boolean): Promise<Task[]> {
  const { kubectl, release } = context;
  const topology = selectTopology(release.descriptor);
  if (topology.readPending === undefined || release.replicas === 0) return [];
  const readPending = async () => topology.readPending?.(kubectl, release.name);
  if (!needsUpdate && (await readPending()) === undefined) return [];
  return [
    {
      text: 'Wait until the data is in place.',
      title: 'Waiting for the data',
      isRoutine: true,
      run: (progress) => watchPending(context, readPending, progress),
    },
  ];
}

/** Replacing the volumes takes one handover, in addition to those of a separate rolling update. */
function countHandovers(
  context: Context,
  observation: Observation,
  volumes: VolumeTasks,
): number | undefined {
  if (volumes.replace.length === 0) return undefined;
  const hasSeparateRollout =
    replacesExistingPods(observation) && !canReplaceInOnePass(context, observation, volumes);
  return hasSeparateRollout ? context.release.members + 1 : 1;
}

/** The names of the PVCs that outlive the members that a change removes. */
function findKeptClaims({ plan, running }: Observation, stillUsed: readonly Claim[]): string[] {
  if (plan === undefined) return [];
  const removed = removedGroups(plan.change).map(({ group }) => group);
  return plan.change.before.groups.flatMap((oldGroup) => {
    const policy = oldGroup.statefulSet.spec.persistentVolumeClaimRetentionPolicy;
    const retention = removed.includes(oldGroup.group) ? policy?.whenDeleted : policy?.whenScaled;
    if (retention === 'Delete') return [];
    return oldGroup
      .filterClaims(running)
      .filter((claim) => oldGroup.usesClaim(claim) && !stillUsed.includes(claim))
      .map(({ metadata }) => metadata.name);
  });
}
