// Finds the user's workloads whose connection settings change, and updates them.

import { isDeepStrictEqual } from 'node:util';
import {
  type Client,
  dryRunOthers,
  filterUnapplied,
  findReconnected,
  findUnfinished,
  isEgressPolicyOf,
  readInstalled,
} from '../../changes';
import { CommandError } from '../../errors';
import {
  configMapUses,
  findPodSpec,
  ignoreFailure,
  isAllowed,
  type Kubectl,
  type KubeObject,
  mountedClaims,
  objectReference,
  pairObjects,
  podSelector,
  qualifiedTitle,
  rewordFailure,
  usedSecrets,
  writeManifests,
} from '../../kube';
import type { Manifests } from '../../manifests';
import { findManagingTool, listReleases, type RenderedRelease } from '../../release';
import { waitFor } from '../../wait';
import type { Context } from './context';
import { isNeededBy } from './skipped';

/** Leaves out a workload that another tool manages, or that the user may not read or change. */
export async function findClients(
  kubectl: Kubectl,
  input: Manifests,
  releases: readonly RenderedRelease[],
): Promise<Client[]> {
  // The API server refuses to change the pods of a Job.
  const manifests = input.applications.filter(({ kind }) => kind !== 'Job');
  const workloads = (await dryRunOthers(kubectl, manifests).catch(ignoreFailure())) ?? [];
  const edited = workloads.filter(
    ({ before, after }) => !isDeepStrictEqual(findPodSpec(before), findPodSpec(after)),
  );
  const installed = edited.length > 0 ? await readInstalled(kubectl, input.manifests) : [];
  const clients = findUnfinished(workloads, releases);
  for (const client of findReconnected(edited, listReleases(installed), releases)) {
    if (!(await mayUpdate(kubectl, client.workload.before))) continue;
    const [{ before: manifest }] = pairObjects(manifests, [client.workload.after]);
    // The Secret of a release changes only by a rotation.
    const dependencies = input.others
      .filter((object) => isDependency(object, manifest))
      .filter((object) => !releases.some((release) => hasSecretOf(release, object)));
    const objects = [...(await filterUnapplied(kubectl, dependencies)), manifest];
    clients.push({ ...client, objects });
  }
  return clients;
}

/** Also removes the variables that the file no longer has, however the objects were applied. */
export async function applyOwnObjects(
  kubectl: Kubectl,
  objects: readonly KubeObject[],
): Promise<void> {
  const anywhere = kubectl.in(undefined);
  const live = await anywhere.send(objects, 'get', '--ignore-not-found', '--show-managed-fields');
  await writeManifests(anywhere, live, objects);
}

/** @param consequence what it means for the workload that its rollout does not finish */
export async function waitForOldPods(
  { kubectl, timeoutSeconds }: Context,
  workload: KubeObject,
  consequence: string,
): Promise<void> {
  const explain = (reason: string) =>
    `${qualifiedTitle(workload)} ${consequence}, because it has not finished its rollout ` +
    `(${reason}); fix that, and run this command again`;
  const home = kubectl.in(workload.metadata.namespace);
  await home
    .run(['rollout', 'status', objectReference(workload)], { seconds: timeoutSeconds })
    .catch(rewordFailure(explain));
  // For kubectl, a rollout is done while its old pods still finish their work.
  const areGone = await waitFor(timeoutSeconds, async () => {
    const pods = await home.list('pods', `--selector=${podSelector(workload)}`);
    return !pods.some(({ metadata }) => metadata.deletionTimestamp);
  });
  if (!areGone) throw new CommandError(explain('an old pod is still stopping'));
}

const hasSecretOf = (release: RenderedRelease, object: KubeObject): boolean =>
  object.kind === 'Secret' && isNeededBy(release, object);

async function mayUpdate(kubectl: Kubectl, live: KubeObject): Promise<boolean> {
  if (findManagingTool(live) !== undefined) return false;
  return isAllowed(kubectl.in(live.metadata.namespace), `patch ${objectReference(live)}`);
}

/** Whether a workload's new pods need this object as the file has it. */
function isDependency(object: KubeObject, workload: KubeObject): boolean {
  const { name, namespace } = object.metadata;
  if (namespace !== workload.metadata.namespace) return false;
  const pod = findPodSpec(workload);
  switch (object.kind) {
    case 'ConfigMap':
      return configMapUses(pod).some((use) => use.name === name);
    case 'Secret':
      return usedSecrets(workload).includes(name);
    case 'PersistentVolumeClaim':
      return mountedClaims(workload).includes(name);
    case 'ServiceAccount':
      return pod?.serviceAccountName === name;
    default:
      return isEgressPolicyOf(object, workload);
  }
}
