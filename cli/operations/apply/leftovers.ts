import {
  findCondition,
  isVersioned,
  type Job,
  type KubeObject,
  objectReference,
  type Pod,
} from '../../kube';
import { releaseSelector } from '../../release';
import type { Context, Task } from './task';

const isFinished = (object: Pod | Job) =>
  object.kind === 'Pod'
    ? object.status.phase === 'Succeeded' || object.status.phase === 'Failed'
    : findCondition(object, 'Complete') || findCondition(object, 'Failed');

/**
 * The tasks that prune objects no longer in the file, once the rollout has finished.
 *
 * @param left the objects that the last apply declared and this one does not
 * @param installed all objects of the release on the cluster
 */
export function leftoverTasks(
  { kubectl, release }: Context,
  left: readonly KubeObject[],
  installed: readonly KubeObject[],
): Task[] {
  // An object in another namespace may belong to another release of this name.
  const isOurs = ({ metadata }: KubeObject) =>
    metadata.namespace === release.namespace && metadata.ownerReferences === undefined;
  // PVCs are never among them: `retentionWhenScaled` governs those of removed members.
  const objects = left
    .filter((each) => isOurs(each) && !isVersioned(each))
    .filter((each) => each.kind !== 'Job' || isFinished(each));
  const references = objects.map(objectReference);
  const configMaps = installed
    .filter((each) => isVersioned(each) && isOurs(each))
    .filter(
      ({ metadata }) => !release.objects.some((each) => each.metadata.name === metadata.name),
    );

  const deleteObjects: Task = {
    text: `Delete the objects no longer in use: ${references.join(', ')}.`,
    title: 'Deleting unused objects',
    needs: objects.map(({ kind }) => `delete ${kind.toLowerCase()}`),
    run: () => kubectl.delete(references),
  };
  const deleteConfigMaps: Task = {
    text: 'Delete the ConfigMaps of earlier revisions.',
    title: 'Deleting old ConfigMaps',
    isRoutine: true,
    needs: ['delete configmaps'],
    run: async () => {
      // A running backup keeps its scripts until the next apply.
      const users = await kubectl.list(['pods', 'jobs.batch'], releaseSelector(release.name));
      const specs = JSON.stringify(
        users
          .filter((each) => !isFinished(each) && !each.metadata.deletionTimestamp)
          .map(({ spec }) => spec),
      );
      const unused = configMaps.filter(({ metadata }) => !specs.includes(`"${metadata.name}"`));
      await kubectl.delete(unused.map(objectReference));
    },
  };
  return [
    ...(references.length > 0 ? [deleteObjects] : []),
    ...(configMaps.length > 0 ? [deleteConfigMaps] : []),
  ];
}
