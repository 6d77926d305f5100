// The tasks that update a release: the steps from the table of changes (changes/table.ts), the apply
// itself, and the wait for its rollout.

import { identity } from 'es-toolkit/function';
import {
  immutableChanges,
  joinSteps,
  ROLLOUT,
  readInstalled,
  resolveSteps,
  restartsAll,
  type Step,
  type StepId,
} from '../../changes';
import { Conf } from '../../conf';
import {
  filterKind,
  hasReleaseLabel,
  isReady,
  type KubeObject,
  SERVER_SIDE,
  writeManifests,
} from '../../kube';
import { listReleases, type RenderedRelease } from '../../release';
import type { Progress } from '../../terminal';
import { type Action, isMigrating, selectTopology } from '../../topology';
import { upgradeBackupTask } from './backups';
import { hasMaster, makeMaster } from './members';
import {
  endsMigration,
  type Group,
  isApplied,
  type Observation,
  replacesExistingPods,
} from './observation';
import { watchPending, watchRollout } from './rollout';
import { inspectRollout } from './rollout-state';
import { sourcePolicyTasks } from './source-policy';
import type { Context, Task } from './task';
import { markMove } from './volume-moves';
import type { VolumeTasks } from './volumes';

/** The steps that remove members. */
const SCALING_STEPS: readonly string[] = ['switchover', 'lower-min-replicas', 'scale-down'];

/** The steps that save the data in the format of the old engine. */
const UPGRADE_STEPS: readonly string[] = ['upgrade-backup', 'save-data'];

/** The steps that run between the apply and the end of its rollout. */
const STEPS_DURING_ROLLOUT: readonly string[] = ['restart-all', 'update-clients'];

/**
 * The steps that `listDueSteps` leaves out, because other code plans their tasks. For example,
 * `volumeTasks` plans `expand-volumes` from the PVCs that are still too small.
 */
const SEPARATELY_PLANNED_STEPS: readonly string[] = [
  'create-secrets',
  'copy-passwords',
  'expand-volumes',
  'orphan-pods',
  'apply',
  'restart-in-order',
  'wait',
  'replace-volumes',
  'delete-claims',
  'delete-snapshots',
  'delete-members',
  'delete-groups',
];

/** The steps from the table of changes that still have to be done. */
function listDueSteps({ release }: Context, observation: Observation): Step[] {
  const { plan, groups } = observation;
  const mustScale = groups.some((group) => needsScaling(group, release.members));
  return (plan?.steps ?? []).filter((step) => {
    if (SCALING_STEPS.includes(step.id)) return mustScale;
    // A step that ends a migration comes before the apply. So if the StatefulSet has
    // the new pod template already, the step is no longer due.
    if (step.endsMigration) return replacesExistingPods(observation);
    if (UPGRADE_STEPS.includes(step.id)) return hasOldEngine(release, observation);
    return !SEPARATELY_PLANNED_STEPS.includes(step.id);
  });
}

/** Once the manifests are applied, a backup would have the new format, whatever the master runs. */
function hasOldEngine({ engine }: RenderedRelease, { before }: Observation): boolean {
  return listReleases(before).some((installed) => !installed.engine._canRead(engine));
}

/** Whether the steps that remove members, if the change has any, are still due for a group. */
function needsScaling({ set, replacesPods }: Group, members: number): boolean {
  // If the StatefulSet is missing, `checkOrphans` has made sure that the members are removed.
  if (set === undefined) return false;
  // A new number of members normally changes the pod template too. But after a change from 3 to 5
  // members, `kubectl rollout undo` restores the template for 3, and leaves 5 replicas.
  return replacesPods || set.spec.replicas > members;
}

/** Whether the manifests are applied and rolled out, and no step is left. */
export function isUpToDate(context: Context, observation: Observation): boolean {
  const { before, after, running, groups } = observation;
  if (groups.some(({ set }) => set === undefined)) return false;
  if (listDueSteps(context, observation).length > 0) return false;
  const sets = filterKind(before, 'StatefulSet');
  const rollout = inspectRollout(context.release, [...sets, ...running]);
  return rollout.isDone && isApplied(before, after);
}

/** Whether each pod can be replaced together with its volume, so that it restarts only once. */
export function canReplaceInOnePass(
  { release }: Context,
  { plan, groups }: Observation,
  volumes: VolumeTasks,
): boolean {
  if (volumes.isMove) return true;
  if (plan === undefined || !volumes.replacesAll) return false;
  const { before } = plan.change;
  const replacesReadyPods = groups.every(
    ({ replacesPods, pods }) => replacesPods && pods.every(isReady),
  );
  const needsOwnRollout =
    before.members !== release.members ||
    before.conf.persistence !== release.conf.persistence ||
    isMigrating(before) ||
    restartsAll(plan);
  return replacesReadyPods && !needsOwnRollout;
}

/**
 * The tasks from the first step until the end of the rollout.
 *
 * @param updateClients for a change after which the clients' old settings stop working
 */
