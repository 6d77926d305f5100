// The whole plan for one release: its own steps (steps.ts), and between them those for the user's
// workloads and for the objects that it no longer has. `diff` prints this, and `apply` runs it.

import { difference, intersection, partition } from 'es-toolkit/array';
import { guide } from '../command-lines';
import {
  filterDeclared,
  findByName,
  isFinished,
  isHashedConfigMap,
  isSameRelease,
  type KubeObject,
  objectReference,
  qualifiedTitle,
  subtractObjects,
} from '../kube';
import { BROKEN_URL_PAGE, type RenderedRelease } from '../release';
import { type Action, type Change, replacesPods, selectTopology } from '../topology';
import { type Client, orderClients } from './client-steps';
import { type Plan, splitByGroup } from './plan';
import { deleteActions, isPrerequisite, type Phase, prerequisite, type Step } from './steps';
import { stopsAll } from './table';
import { listDeletions } from './verdict';
import { listLostUrls } from './workloads';

export interface Schedule {
  readonly steps: readonly Step[];
  /** The workloads that have no working settings for longer than the change needs. */
  readonly lockedOut: readonly KubeObject[];
}

interface Work {
  readonly release: RenderedRelease;
  /** The steps of its plan, or of its install, and those for its surroundings. */
  readonly steps: readonly Step[];
  /** Undefined if the release is new, or needs no update. */
  readonly plan?: Plan;
  readonly clients: readonly Client[];
  /** The objects of the release that the file no longer has. */
  readonly leftovers: readonly KubeObject[];
}

export function scheduleSteps({ release, steps, plan, clients, leftovers }: Work): Schedule {
  const inPhase = (phase: Phase) => steps.filter((step) => step.phase === phase);
  const [prerequisites, preparations] = partition(inPhase('prepare'), isPrerequisite);
  const reconnect = orderClients(release, clients, plan);
  const losses = plan ? listDeletions(plan) : [];
  return {
    steps: [
      ...losses.map((loss) => prerequisite(`Check that you accept this loss: ${loss}.`)),
      ...clients.flatMap(describeLostUrls).map(prerequisite),
      ...prerequisites,
      ...preparations,
      ...reconnect.before,
      ...(plan ? availabilitySteps(plan) : []),
      ...inPhase('change'),
      ...reconnect.during,
      ...inPhase('roll'),
      // Later steps delete volumes and StatefulSets, such as those of a removed shard. Its keys must
      // have moved to the other shards by then.
      ...(inPhase('roll').length > 0 ? dataSteps(release) : []),
      ...reconnect.after,
      ...inPhase('finish'),
      ...leftoverSteps(leftovers),
      ...inPhase('verify'),
      ...inPhase('afterward'),
    ],
    lockedOut: reconnect.lockedOut,
  };
}

/** A library upgrade or a first password takes the URL away, without an edit of the workload. */
const describeLostUrls = ({ workload }: Client): string[] =>
  listLostUrls(workload).map(
    (url) =>
      `Check that ${qualifiedTitle(workload.after)} does not read ${url}, which it loses. To keep ` +
      `it, pass url: true to connect(). See ${guide(BROKEN_URL_PAGE)}.`,
  );

function availabilitySteps({ change }: Plan): Step[] {
  const rolls = (group: Change) =>
    group.before.replicas > 0 && replacesPods(group) && !stopsAll(group);
  const actions = splitByGroup(change)
    .filter(rolls)
    .map(({ before, after }): Action => {
      const pods = intersection(before.memberNames, after.memberNames);
      return { kind: 'available', group: after.group, pods };
    });
  if (actions.length === 0) return [];
  return [
    {
      id: 'check-members',
      phase: 'change',
      text: 'Wait until all members are available, unless this change is to repair them.',
      title: 'Waiting for the members',
      isRoutine: true,
      isSkippable: true,
      onlyIf: 'at-rest',
      actions,
    },
  ];
}

/** Once its pods are ready, a release may still move data, such as slots between shards. */
function dataSteps(release: RenderedRelease): Step[] {
  const action = selectTopology(release.descriptor).awaitData?.(release);
  if (action === undefined || release.replicas === 0) return [];
  return [
    {
      id: 'wait-for-data',
      phase: 'roll',
      text: 'Wait until the data is in place.',
      title: 'Waiting for the data',
      isRoutine: true,
      actions: [action],
    },
  ];
}

/**
 * The objects of a release that its file no longer has, which `kubectl apply` would leave behind.
 * These are never PVCs, whose deletion depends on `retentionWhenScaled`.
 */
export function listLeftovers(
  release: RenderedRelease,
  installed: readonly KubeObject[],
): KubeObject[] {
  // An object in another namespace may belong to another release of this name, and an object with
  // an owner is for that owner to delete.
  const own = installed.filter(
    (object) => isSameRelease(object, release.statefulSet) && !object.metadata.ownerReferences,
  );
  const isRunningJob = (object: KubeObject) =>
    object.kind === 'Job' && object.metadata.uid !== undefined && !isFinished(object);
  const objects = subtractObjects(filterDeclared(own), release.objects).filter(
    (object) => !isHashedConfigMap(object) && !isRunningJob(object),
  );
  // Such a ConfigMap gets a new name with each change to its content.
  const configMaps = own.filter(
    (object) => isHashedConfigMap(object) && !findByName(release.objects, object.metadata.name),
  );
  return [...objects, ...configMaps];
}

function leftoverSteps(leftovers: readonly KubeObject[]): Step[] {
  const configMaps = leftovers.filter(isHashedConfigMap);
  const objects = difference(leftovers, configMaps);
  const references = objects.map(objectReference);
  const byNamespace = Map.groupBy(objects, ({ metadata }) => metadata.namespace);
  const steps: Step[] = [];
  if (objects.length > 0)
    steps.push({
      id: 'delete-leftovers',
      phase: 'finish',
      text: `Delete the objects no longer in use: ${references.join(', ')}.`,
      title: 'Deleting unused objects',
      needs: objects.map(({ kind }) => `delete ${kind.toLowerCase()}`),
      actions: [...byNamespace].flatMap(([namespace, group]) =>
        deleteActions(group.map(objectReference)).map((action) => ({ ...action, namespace })),
      ),
    });
  if (configMaps.length > 0)
    steps.push({
      id: 'delete-config-maps',
      phase: 'finish',
      text: 'Delete the ConfigMaps of earlier revisions.',
      title: 'Deleting old ConfigMaps',
      isRoutine: true,
      needs: ['delete configmaps'],
      actions: [{ kind: 'prune', configMaps: configMaps.map(({ metadata }) => metadata.name) }],
    });
  return steps;
}
