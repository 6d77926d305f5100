// Finds the user's workloads whose connection settings change, and updates them.

import {
  type Client,
  dryRunOthers,
  filterUnapplied,
  findReconnected,
  isConnected,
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
import { isNeededBy } from './skipped';
import type { Context } from './task';

/** Leaves out a workload that another tool manages, or that the user may not read or change. */
export async function findClients(
  kubectl: Kubectl,
  input: Manifests,
  releases: readonly RenderedRelease[],
): Promise<Client[]> {
  // The API server refuses to change the pods of a Job.
  const manifests = input.applications.filter(({ kind }) => kind !== 'Job');
  const workloads = (await dryRunOthers(kubectl, manifests).catch(ignoreFailure())) ?? [];
  if (workloads.length === 0) return [];
  const installed = listReleases(await readInstalled(kubectl, input.manifests));
  const reconnected = findReconnected(workloads, installed, releases);
  const clients: Client[] = [];
  for (const workload of workloads) {
    const client = reconnected.find((candidate) => candidate.workload === workload);
    if (client === undefined && hasOldPods(workload.before)) {
      const connected = releases.filter((release) => isConnected(workload.after, release));
      clients.push({ workload, objects: [], releases: connected });
    } else if (client && (await mayUpdate(kubectl, workload.before))) {
      const [{ before: manifest }] = pairObjects(manifests, [workload.after]);
      // The Secret of a release changes only by a rotation.
      const dependencies = input.others
        .filter((object) => isDependency(object, manifest))
        .filter((object) => !releases.some((release) => hasSecretOf(release, object)));
      const objects = [...(await filterUnapplied(kubectl, dependencies)), manifest];
      clients.push({ ...client, objects });
    }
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

function hasOldPods(workload: KubeObject): boolean {
  switch (workload.kind) {
    case 'Deployment':
    case 'StatefulSet':
      return (workload.status?.updatedReplicas ?? 0) < (workload.status?.replicas ?? 0);
    case 'DaemonSet': {
      const { updatedNumberScheduled = 0, currentNumberScheduled = 0 } = workload.status ?? {};
      return updatedNumberScheduled < currentNumberScheduled;
    }
    default:
      return false;
  }
}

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
