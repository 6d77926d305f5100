// Works out the steps of an apply: the plan that `diff` prints (changes/schedule.ts), after its
// checks. Nothing here changes the cluster.

import { difference } from 'es-toolkit/array';
import {
  type Changes,
  checkCapacity,
  checkCrds,
  checkKeptClaims,
  checkPermissions,
  findAvailabilityRisks,
  findKeptServiceSettings,
  listCreatedObjects,
  listInstallSteps,
  listKeptClaims,
  listLeftovers,
  listTexts,
  prerequisite,
  readSurroundingSteps,
  type Step,
  scheduleSteps,
} from '../../changes';
import { guide } from '../../command-lines';
import {
  type Claim,
  filterKind,
  hasReleaseLabel,
  isReady,
  type KubeObject,
  objectReference,
} from '../../kube';
import { listReleases, releaseSelector } from '../../release';
import { endsMigration, selectTopology } from '../../topology';
import { checkGroups } from './checks';
import type { Context } from './context';
import { isUpToDate, observeRelease } from './observation';
import { type OwnObjects, ownObjectSteps } from './own-objects';
import { checkReferences, namespaceSteps } from './references';
import { checkPasswords } from './secrets';

export interface ApplyPlan {
  /** For an install, `changes.plans` is empty. */
  readonly changes: Changes;
  /** Empty if the release is up to date or the change is impossible. */
  readonly steps: readonly Step[];
  /** The risks to the data that follow from the state of the members. */
  readonly moreDataRisks?: readonly string[];
  /** The user's workloads that cannot connect for a while. */
  readonly lockedOut?: readonly KubeObject[];
  /** The existing PVCs whose data an install starts with. */
  readonly keptClaims: readonly Claim[];
  /** The steps that are up to the user once the others are done. */
  readonly afterward: readonly Step[];
}

/**
 * Plans the steps that reconcile a release with its manifests. They depend only on the cluster's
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
  const [running] = await Promise.all([
    kubectl.list(
      ['deployments.apps', 'pods', 'persistentvolumeclaims'],
      releaseSelector(release.name),
    ),
    checkCrds(kubectl, manifests),
  ]);
  // Any object shows that its namespace exists, which spares a run of kubectl.
  const mayLackNamespace = !declaresNamespace && running.length === 0;
  const createNamespace = mayLackNamespace ? await namespaceSteps(context, mayCreateNamespace) : [];
  const hasNamespace = !declaresNamespace && createNamespace.length === 0;
  const observation = await observeRelease(context, manifests, running, hasNamespace);
  const { before, after, changes, plan, groups } = observation;
  if (plan?.verdict === 'impossible') return { changes, steps: [], keptClaims: [], afterward: [] };

  const keptClaims = listKeptClaims(release, plan, running);
  await checkKeptClaims(release, keptClaims, context.force);
  // Only the result of the dry run compares with the objects on the cluster.
  const surroundings = { release: listReleases(after)[0], plan, others: prerequisites };
  const surrounding = await readSurroundingSteps(kubectl, surroundings, [...before, ...running]);
  const pods = groups.flatMap((group) => group.pods);
  const [ownSteps] = await Promise.all([
    checkPasswords(context, plan?.steps ?? listInstallSteps(release, changes), pods, provided),
    checkReferences(context, changes, [...prerequisites, ...listCreatedObjects(surrounding)]),
  ]);
  await checkCapacity(kubectl, groups, context.force);
  await checkGroups(context, groups, plan);

  const needsUpdate = !isUpToDate(context, observation) || (await isMovingData(context));
  const schedule = scheduleSteps({
    release,
    steps: [...ownSteps.filter(({ isRoutine }) => needsUpdate || !isRoutine), ...surrounding],
    plan: needsUpdate ? plan : undefined,
    clients,
    leftovers: listLeftovers(release, before.filter(hasReleaseLabel)),
  });
  const afterward = schedule.steps.filter(({ phase }) => phase === 'afterward');
  const steps = [
    // A migration is meant to end by replacing the objects of its source, whose data it has copied.
    ...(plan && endsMigration(plan.change) ? [] : takeoverSteps(changes)),
    ...findKeptServiceSettings(before, manifests).map(prerequisite),
    ...createNamespace,
    ...ownObjectSteps(release, prerequisites, 'prepare'),
    ...difference(schedule.steps, afterward),
    ...ownObjectSteps(release, workloads, 'finish'),
  ];
  if (hasNamespace) await checkPermissions(kubectl, steps);

  // A step waits for the members that are ready, but not yet available.
  const risks =
    plan && !pods.every(isReady) ? await findAvailabilityRisks(kubectl, plan, before) : [];
  return {
    changes,
    steps,
    moreDataRisks: listTexts(risks, 'dataRisk'),
    lockedOut: schedule.lockedOut,
    keptClaims,
    afterward,
  };
}

/** Asks the user to check the objects of another owner that the manifests replace. */
function takeoverSteps({ takenOver }: Changes): Step[] {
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
