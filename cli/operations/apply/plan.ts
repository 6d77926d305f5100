import { guide } from '../../command';
import { CommandError } from '../../errors';
import {
  declared,
  filterKind,
  isOfRelease,
  isReady,
  type KubeObject,
  lastApplied,
  objectNames,
  objectReference,
  pairObjects,
  SERVER_SIDE,
  without,
  write,
} from '../../kube';
import { Conf, findManager, releaseSelector } from '../../release';
import {
  type Changes,
  compare,
  compareWithRunning,
  differences,
  dryRun,
  keptServiceFields,
  ROLLOUT,
  readInstalled,
  resolveSteps,
  restartsAll,
  type Step,
  type StepId,
  sizeChange,
} from '../diff';
import type { Desired } from '../history';
import { backupTasks } from './backups';
import {
  checkCopies,
  checkKinds,
  checkMembers,
  checkNodes,
  checkOrphans,
  checkPermissions,
  checkStorageClass,
} from './checks';
import { leftoverTasks } from './leftovers';
import { hasMaster, makeMaster, minReplicasTasks } from './members';
import { namespaceTasks, referenceTasks } from './references';
import { recordChange } from './revision';
import { inspectRollout, watchRollout } from './rollout';
import { secretTasks } from './secrets';
import { sourcePolicyTasks } from './source-policy';
import { type Context, prerequisite, type Task } from './task';
import { foreignClaimTasks, reuseTasks, volumeTasks } from './volumes';

export interface ApplyPlan {
  /** It has no plan if this is an install. */
  readonly changes: Changes;
  /** Empty if the release is up to date or the change is impossible. */
  readonly tasks: readonly Task[];
  /** The tasks that only check the result. The revision is finished without them. */
  readonly proofs: readonly Task[];
  /** How often the master changes, if replacing volumes makes that differ from a rolling update. */
  readonly handovers?: number;
  /** The names of the PVCs with the data that an install starts with. */
  readonly reusedClaims?: string;
  /** The names of the PVCs that outlive the members that this apply removes. */
  readonly keptClaims?: string;
}

const SCALING: readonly string[] = ['switchover', 'lower-min-replicas', 'scale-down'];

/** The steps that run between the apply and the end of its rollout. */
const DURING_ROLLOUT: readonly string[] = ['restart-all', 'update-clients'];

/** Steps whose tasks depend on the cluster's objects, and so are not taken from the table. */
const OBSERVED: readonly string[] = [
  'create-secrets',
  'copy-passwords',
  'expand-volumes',
  'orphan-pods',
  'apply',
  'wait',
  'delete-snapshots',
  'delete-members',
];

/**
 * Plans the tasks that reconcile a release with its manifests. They depend only on the cluster's
 * state, with no journal, so after an interruption the same call returns the remaining work.
 *
 * @throws CommandError if the apply cannot succeed, or another tool manages the release
 */
