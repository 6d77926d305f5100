import { CommandError } from '../../errors';
import { type Json, unless } from '../../kube/kubectl';
import { write } from '../../kube/write';
import { selectorOf } from '../../release/discovery';
import {
  bytes,
  type Changes,
  changesOf,
  declared,
  differences,
  isOfRelease,
  keptServiceFields,
  lastApplied,
  type Manifest,
  pairsOf,
  podNames,
  referenceOf,
  STEPS,
  type Step,
  stepsOf,
  without,
} from '../diff';
import { checkCreator, installed, onCluster } from '../diff/live-state';
import { taskOf } from './actions';
import {
  checkCopies,
  checkKinds,
  checkMembers,
  checkNodes,
  checkOrphans,
  checkOwner,
  checkPermissions,
  checkStorageClass,
} from './checks';
import { leftoverTasks } from './leftovers';
import { minReplicasTasks } from './members';
import { referenceTasks } from './references';
import { awaitRollout, isMember, rolloutOf } from './rollout';
import { changesFromRunning } from './running';
import { secretTasks } from './secrets';
import { sourcePolicyTasks } from './source-policy';
import type { Context, Task } from './task';
import { claimsOf, foreignClaimTasks, reuseTasks, sizeOf, volumeTasks } from './volumes';

export interface ApplyPlan {
  readonly changes: Changes;
  readonly isInstall: boolean;
  /** Empty if the release is up to date or the change is impossible. */
  readonly tasks: readonly Task[];
  /** The PVCs that outlive the members that this apply removes. */
  readonly keptClaims?: readonly string[];
}

const ORDER = Object.keys(STEPS);
const isBeforeApply = ({ id }: Step) => ORDER.indexOf(id) < ORDER.indexOf('apply');
const isAfterWait = ({ id }: Step) => ORDER.indexOf(id) > ORDER.indexOf('wait');
const SCALING: readonly Step['id'][] = ['switchover', 'lower-min-replicas', 'scale-down'];

/** Steps that are derived from the cluster's Secrets, PVCs and Services instead of the table. */
const OBSERVED: readonly Step['id'][] = [
  'create-secrets',
  'copy-passwords',
  'expand-volumes',
  'orphan-pods',
  'apply',
  'wait',
  'delete-members',
];

/**
 * Plans the tasks that reconcile a release with its manifests. They depend only on the cluster's
 * state, with no journal, so after an interruption the same call returns the remaining work.
 *
 * @throws CommandError if the apply cannot succeed, or another tool manages the release
 */
