import { RELEASE_LABEL } from '../../../lib/internal';
import { guide } from '../../command-lines';
import { CommandError } from '../../errors';
import {
  filterKind,
  ignoreFailure,
  type Kubectl,
  type KubeObject,
  releaseName,
  type StatefulSet,
} from '../../kube';
import {
  findManagingTool,
  findRelease,
  listSupportedKinds,
  readDescriptor,
  releaseSelector,
} from '../../release';
import type { Session } from '../../session';
import type { Progress } from '../../terminal';
import { selectTopology } from '../../topology';
import { pollUntil } from '../../wait';
import { checkKeepsData, keepsNothingOnDisk, recordDataSettings } from './data';
import { listIssuedSecrets, planRemoval, type Removal } from './removal';

export interface UninstallResult {
  readonly name: string;
  readonly deleted: readonly string[];
  readonly kept: Removal['kept'];
  /** `absent` if there was nothing left to delete, and `planned` for a dry run. */
  readonly outcome: 'absent' | 'planned' | 'uninstalled';
}

/** @param requestedName may be omitted if the namespace has only one release */
export async function uninstallRelease(
  requestedName: string | undefined,
  deleteData: boolean,
  session: Session,
): Promise<UninstallResult> {
  const { terminal } = session;
  const { name, objects } = await findRemainingObjects(session.kubectl, requestedName);
  const { namespace } = objects[0].metadata;
  const kubectl = session.kubectl.in(namespace);
  const statefulSets = filterKind(objects, 'StatefulSet');
  for (const set of statefulSets) checkMayUninstall(name, set);
  if (!deleteData) checkKeepsData(name, objects);

  const removal = await planRemoval(kubectl, name, objects, deleteData);
  const { producers, others, claims, secrets, kept } = removal;
  const deleted = [...producers, ...others, ...claims, ...secrets];
  const hasPods = filterKind(objects, 'Pod').length > 0;
  if (deleted.length === 0 && !hasPods) return { name, deleted, kept, outcome: 'absent' };

  // Check permissions before deleting anything.
  await kubectl.delete(deleted, '--dry-run=server', '--wait=false');
  terminal.info(
    deleteData
      ? 'The data is deleted for good, with its PVCs.'
      : 'The data stays: the PVCs and the Secrets are kept.',
  );
  if (deleted.length > 0) terminal.info(['To delete:', ...deleted].join('\n  '));
  const isConfirmed = deleteData
    ? await session.confirm(`Uninstall ${name} and delete its data for good`, {
        namespace,
        nameToType: name,
      })
    : await session.confirm(`Uninstall ${name}`, { namespace });
  if (!isConfirmed) return { name, deleted, kept, outcome: 'planned' };

  if (!deleteData) {
    for (const set of statefulSets) await recordDataSettings(kubectl, set, objects);
  }
  await labelIssuedSecrets(kubectl, name, objects);
  // The last member with data that is not on a disk waits for a successor while it has a Service.
  const isService = (object: string) => object.startsWith('service/');
  const services = keepsNothingOnDisk(objects) ? others.filter(isService) : [];
  const rest = others.filter((object) => !services.includes(object));
  await terminal.step('Stopping the pods', async (progress) => {
    // The Secrets are deleted early. `findRemainingObjects` does not search Secrets, so if an
    // interrupted uninstall left nothing else, the next one would not find the release.
    await kubectl.delete([...producers, ...secrets, ...services], '--wait=false');
    await waitForPodsToStop(kubectl, name, statefulSets[0], progress);
  });
  // These are deleted only now, because pods that keep their data need their Services and
  // NetworkPolicies until they have stopped.
  await terminal.step('Deleting the other objects', () => kubectl.delete([...rest, ...claims]));
  return { name, deleted, kept, outcome: 'uninstalled' };
}

/** Finds a release by any of its objects, because an earlier run may have deleted the others. */
async function findRemainingObjects(kubectl: Kubectl, requestedName: string | undefined) {
  const kinds = [...(await listSupportedKinds(kubectl)), 'pods', 'persistentvolumeclaims'] as const;
  const allObjects = await kubectl.list(
    kinds,
    `--selector=${RELEASE_LABEL}`,
    '--show-managed-fields',
  );
  const allNames = [...new Set(allObjects.map(releaseName))];
  const names = allNames.filter((name) => requestedName === undefined || name === requestedName);
  if (names.length > 1)
    throw new CommandError(
      `the namespace has objects of several releases; specify one of ${names.join(', ')}`,
    );
  // If nothing matches, `findRelease` throws the usual error for a release that does not exist.
  const name = names[0] ?? (await findRelease(kubectl, requestedName)).name;
  return { name, objects: allObjects.filter((object) => releaseName(object) === name) };
}

function checkMayUninstall(name: string, set: StatefulSet): void {
  const manager = findManagingTool(set);
  if (manager)
    throw new CommandError(
      `${manager} manages ${name}; remove the release there. For what remains, see ` +
        guide('gitops/what-argo-cd-and-flux-never-prune'),
    );
  // Called only because it throws for a release that is newer than this program. Such a release may
  // keep its data in objects that this program does not know.
  selectTopology(readDescriptor(set));
}

/**
 * Labels the Secrets that cert-manager has issued. Once their Certificates are deleted, the label
 * is the only way for a later --delete-data to find them.
 */
async function labelIssuedSecrets(kubectl: Kubectl, name: string, objects: readonly KubeObject[]) {
  for (const secret of listIssuedSecrets(objects))
    await kubectl
      .run(['label', `secret/${secret}`, `${RELEASE_LABEL}=${name}`, '--overwrite'])
      .catch(ignoreFailure('forbidden', 'not found'));
}

async function waitForPodsToStop(
  kubectl: Kubectl,
  name: string,
  set: StatefulSet | undefined,
  progress: Progress,
): Promise<void> {
  const graceSeconds = set?.spec.template.spec.terminationGracePeriodSeconds ?? 60;
  const listPods = () => kubectl.list('pods', releaseSelector(name));
  const remaining = await pollUntil(graceSeconds + 30, listPods, ({ length }) => {
    if (length > 0) progress(`${length} left`);
    return length === 0;
  });
  if (remaining.length === 0) return;
  const [{ metadata, spec }] = remaining;
  throw new CommandError(
    `${metadata.name} does not stop; when its node ${spec.nodeName} is back or removed, ` +
      'run the same command again',
  );
}