export async function planApply(
  context: Context,
  desired: Desired,
  createNamespace: boolean,
): Promise<ApplyPlan> {
  const { kubectl, release, force } = context;
  const { manifests } = desired;
  const [namespace, objects] = await Promise.all([
    namespaceTasks(context, createNamespace),
    kubectl.list(
      ['deployments.apps', 'pods', 'persistentvolumeclaims'],
      releaseSelector(release.name),
    ),
    checkKinds(kubectl, manifests),
  ]);
  const hasNamespace = namespace.length === 0;
  const before = hasNamespace ? await readInstalled(kubectl, manifests) : [];
  const set = filterKind(before, 'StatefulSet').find(
    (each) => each.metadata.name === release.group,
  );
  // The other tool could revert the apply.
  const owner = set && findManager(set);
  if (owner)
    throw new CommandError(
      `${owner} manages ${release.name}, so make the change there; diff shows the steps that ` +
        'it needs',
      2,
    );
  const after = hasNamespace ? await dryRun(kubectl, before, manifests) : manifests;
  const changes = await compareWithRunning(kubectl, [{ release, set, objects }], before, after);
  const plan = changes.plans.at(0);
  if (plan?.verdict === 'impossible') return { changes, tasks: [], proofs: [] };

  const reuse = plan
    ? []
    : [...reuseTasks(context, objects), ...(await foreignClaimTasks(context))];
  const pods = release.filterPods(objects);
  const claims = release.filterClaims(objects).filter((claim) => release.usesClaim(claim));
  const [next] = filterKind(after, 'StatefulSet');
  // Without a StatefulSet, nothing shows which file an interrupted run had prepared for.
  const replacesPods = !set || differences(set.spec.template, next.spec.template).length > 0;
  const [secrets, references, volumes, minReplicas] = await Promise.all([
    secretTasks(context, plan?.steps ?? [], pods),
    referenceTasks(context),
    volumeTasks(context, claims),
    replacesPods ? [] : minReplicasTasks(context, pods, set),
  ]);
  if (!force) {
    const replacesVolumes = volumes.replace.length > 0;
    if (pods.length < release.members && replacesPods) await checkNodes(context);
    if (claims.length < release.members || replacesVolumes) await checkStorageClass(context);
    if (set && plan && (replacesPods || replacesVolumes)) await checkMembers(context, plan);
    if (plan) await checkCopies(context, plan, pods, claims);
  }
  if (plan && !set) await checkOrphans(context, plan, pods);

  // Without a StatefulSet, checkOrphans has found the scaling done. `kubectl rollout undo` restores
  // the template, but keeps the members that were added.
  const mustScale = set && (replacesPods || set.spec.replicas > release.members);
  const isDue = ({ id, endsSource }: Step) => {
    if (SCALING.includes(id)) return mustScale;
    // Once the StatefulSet has the new template, it is too late to end the replication.
    return endsSource ? replacesPods : !OBSERVED.includes(id);
  };
  const steps = plan?.steps.filter(isDue) ?? [];
  const toTasks = (list: Step[]) => list.map((step) => stepTask(context, step));
  const tasksFor = (id: StepId) => (plan ? toTasks(resolveSteps([id], plan.change)) : []);
  const endsMigration = plan?.steps.some(({ endsSource }) => endsSource === 'migration');
  const applyTask = (items: readonly KubeObject[], text: string = ROLLOUT.apply.text): Task => ({
    text,
    title: 'Applying the manifests',
    isRoutine: true,
    run: async () => {
      await recordChange(context, desired, before, changes);
      const anywhere = kubectl.in(undefined);
      // A client-side apply would merge the selectors of another owner's Services.
      if (endsMigration || changes.taken.length > 0) await anywhere.apply(items, ...SERVER_SIDE);
      await write(anywhere, await readInstalled(anywhere, items), items);
    },
  });
  // Each pod is replaced together with its volume, unless the rollout has an order of its own.
  const isOnePass =
    plan !== undefined &&
    replacesPods &&
    volumes.replacesAll &&
    pods.every(isReady) &&
    plan.change.before.members === release.members &&
    plan.change.before.conf.persistence === release.conf.persistence &&
    !plan.change.before.descriptor.source &&
    !restartsAll(plan);
  const held = applyTask(manifests.map(holdRollout), 'Apply the manifests, but hold the rollout.');
  const rollout: Task[] = [
    ...toTasks(steps.filter(({ id }) => !DURING_ROLLOUT.includes(id))),
    ...(endsMigration ? sourcePolicyTasks(context, before) : []),
    ...volumes.expand,
    ...(set && sizeChange(set, next) ? tasksFor('orphan-pods') : []),
    ...(isOnePass ? [held, ...volumes.replace] : []),
    applyTask(manifests),
    ...toTasks(steps.filter(({ id }) => DURING_ROLLOUT.includes(id))),
    {
      text: ROLLOUT.wait.text,
      title: 'Waiting for the pods',
      isRoutine: true,
      run: (progress) => watchRollout(context, progress),
    },
  ];

  const own = before.filter(isOfRelease);
  // Old ConfigMaps are deleted last, so they still tell of snapshots after an interruption.
  const leavesSnapshots =
    plan?.steps.some(({ id }) => id === 'delete-snapshots') ||
    (release.conf.persistence === 'none' &&
      filterKind(own, 'ConfigMap').some(({ data }) => new Conf(data?.['redis.conf']).hasSnapshots));
  const isCurrent =
    set !== undefined &&
    steps.length === 0 &&
    inspectRollout(release, [set, ...objects]).text === undefined &&
    isApplied(before, after);
  const tasks = [
    ...reuse,
    // Only the end of a migration is meant to replace another owner's objects: it has their data.
    ...(endsMigration ? [] : takeoverTasks(changes)),
    ...keptServiceFields(before, manifests).map(prerequisite),
    ...namespace,
    ...secrets,
    ...references,
    ...(isCurrent ? volumes.expand : rollout),
    ...(leavesSnapshots ? tasksFor('delete-snapshots') : []),
    ...minReplicas,
    ...(isOnePass ? [] : volumes.replace),
    ...leftoverTasks(context, without(declared(own), after), own),
  ];
  const proofs = backupTasks(context, [...own, ...objects], after);
  if (hasNamespace) await checkPermissions(context, [...tasks, ...proofs]);
  const rolled = replacesPods && !isOnePass ? release.members : 0;
  const handovers = volumes.replace.length > 0 ? rolled + 1 : undefined;
  const isKept = set?.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete';
  const kept = release
    .filterClaims(objects)
    .filter((claim) => isKept && plan?.change.before.usesClaim(claim) && !claims.includes(claim));
  const reusedClaims = plan ? undefined : objectNames(claims);
  return { changes, tasks, proofs, handovers, reusedClaims, keptClaims: objectNames(kept) };
}

/** With this strategy, a pod gets the new template only when it is deleted. */
const holdRollout = (object: KubeObject): KubeObject =>
  object.kind === 'StatefulSet'
    ? { ...object, spec: { ...object.spec, updateStrategy: { type: 'OnDelete' } } }
    : object;

/** Whether applying the manifests again would change nothing. */
export function isApplied(before: readonly KubeObject[], after: readonly KubeObject[]): boolean {
  const { pods, objects, added, taken } = compare(before, after);
  return (
    [pods, objects, added, taken].flat().length === 0 &&
    // A run may have been interrupted between its server-side and its client-side apply.
    pairObjects(declared(before), after).every((pair) => lastApplied(pair.before))
  );
}

/** Converts a step from the table of changes into a task. */
function stepTask(context: Context, { id, text, title, needs, actions, endsSource }: Step): Task {
  if (actions.length === 0) return { text, isPrerequisite: !DURING_ROLLOUT.includes(id) };
  const { kubectl, seconds } = context;
  const run = async () => {
    if (endsSource && (await hasMaster(context))) return;
    for (const action of actions) {
      if (action.kind === 'switchover') await makeMaster(context, action.to);
      if (action.kind === 'kubectl') await kubectl.run(action.args, { seconds });
    }
  };
  return { text, title, needs, run };
}

function takeoverTasks({ taken }: Changes): Task[] {
  if (taken.length === 0) return [];
  const references = taken.map(objectReference).join(', ');
  return [
    prerequisite(
      `Check that nothing needs ${references}, which this replaces. Clients of such a Service ` +
        'move to this release without their data, and pods lose the protection of such a policy. ' +
        `To keep the data, see ${guide('move-a-running-redis')}.`,
    ),
  ];
}
