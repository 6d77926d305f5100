// Finds the user's workloads whose connection settings change.

import {
  changesConnection,
  dryRunOthers,
  filterUnapplied,
  isConnected,
  isEgressPolicyOf,
  readInstalled,
} from '../../changes';
import {
  configMapUses,
  findPodSpec,
  ignoreFailure,
  isAllowed,
  type Kubectl,
  type KubeObject,
  mountedClaims,
  objectReference,
  type Pair,
  pairObjects,
  usedSecrets,
} from '../../kube';
import type { Manifests } from '../../manifests';
import { findManagingTool, listReleases, type RenderedRelease } from '../../release';
import { isNeededBy } from './skipped';

/** A workload on the cluster that does not run with the connection settings of the file. */
export interface Client {
  readonly workload: Pair;
  /**
   * The manifests to apply: the workload, after its new or changed dependencies. Empty if it has
   * been applied, and only its rollout is unfinished.
   */
  readonly objects: readonly KubeObject[];
  /** The releases that this concerns, in the order of the file. */
  readonly releases: readonly RenderedRelease[];
}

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
  const changes = releases.map((after) => ({
    before: installed.find(({ title }) => title === after.title) ?? after,
    after,
  }));
  const clients: Client[] = [];
  for (const workload of workloads) {
    const changed = changes.filter((change) => changesConnection(workload, change));
    if (changed.length === 0 && hasOldPods(workload.before)) {
      const connected = releases.filter((release) => isConnected(workload.after, release));
      clients.push({ workload, objects: [], releases: connected });
    } else if (changed.length > 0 && (await mayUpdate(kubectl, workload.before))) {
      const [{ before: manifest }] = pairObjects(manifests, [workload.after]);
      // The Secret of a release changes only by a rotation.
      const dependencies = input.others
        .filter((object) => isDependency(object, manifest))
        .filter((object) => !releases.some((release) => hasSecretOf(release, object)));
      const objects = [...(await filterUnapplied(kubectl, dependencies)), manifest];
      clients.push({ workload, objects, releases: changed.map(({ after }) => after) });
    }
  }
  return clients;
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