export function updateTasks(
  context: Context,
  observation: Observation,
  volumes: VolumeTasks,
  updateClients: readonly Task[],
): Task[] {
  const { manifests } = observation;
  const steps = listDueSteps(context, observation);
  const stepsBefore = steps.filter(({ id }) => !STEPS_DURING_ROLLOUT.includes(id));
  const stepsDuring = steps.filter(({ id }) => STEPS_DURING_ROLLOUT.includes(id));
  const recreatedGroups = observation.groups.filter(
    ({ set, newSet }) => set && immutableChanges({ before: set, after: newSet }).length > 0,
  );

  const tasks = stepsBefore.map((step) => stepTask(context, step));
  if (endsMigration(observation)) tasks.push(...sourcePolicyTasks(context, observation.before));
  tasks.push(...volumes.expand);
  tasks.push(...groupTasks(context, 'orphan-pods', recreatedGroups));
  if (canReplaceInOnePass(context, observation, volumes)) {
    const text = 'Apply the manifests, but hold the rollout.';
    const held = manifests.map(holdRollout).map(volumes.isMove ? markMove : identity);
    tasks.push(applyTask(context, observation, held, text));
    tasks.push(...volumes.replace);
  }
  tasks.push(applyTask(context, observation, manifests, ROLLOUT.apply.text));
  tasks.push(...stepsDuring.map((step) => stepTask(context, step)));
  tasks.push(...updateClients, waitTask(context));
  return tasks;
}

/** The task that deletes the members' snapshots, if persistence has been turned off. */
export function snapshotTasks(context: Context, observation: Observation): Task[] {
  const { plan, before, groups } = observation;
  const isPlanned = plan?.steps.some(({ id }) => id === 'delete-snapshots');
  // If an earlier apply was interrupted after its rollout, the plan no longer has this step. An old
  // ConfigMap then still shows that snapshots were on, because ConfigMaps are deleted last.
  const isLeftOver =
    context.release.conf.persistence === 'none' &&
    filterKind(before, 'ConfigMap')
      .filter(hasReleaseLabel)
      .some(({ data }) => new Conf(data?.['redis.conf']).hasSnapshots);
  if (!isPlanned && !isLeftOver) return [];
  return groupTasks(context, 'delete-snapshots', groups);
}

/** With the strategy `OnDelete`, a pod gets the new template only when it is deleted. */
function holdRollout(object: KubeObject): KubeObject {
  if (object.kind !== 'StatefulSet') return object;
  return { ...object, spec: { ...object.spec, updateStrategy: { type: 'OnDelete' } } };
}

function applyTask(
  context: Context,
  observation: Observation,
  manifests: readonly KubeObject[],
  text: string,
): Task {
  const takesOverObjects = endsMigration(observation) || observation.changes.takenOver.length > 0;
  return {
    text,
    title: 'Applying the manifests',
    isRoutine: true,
    run: async () => {
      // Monitoring objects can be in other namespaces.
      const kubectl = context.kubectl.in(undefined);
      // A client-side apply would merge the selectors of another owner's Services.
      if (takesOverObjects) await kubectl.apply(manifests, ...SERVER_SIDE);
      await writeManifests(kubectl, await readInstalled(kubectl, manifests), manifests);
    },
  };
}

function waitTask(context: Context): Task {
  return {
    text: ROLLOUT.wait.text,
    title: 'Waiting for the pods',
    isRoutine: true,
    run: (progress) => watchRollout(context, progress),
  };
}

/** The task that performs one step for some groups. Empty if there is nothing to do. */
function groupTasks(context: Context, id: StepId, groups: readonly Group[]): Task[] {
  const topology = selectTopology(context.release.descriptor);
  const steps = groups.flatMap(({ change }) => (change ? resolveSteps([id], change) : []));
  return joinSteps(topology, steps).map((step) => stepTask(context, step));
}

/** Converts a step from the table of changes into a task. */
function stepTask(context: Context, step: Step): Task {
  const { id, text, title, needs, actions } = step;
  if (id === 'upgrade-backup') return upgradeBackupTask(context, step);
  const isManual = actions.length === 0;
  if (isManual) return { text, isPrerequisite: !STEPS_DURING_ROLLOUT.includes(id) };
  return {
    text,
    title,
    needs,
    run: async (progress) => {
      // With a master of its own, the release has already ended its migration.
      if (step.endsMigration && (await hasMaster(context))) return;
      for (const action of actions) await perform(context, action, progress);
    },
  };
}

async function perform(context: Context, action: Action, progress: Progress): Promise<unknown> {
  const { kubectl, timeoutSeconds } = context;
  switch (action.kind) {
    case 'switchover':
      return makeMaster(context, { to: action.to, acceptsLongPause: context.force });
    case 'kubectl':
      return kubectl.run(action.args, { seconds: timeoutSeconds });
    case 'wait':
      return watchPending(context, () => action.readPending(kubectl), progress);
    default:
      // The other kinds occur only in `SEPARATELY_PLANNED_STEPS`.
      return undefined;
  }
}
