import type { Json } from '../../kube/kubectl';
import { selectorOf } from '../../release/discovery';
import { isVersioned, type Manifest, referenceOf } from '../diff';
import type { Context, Task } from './task';

const isFinished = ({ status }: Json) =>
  ['Succeeded', 'Failed'].includes(status?.phase) ||
  status?.conditions?.some(({ type }: Json) => type === 'Complete' || type === 'Failed');

/**
 * The tasks that prune objects no longer in the file, once the rollout has finished.
 *
 * @param left the objects that the last apply declared and this one does not
 * @param installed all objects of the release on the cluster
 */
export function leftoverTasks(
  context: Context,
  left: readonly Manifest[],
  installed: readonly Json[],
): Task[] {
  const { kubectl, release, terminal } = context;
  // An object in another namespace may belong to another release of this name.
  const isOurs = ({ metadata }: Manifest) =>
    metadata.namespace === release.namespace && metadata.ownerReferences === undefined;
  const objects = left
    .filter((each) => isOurs(each) && !isVersioned(each))
    .filter((each) => each.kind !== 'Job' || isFinished(each));
  // PVCs are never among them: `retentionWhenScaled` governs those of removed members.
  const references = objects.map(referenceOf);
  const configMaps: Manifest[] = installed
    .filter((each) => isVersioned(each) && isOurs(each))
    .filter(
      ({ metadata }) => !release.objects.some((each) => each.metadata.name === metadata.name),
    );

  const deleteObjects: Task = {
    text: `Delete the objects no longer in use: ${references.join(', ')}.`,
    needs: [...new Set(references.map((each) => `delete ${each.split('/')[0]}`))],
    run: () => terminal.step('Deleting unused objects', () => kubectl.delete(references)),
  };
  const deleteConfigMaps: Task = {
    text: 'Delete the ConfigMaps of earlier revisions.',
    needs: ['delete configmaps'],
    run: () =>
      terminal.step('Deleting old ConfigMaps', async () => {
        // A running backup keeps its scripts until the next apply.
        const users = await kubectl.list(['pods', 'jobs.batch'], selectorOf(release.name));
        const specs = JSON.stringify(
          users
            .filter((each) => !isFinished(each) && !each.metadata.deletionTimestamp)
            .map(({ spec }) => spec),
        );
        const unused = configMaps.filter(({ metadata }) => !specs.includes(`"${metadata.name}"`));
        await kubectl.delete(unused.map(referenceOf));
      }),
  };
  return [
    ...(references.length > 0 ? [deleteObjects] : []),
    ...(configMaps.length > 0 ? [deleteConfigMaps] : []),
  ];
}
