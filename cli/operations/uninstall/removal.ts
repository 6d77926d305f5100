// Which objects an uninstall deletes, and which PVCs and Secrets it keeps.

import {
  filterKind,
  ignoreFailure,
  type Kubectl,
  type KubeObject,
  mountedClaims,
  releaseName,
  usedSecrets,
} from '../../kube';
import { releaseSelector } from '../../release';
import { GROUP_SUFFIX } from '../../topology';

/** Kinds that create pods or Secrets, in the order in which they are deleted. */
const PRODUCER_KINDS = ['Certificate', 'CronJob', 'Job', 'Deployment', 'StatefulSet', 'Pod'];

const WORKLOADS = [
  'pods',
  'statefulsets.apps',
  'deployments.apps',
  'daemonsets.apps',
  'jobs.batch',
  'cronjobs.batch',
] as const;

/** The objects to delete and those to keep, each in the form `service/redis`. */
export interface Removal {
  /** The objects that create pods or Secrets, which are deleted first. */
  readonly producers: readonly string[];
  /** The other objects of the manifests. */
  readonly others: readonly string[];
  readonly claims: readonly string[];
  readonly secrets: readonly string[];
  readonly kept: readonly { readonly object: string; readonly reason: string }[];
}

/** A PVC or a Secret. */
interface DataObject {
  readonly object: string;
  /** Why even --delete-data keeps it. Undefined if --delete-data deletes it. */
  readonly keepReason?: string;
}

/** @param objects all objects that have the release's label */
export async function planRemoval(
  kubectl: Kubectl,
  name: string,
  objects: readonly KubeObject[],
  deleteData: boolean,
): Promise<Removal> {
  // Pods are garbage-collected with their owners.
  const isOwnedPod = ({ kind, metadata }: KubeObject) => kind === 'Pod' && metadata.ownerReferences;
  const deletable = objects.filter(
    (object) => object.kind !== 'PersistentVolumeClaim' && !isOwnedPod(object),
  );
  const producers = PRODUCER_KINDS.flatMap((kind) =>
    deletable.filter((object) => object.kind === kind),
  );
  const others = deletable.filter(({ kind }) => !PRODUCER_KINDS.includes(kind));
  const claims = listClaims(name, objects);
  const secrets = await listSecrets(kubectl, name, objects);

  const isDeleted = ({ keepReason }: DataObject) => deleteData && keepReason === undefined;
  return {
    producers: producers.map(qualifiedName),
    others: others.map(qualifiedName),
    claims: claims.filter(isDeleted).map(({ object }) => object),
    secrets: secrets.filter(isDeleted).map(({ object }) => object),
    kept: [...claims, ...secrets]
      .filter((dataObject) => !isDeleted(dataObject))
      .map(({ object, keepReason }) => ({
        object,
        reason: keepReason ?? 'only --delete-data deletes it',
      })),
  };
}

/** `service/redis`, or with an API group that has a domain, `certificate.cert-manager.io/redis`. */
function qualifiedName({ apiVersion = '', kind, metadata }: KubeObject): string {
  const [apiGroup] = apiVersion.split('/');
  const suffix = apiGroup.includes('.') ? `.${apiGroup}` : '';
  return `${kind.toLowerCase()}${suffix}/${metadata.name}`;
}

/** The PVCs that have the release's label, or that its workloads mount. */
function listClaims(name: string, objects: readonly KubeObject[]): DataObject[] {
  const labeled = filterKind(objects, 'PersistentVolumeClaim').map(({ metadata }) => metadata.name);
  const mounted = objects.filter(({ kind }) => kind !== 'Pod').flatMap(mountedClaims);
  // Such as `data-redis-0`, or with shards, `data-redis-shard2-0`.
  const memberClaimName = new RegExp(`^data-${name}${GROUP_SUFFIX}-\\d+$`);
  return [...new Set([...labeled, ...mounted])].map((claim) => {
    const object = `persistentvolumeclaim/${claim}`;
    if (labeled.includes(claim) && memberClaimName.test(claim)) return { object };
    return { object, keepReason: "it is not a member's volume, and may hold backups" };
  });
}

/** The names of the Secrets that cert-manager writes for the release's Certificates. */
export const listIssuedSecrets = (objects: readonly KubeObject[]): string[] =>
  filterKind(objects, 'Certificate').map(({ spec }) => spec.secretName);

/** Finds the name in a line such as `secret/redis-auth`. */
const SECRET_NAME = /(?<=^secret\/).+/gm;

/**
 * The Secrets that the release uses or that were generated for it. Only a generated Secret that no
 * other workload uses may be deleted. A Secret that the user created may hold other keys, or be
 * read by a program through the API.
 */
async function listSecrets(
  kubectl: Kubectl,
  name: string,
  objects: readonly KubeObject[],
): Promise<DataObject[]> {
  // Each result is undefined if the user lacks the permission to list it.
  const [labeledOutput, workloads] = await Promise.all([
    kubectl
      .run(['get', 'secrets', releaseSelector(name), '--output=name'])
      .catch(ignoreFailure('forbidden')),
    kubectl.list(WORKLOADS).catch(ignoreFailure('forbidden')),
  ]);
  const labeled = labeledOutput?.match(SECRET_NAME) ?? [];
  const generated = [...labeled, ...listIssuedSecrets(objects)];
  const used = objects.filter(({ kind }) => kind !== 'Pod').flatMap(usedSecrets);

  return [...new Set([...generated, ...used])].map((secret) => {
    const object = `secret/${secret}`;
    if (labeledOutput === undefined) return { object, keepReason: 'you cannot list Secrets' };
    if (!generated.includes(secret))
      return { object, keepReason: 'apply did not create it for this release' };
    if (workloads === undefined)
      return { object, keepReason: 'you cannot list the workloads that could use it' };
    const otherWorkload = workloads.find(
      (workload) => releaseName(workload) !== name && usedSecrets(workload).includes(secret),
    );
    if (otherWorkload) return { object, keepReason: `${qualifiedName(otherWorkload)} uses it` };
    return { object };
  });
}
