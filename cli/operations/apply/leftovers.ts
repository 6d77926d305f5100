// Deletes the objects that a release no longer has, which `kubectl apply` would leave behind.

import {
  isActive,
  isFinished,
  isHashedConfigMap,
  type KubeObject,
  objectReference,
} from '../../kube';
import { releaseSelector } from '../../release';
import type { Context, Task } from './task';

/**
 * The tasks that prune objects no longer in the file, once the rollout has finished.
 *
 * @param leftBehind the objects that the last apply declared and this one does not. These are never
 * PVCs, whose deletion depends on `retentionWhenScaled`
 * @param installed all objects of the release on the cluster
 */
export function leftoverTasks(
  context: Context,
  leftBehind: readonly KubeObject[],
  installed: readonly KubeObject[],
): Task[] {
  const { release } = context;
  // An object in another namespace may belong to another release of this name, and an object with
  // an owner is for that owner to delete.
  const mayDelete = ({ metadata }: KubeObject) =>
    metadata.namespace === release.namespace && metadata.ownerReferences === undefined;
  const isInFile = (object: KubeObject) =>
    release.objects.some(({ metadata }) => metadata.name === object.metadata.name);
  const isRunningJob = (object: KubeObject) => object.kind === 'Job' && !isFinished(object);

  // A ConfigMap with a hash in its name, such as `redis-config-1a2b3c4d`, gets a new name with each
  // change to its content. The old ones have a task of their own, because a pod may still use one.
  const objects = leftBehind
    .filter(mayDelete)
    .filter((object) => !isHashedConfigMap(object) && !isRunningJob(object));
  const configMaps = installed
    .filter(mayDelete)
    .filter((object) => isHashedConfigMap(object) && !isInFile(object));
  const tasks: Task[] = [];
  if (objects.length > 0) tasks.push(deleteObjectsTask(context, objects));
  if (configMaps.length > 0) tasks.push(deleteConfigMapsTask(context, configMaps));
  return tasks;
}

function deleteObjectsTask({ kubectl }: Context, objects: readonly KubeObject[]): Task {
  const references = objects.map(objectReference);
  return {
    text: `Delete the objects no longer in use: ${references.join(', ')}.`,
    title: 'Deleting unused objects',
    needs: objects.map(({ kind }) => `delete ${kind.toLowerCase()}`),
    run: () => kubectl.delete(references),
  };
}

function deleteConfigMapsTask(context: Context, configMaps: readonly KubeObject[]): Task {
  return {
    text: 'Delete the ConfigMaps of earlier revisions.',
    title: 'Deleting old ConfigMaps',
    isRoutine: true,
    needs: ['delete configmaps'],
    run: () => deleteUnlessInUse(context, configMaps),
  };
}

/** A running backup may still need an old ConfigMap, which is then left for the next apply. */
async function deleteUnlessInUse(
  { kubectl, release }: Context,
  configMaps: readonly KubeObject[],
): Promise<void> {
  const podsAndJobs = await kubectl.list(['pods', 'jobs.batch'], releaseSelector(release.name));
  const active = podsAndJobs.filter(isActive);
  // Searching the JSON finds every kind of reference to a ConfigMap.
  const activeSpecs = JSON.stringify(active.map(({ spec }) => spec));
  const unused = configMaps.filter(({ metadata }) => !activeSpecs.includes(`"${metadata.name}"`));
  await kubectl.delete(unused.map(objectReference));
}