export async function planOf(
  context: Context,
  manifests: readonly Manifest[],
  createNamespace: boolean,
): Promise<ApplyPlan> {
  const { kubectl, release, terminal, seconds, force } = context;
  const { name } = release;
  const [namespace, set, objects] = await Promise.all([
    namespaceTasks(context, createNamespace),
    kubectl.get('statefulsets.apps', name, '--show-managed-fields'),
    kubectl.list(['deployments.apps', 'pods', 'persistentvolumeclaims'], selectorOf(name)),
    checkKinds(kubectl, manifests),
  ]);
  if (set) checkCreator(set);
  if (set) checkOwner(set);

  const pods = objects.filter(isMember(name));
  const claims = claimsOf(release, objects);
  const [before, after] =
    namespace.length > 0 ? [[], manifests] : await onCluster(kubectl, manifests);
  const changes = await changesFromRunning(kubectl, [{ release, set, objects }], before, after);
  const [plan] = changes.plans;
  const isInstall = plan === undefined;
  if (plan?.verdict === 'impossible') return { changes, isInstall, tasks: [] };

  const reuse = isInstall
    ? [...reuseTasks(context, objects), ...(await foreignClaimTasks(context))]
    : [];

  const next: Json = after.find(({ kind }) => kind === 'StatefulSet');
  // Without a StatefulSet, nothing shows which file an interrupted run had prepared for.
  const replacesPods = !set || differences(set.spec.template, next.spec.template).length > 0;
  const [size, nextSize] = [set, next].map((each) => sizeOf(each?.spec.volumeClaimTemplates?.[0]));
  const recreates = size !== undefined && bytes(size) !== bytes(nextSize);
  const [secrets, references, volumes, minReplicas] = await Promise.all([
    secretTasks(context, plan?.steps ?? []),
    referenceTasks(context),
    volumeTasks(context, claims),
    replacesPods ? [] : minReplicasTasks(context, pods, set),
    !force && pods.length < release.members && replacesPods && checkNodes(context),
  ]);
  if (!force && (claims.size < release.members || volumes.replace.length > 0))
    await checkStorageClass(context);
  if (!force && set && (replacesPods || volumes.replace.length > 0))
    await checkMembers(context, set);
  if (plan && !set) await checkOrphans(context, plan, pods);
  if (plan && !force) await checkCopies(context, plan, pods, claims);

  const own = before.filter(isOfRelease);
  // Without a StatefulSet, checkOrphans has found the scaling done. `kubectl rollout undo` restores
  // the template, but keeps the members that were added.
  const mustScale = set && (replacesPods || set.spec.replicas > release.members);
  const isDue = (step: Step) => {
    if (OBSERVED.includes(step.id)) return false;
    if (SCALING.includes(step.id)) return mustScale;
    // Once the StatefulSet has the new template, it is too late to prepare for that.
    if (replacesPods || !isBeforeApply(step)) return true;
    return step.actions.every(({ kind }) => kind === 'delete');
  };
  const steps = (plan?.steps ?? []).filter(isDue);
  const tasksOf = (list: Step[]) => list.map((step) => taskOf(context, step));
  const serverSide =
    changes.taken.length > 0 ||
    plan?.steps.some(({ actions }) => actions.some((a) => a.kind === 'apply' && a.serverSide));
  const apply = async () => {
    const anywhere = kubectl.in(undefined);
    // A client-side apply would merge the selectors of another owner's Services.
    if (serverSide) await anywhere.apply(manifests, '--server-side', '--force-conflicts');
    await write(anywhere, await installed(anywhere, manifests), manifests);
  };
  const endsMigration = plan?.steps.some(({ id }) => id === 'take-over');
  const rollout: Task[] = [
    ...tasksOf(steps.filter(isBeforeApply)),
    ...(endsMigration ? sourcePolicyTasks(context, before) : []),
    ...volumes.expand,
    ...(recreates ? tasksOf(stepsOf(['orphan-pods'], plan.change)) : []),
    {
      text: STEPS.apply.text,
      run: () => terminal.step('Applying the manifests', apply),
    },
    ...tasksOf(steps.filter((step) => !isBeforeApply(step) && !isAfterWait(step))),
    { text: STEPS.wait.text, run: () => awaitRollout(terminal, kubectl, name, { seconds }) },
  ];

  // Old ConfigMaps are deleted last, so they still tell of snapshots after an interruption.
  const hadSnapshots = own.some(({ data }) => /^save "?\d/m.test(data?.['redis.conf'] ?? ''));
  const cleanup =
    plan && hadSnapshots && release.persistence === 'none'
      ? stepsOf(['delete-snapshots'], plan.change)
      : steps.filter(isAfterWait);

  const declaredChanges = changesOf(before, after);
  // A run may have been interrupted between its server-side and its client-side apply.
  const isRecorded = pairsOf(declared(own), after).every((pair) => lastApplied(pair.before));
  const isCurrent =
    set !== undefined &&
    isRecorded &&
    steps.length === 0 &&
    rolloutOf(name, [set, ...objects]).text === undefined &&
    (['pods', 'objects', 'added', 'taken'] as const).every((part) => !declaredChanges[part].length);
  const tasks = [
    ...reuse,
    ...takeoverTasks(changes),
    ...keptServiceFields(before, manifests).map((text) => ({ text, isPrerequisite: true })),
    ...namespace,
    ...secrets,
    ...references,
    ...(isCurrent ? volumes.expand : rollout),
    ...tasksOf(cleanup),
    ...minReplicas,
    ...volumes.replace,
    ...leftoverTasks(context, without(declared(own), after), own),
  ];
  if (namespace.length === 0) await checkPermissions(context, tasks);
  const staying = podNames(release.name, 0, release.members);
  const former = plan ? [...claimsOf(plan.change.before, objects)] : [];
  const removed = former.filter(([pod]) => !staying.includes(pod));
  const isKept = set?.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete';
  const keptClaims = isKept ? removed.map(([, { metadata }]) => metadata.name) : [];
  return { changes, isInstall, tasks, keptClaims };
}

/** Only the end of a migration is meant to replace another owner's objects: it has their data. */
function takeoverTasks({ taken, plans: [plan] }: Changes): Task[] {
  if (taken.length === 0 || plan?.steps.some(({ id }) => id === 'take-over')) return [];
  const text = `Check that nothing needs ${taken.map(referenceOf).join(', ')}, which this replaces. Clients of such a Service move to this release without their data, and pods lose the protection of such a policy. To keep the data, see docs/how-to/move-a-running-redis.md.`;
  return [{ text, isPrerequisite: true }];
}

async function namespaceTasks(context: Context, mayCreate: boolean): Promise<Task[]> {
  const { kubectl, terminal } = context;
  const name = context.release.namespace as string;
  const isMissing = await kubectl
    .get('namespaces', name)
    .then((found) => found === undefined, unless('forbidden'));
  if (!isMissing) return [];
  if (!mayCreate)
    throw new CommandError(
      `${(await kubectl.target()).context} has no namespace ${name}; add --create-namespace to create it`,
    );
  const run = () =>
    terminal.step('Creating the namespace', () => kubectl.run(['create', 'namespace', name]));
  return [{ text: `Create the namespace ${name}.`, run }];
}
