// Finds the objects that a restarted pod would need, and that do not exist.

import { COMPONENT_LABEL } from '../../lib/internal';
import {
  belongsToDeployment,
  configMapUses,
  type Deployment,
  findPodSpec,
  type Kubectl,
  KubectlError,
  type KubeObject,
  mountedClaims,
  objectReference,
  type Pod,
  type ReadErrors,
  type StatefulSet,
  secretUses,
} from '../kube';
import { groupBy } from '../lists';
import type { InstalledRelease } from './discovery';
import type { RenderedRelease } from './rendered-release';
import type { MissingObject } from './status';

/** An object that a pod can't start without, and the keys that it must have. */
type Reference = MissingObject & { readonly keys: readonly string[] };

/** The name that kubectl has for each kind that has no keys. */
const RESOURCES = {
  PersistentVolumeClaim: 'persistentvolumeclaims',
  ServiceAccount: 'serviceaccounts',
  PriorityClass: 'priorityclasses.scheduling.k8s.io',
  RuntimeClass: 'runtimeclasses.node.k8s.io',
} as const;

/** An object that could not be read does not count as missing. */
export async function findMissingObjects(
  { kubectl, groups }: InstalledRelease,
  deployments: readonly Deployment[],
  pods: readonly Pod[],
  errors: ReadErrors,
): Promise<MissingObject[]> {
  // A member is always recreated from the current template, so an old pod's own spec does not
  // count: Helm deletes its ConfigMap in every upgrade. But until a Deployment's rollout has
  // finished, its old pods are recreated as they were.
  const deploymentPods = pods.filter(
    (pod) => belongsToDeployment(pod) && !pod.metadata.deletionTimestamp,
  );
  const references = [
    ...groups.flatMap(({ statefulSet }) => listReferences(statefulSet)),
    ...[...deployments, ...deploymentPods].flatMap((object) =>
      listReferences(object, object.metadata.labels?.[COMPONENT_LABEL] ?? object.metadata.name),
    ),
  ];
  const referencesByObject = groupBy(references, toSubject);
  const lookups = referencesByObject.map(([, uses]) => {
    // The members come first, so this has a component only if no member needs the object.
    const [first] = uses;
    const keys = [...new Set(uses.flatMap((use) => use.keys))];
    const lookup = lookUp(kubectl, { ...first, keys });
    const isOptional = true;
    return errors.attempt(`the ${first.kind} ${first.name}`, lookup, isOptional);
  });
  return (await Promise.all(lookups)).filter((missing) => missing !== undefined);
}

/** How a problem names a missing object: `serviceaccount/redis`. */
export const toSubject = ({ kind, name }: MissingObject) =>
  objectReference({ kind, metadata: { name } });

/**
 * Whether the members of a new revision would also need a missing object, and not get it.
 *
 * @param others the user's objects that are deployed together with the release
 */
export function stillLacks(
  { statefulSet, objects }: RenderedRelease,
  subject: string | undefined,
  others: readonly KubeObject[] = [],
): boolean {
  const isNeeded = listReferences(statefulSet).some((needed) => toSubject(needed) === subject);
  const isDeployed = [...objects, ...others].some((object) => objectReference(object) === subject);
  return isNeeded && !isDeployed;
}

function listReferences(owner: StatefulSet | Deployment | Pod, component?: string): Reference[] {
  const spec = findPodSpec(owner);
  const refer = (kind: Reference['kind'], name?: string, keys: readonly string[] = []) =>
    name ? [{ kind, name, keys, component }] : [];
  const isRequired = ({ optional }: { optional: boolean }) => !optional;
  const secrets = secretUses(spec).filter(isRequired);
  const configMaps = configMapUses(spec).filter(isRequired);
  return [
    ...secrets.flatMap(({ name, keys }) => refer('Secret', name, keys)),
    ...configMaps.flatMap(({ name, keys }) => refer('ConfigMap', name, keys)),
    ...mountedClaims(owner).flatMap((name) => refer('PersistentVolumeClaim', name)),
    ...refer('ServiceAccount', spec?.serviceAccountName),
    ...refer('PriorityClass', spec?.priorityClassName),
    ...refer('RuntimeClass', spec?.runtimeClassName),
  ];
}

/** Undefined if the object exists, and has all the keys. */
async function lookUp(kubectl: Kubectl, reference: Reference): Promise<MissingObject | undefined> {
  const { keys: requiredKeys, ...object } = reference;
  const { kind, name } = object;
  if (kind === 'Secret') {
    const missing = await findMissingKeys(kubectl, name, requiredKeys);
    return missing && { ...object, keys: missing.keys };
  }
  if (kind !== 'ConfigMap') return (await kubectl.get(RESOURCES[kind], name)) ? undefined : object;
  const configMap = await kubectl.get('configmaps', name);
  if (configMap === undefined) return object;
  const present = Object.keys({ ...configMap.data, ...configMap.binaryData });
  const keys = requiredKeys.filter((key) => !present.includes(key));
  return keys.length > 0 ? { ...object, keys } : undefined;
}

/**
 * The required keys that a Secret lacks, or only its name if it does not exist. Undefined if it has
 * all of them, or can't be read.
 */
export async function findMissingKeys(
  kubectl: Kubectl,
  secret: string,
  requiredKeys: readonly string[],
): Promise<{ secret: string; keys?: readonly string[] } | undefined> {
  try {
    const present = await kubectl.secretKeys(secret);
    if (present === undefined) return undefined;
    const keys = requiredKeys.filter((key) => !present.includes(key));
    return keys.length > 0 ? { secret, keys } : undefined;
  } catch (error) {
    if (!(error instanceof KubectlError)) throw error;
    return error.failure === 'not found' ? { secret } : undefined;
  }
}
