import { guide } from '../../command';
import { CommandError } from '../../errors';
import {
  type Claim,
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
import type { Progress } from '../../terminal';
import { type Change, removedGroups, selectTopology } from '../../topology';
import {
  type Changes,
  compare,
  compareWithRunning,
  dryRun,
  joinSteps,
  keptServiceFields,
  ROLLOUT,
  readInstalled,
  resolveSteps,
  restartsAll,
  type Step,
  type StepId,
  sizeChange,
  splitByGroup,
} from '../diff';
import type { Desired } from '../history';
import { backupTasks } from './backups';
import { checkGroups, checkKinds, checkPermissions } from './checks';
import { type Group, observeGroup } from './group';
import { leftoverTasks } from './leftovers';
import { hasMaster, makeMaster, minReplicasTasks } from './members';
import { namespaceTasks, referenceTasks } from './references';
import { recordChange } from './revision';
import { inspectRollout, watchPending, watchRollout } from './rollout';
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
  readonly keptClaims?: readonly string[];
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
  'delete-groups',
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
  const { kubectl, release } = context;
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
  const sets = filterKind(before, 'StatefulSet');
  // The other tool could revert the apply.
  const owner = sets.map(findManager).find(Boolean);
  if (owner)
    throw new CommandError(
      `${owner} manages ${release.name}, so make the change there; diff shows the steps that ` +
        'it needs',
      2,
    );
  const after = hasNamespace ? await dryRun(kubectl, before, manifests) : manifests;
  const installed = release.groups.map((group) => ({
    release: group,
    set: sets.find(({ metadata }) => metadata.name === group.group),
    objects,
  }));
  const changes = await compareWithRunning(kubectl, installed, before, after);
  const plan = changes.plans.at(0);
  if (plan?.verdict === 'impossible') return { changes, tasks: [], proofs: [] };

  const reuse = plan
    ? []
    : [...(await reuseTasks(context, objects)), ...(await foreignClaimTasks(context))];
  const kept = plan ? splitByGroup(plan.change) : [];
  const groups = installed.map((each) => observeGroup(context, each, kept, after));
  const [secrets, references, volumes, minReplicas] = await Promise.all([
    secretTasks(
      context,
      plan?.steps ?? [],
      groups.flatMap(({ pods }) => pods),
    ),
    referenceTasks(context),
    Promise.all(groups.map((group) => volumeTasks(group.context, group.claims))),
    Promise.all(
      groups.map(({ context: own, pods, set, replacesPods }) =>
        set && !replacesPods ? minReplicasTasks(own, pods, set) : [],
      ),
    ),
  ]);
  const expand = volumes.flatMap((each) => each.expand);
  const replace = volumes.flatMap((each) => each.replace);
  await checkGroups(context, groups, plan, replace.length > 0);

  const replacesPods = groups.some((group) => group.change && group.replacesPods);
  // Without a StatefulSet, checkOrphans has found the scaling done. `kubectl rollout undo` restores
  // the template, but keeps the members that were added.
  const mustScale = groups.some(
    ({ set, ...group }) => set && (group.replacesPods || set.spec.replicas > release.members),
  );
  const isDue = ({ id, endsSource }: Step) => {
    if (SCALING.includes(id)) return mustScale;
    // Once the StatefulSet has the new template, it is too late to end the replication.
    return endsSource ? replacesPods : !OBSERVED.includes(id);
  };
  const steps = plan?.steps.filter(isDue) ?? [];
  const topology = selectTopology(release.descriptor);
  // Before the first step, or `rollback` would take an interrupted one for a change by kubectl.
  const record = () => recordChange(context, desired, before, changes);
  const toTasks = (list: Step[]) => list.map((step) => stepTask(context, step, record));
  const tasksFor = (id: StepId, some: readonly Group[]) => {
    const each = some.flatMap(({ change }) => (change ? resolveSteps([id], change) : []));
    return toTasks(joinSteps(topology, each));
  };
  const endsMigration = plan?.steps.some(({ endsSource }) => endsSource === 'migration');
  const applyTask = (items: readonly KubeObject[], text: string = ROLLOUT.apply.text): Task => ({
    text,
    title: 'Applying the manifests',
    isRoutine: true,
    run: async () => {
      await record();
      const anywhere = kubectl.in(undefined);
      // A client-side apply would merge the selectors of another owner's Services.
      if (endsMigration || changes.taken.length > 0) await anywhere.apply(items, ...SERVER_SIDE);
      await write(anywhere, await readInstalled(anywhere, items), items);
    },
  });
  // Each pod is replaced together with its volume, unless the rollout has an order of its own.
  const isOnePass =
    plan !== undefined &&
    groups.every((group) => group.replacesPods && group.pods.every(isReady)) &&
    volumes.every(({ replacesAll }) => replacesAll) &&
    plan.change.before.members === release.members &&
    plan.change.before.conf.persistence === release.conf.persistence &&
    !plan.change.before.descriptor.source &&
    !restartsAll(plan);
  const held = applyTask(manifests.map(holdRollout), 'Apply the manifests, but hold the rollout.');
  const resized = groups.filter(({ set, next }) => set && sizeChange(set, next));
  const rollout: Task[] = [
    ...toTasks(steps.filter(({ id }) => !DURING_ROLLOUT.includes(id))),
    ...(endsMigration ? sourcePolicyTasks(context, before) : []),
    ...expand,
    ...tasksFor('orphan-pods', resized),
    ...(isOnePass ? [held, ...replace] : []),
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
    groups.every(({ set }) => set) &&
    steps.length === 0 &&
    inspectRollout(release, [...sets, ...objects]).text === undefined &&
    isApplied(before, after);
  const readPending = async () => topology.readPending?.(kubectl, release.name);
  const settle: Task = {
    text: 'Wait until the data is in place.',
    title: 'Waiting for the data',
    isRoutine: true,
    run: (progress) => watchPending(context, readPending, progress),
  };
  const mustSettle =
    topology.readPending && release.replicas > 0 && (!isCurrent || (await readPending()));
  const tasks = [
    ...reuse,
    // Only the end of a migration is meant to replace another owner's objects: it has their data.
    ...(endsMigration ? [] : takeoverTasks(changes)),
    ...keptServiceFields(before, manifests).map(prerequisite),
    ...namespace,
    ...secrets,
    ...references,
    ...(isCurrent ? expand : rollout),
    // No volume and no StatefulSet is deleted before this.
    ...(mustSettle ? [settle] : []),
    ...(leavesSnapshots ? tasksFor('delete-snapshots', groups) : []),
    ...minReplicas.flat(),
    ...(isOnePass ? [] : replace),
    ...leftoverTasks(context, without(declared(own), after), own),
  ];
  const proofs = backupTasks(context, [...own, ...objects], after);
  if (hasNamespace) await checkPermissions(context, [...tasks, ...proofs]);
  const rolled = replacesPods && !isOnePass ? release.members : 0;
  const handovers = replace.length > 0 ? rolled + 1 : undefined;
  const claims = groups.flatMap((group) => group.claims);
  const reusedClaims = plan ? undefined : objectNames(claims);
  const keptClaims = plan ? findKeptClaims(plan.change, objects, claims) : [];
  return { changes, tasks, proofs, handovers, reusedClaims, keptClaims };
}

/** The PVCs that outlive the members that a change removes. */
function findKeptClaims(change: Change, objects: readonly KubeObject[], used: readonly Claim[]) {
  const removed = removedGroups(change).map(({ group }) => group);
  return change.before.groups.flatMap((each) => {
    const policy = each.statefulSet.spec.persistentVolumeClaimRetentionPolicy;
    if (policy?.[removed.includes(each.group) ? 'whenDeleted' : 'whenScaled'] === 'Delete')
      return [];
    return each
      .filterClaims(objects)
      .filter((claim) => each.usesClaim(claim) && !used.includes(claim))
      .map(({ metadata }) => metadata.name);
  });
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
function stepTask(context: Context, step: Step, record: () => Promise<void>): Task {
  const { id, text, title, needs, actions, endsSource } = step;
  if (actions.length === 0) return { text, isPrerequisite: !DURING_ROLLOUT.includes(id) };
  const { kubectl, seconds } = context;
  const run = async (progress: Progress) => {
    if (endsSource && (await hasMaster(context))) return;
    await record();
    for (const action of actions) {
      if (action.kind === 'switchover') await makeMaster(context, action.to);
      if (action.kind === 'kubectl') await kubectl.run(action.args, { seconds });
      if (action.kind === 'wait')
        await watchPending(context, () => action.readPending(kubectl), progress);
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
