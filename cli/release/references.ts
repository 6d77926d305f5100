// Finds the objects that a pod needs to start, and that do not exist or lack a key.

import { COMPONENT_LABEL, MEMBER_COMPONENT } from '../../lib/internal';
import {
  belongsToDeployment,
  configMapUses,
  type Deployment,
  findPodSpec,
  ignoreFailure,
  isActive,
  type Kubectl,
  type KubeObject,
  mountedClaims,
  type Pod,
  type ReadErrors,
  secretUses,
} from '../kube';
import { groupBy } from '../lists';
import type { InstalledRelease } from './discovery';
import { isSameKey, type SecretKey } from './rendered-release';
import type { MissingObject } from './status';

/** An object that a pod can't start without. */
interface Reference extends Omit<MissingObject, 'missingKeys'> {
  /** Empty if the object only has to exist. */
  readonly requiredKeys: readonly string[];
}

/** What a change brings along, and so need not be on the cluster yet. */
interface Provided {
  readonly objects: readonly KubeObject[];
  /** The keys that are created apart from the objects, such as new passwords. */
  readonly secretKeys: readonly SecretKey[];
}

/** The name that kubectl has for each kind that has no keys. */
const RESOURCES = {
  PersistentVolumeClaim: 'persistentvolumeclaims',
  ServiceAccount: 'serviceaccounts',
  PriorityClass: 'priorityclasses.scheduling.k8s.io',
  RuntimeClass: 'runtimeclasses.node.k8s.io',
} as const;

/** Kubernetes creates these with each namespace, and again if they are deleted. */
const BUILT_IN_OBJECTS = ['ServiceAccount/default', 'ConfigMap/kube-root-ca.crt'];

const CLUSTER_SCOPED_KINDS = ['PriorityClass', 'RuntimeClass'];

/**
 * What the pods of a running release would lack if they restarted. An object that could not be read
 * does not count as missing.
 */
export async function findMissingForRestart(
  { kubectl, groups }: InstalledRelease,
  deployments: readonly Deployment[],
  pods: readonly Pod[],
  errors: ReadErrors,
): Promise<MissingObject[]> {
  // A member is always recreated from the current template, so an old pod's own spec does not
  // count: Helm deletes its ConfigMap in every upgrade. But until a Deployment's rollout has
  // finished, its old pods are recreated as they were.
  const deploymentPods = pods.filter(belongsToDeployment).filter(isActive);
  const sets = groups.map(({ statefulSet }) => statefulSet);
  const references = [...sets, ...deployments, ...deploymentPods].flatMap(listReferences);
  const isOptional = true;
  const lookups = mergeReferences(references).map((reference) => {
    const subject = `the ${reference.kind} ${reference.name}`;
    return errors.attempt(subject, lookUp(kubectl, reference), isOptional);
  });
  return (await Promise.all(lookups)).filter((missing) => missing !== undefined);
}

/**
 * What the pods of new or changed workloads would lack. An object that the user may not read does
 * not count as missing.
 *
 * @param kubectl scoped to the workloads' namespace
 * @throws KubectlError if a lookup fails for another reason
 */
export async function findMissingForChange(
  kubectl: Kubectl,
  workloads: readonly KubeObject[],
  provided: Provided,
): Promise<MissingObject[]> {
  const objects = provided.objects.filter((object) => isVisibleIn(kubectl.flags.namespace, object));
  const references = workloads
    .flatMap(listReferences)
    .filter((reference) => !isIssued(reference, objects))
    .filter((reference) => !isCreated(reference, provided.secretKeys));
  const lookups = mergeReferences(references).map((reference) => {
    const manifest = objects.find(
      ({ kind, metadata }) => kind === reference.kind && metadata.name === reference.name,
    );
    if (manifest) return compareKeys(reference, listKeys(manifest));
    return lookUp(kubectl, reference).catch(ignoreFailure('forbidden'));
  });
  return (await Promise.all(lookups)).filter((missing) => missing !== undefined);
}

function isVisibleIn(namespace: string | undefined, { kind, metadata }: KubeObject): boolean {
  return CLUSTER_SCOPED_KINDS.includes(kind) || (metadata.namespace ?? namespace) === namespace;
}

/** Whether cert-manager creates this Secret for one of the objects. */
function isIssued({ kind, name }: Reference, objects: readonly KubeObject[]): boolean {
  if (kind !== 'Secret') return false;
  return objects.some((object) => object.kind === 'Certificate' && object.spec.secretName === name);
}

/** @param reference as from `listReferences`, so with at most one key */
function isCreated(reference: Reference, secretKeys: readonly SecretKey[]): boolean {
  if (reference.kind !== 'Secret') return false;
  const wanted = { secret: reference.name, key: reference.requiredKeys.at(0) };
  return secretKeys.some((key) => isSameKey(key, wanted));
}

/** One reference for each key that a workload or a pod needs, or for an object that has none. */
function listReferences(owner: KubeObject): Reference[] {
  const spec = findPodSpec(owner);
  const components = [findComponent(owner)];
  const refer = (kind: Reference['kind'], name?: string, keys: readonly string[] = []) => {
    if (!name || BUILT_IN_OBJECTS.includes(`${kind}/${name}`)) return [];
    if (keys.length === 0) return [{ kind, name, components, requiredKeys: [] }];
    return keys.map((key) => ({ kind, name, components, requiredKeys: [key] }));
  };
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

function findComponent({ kind, metadata }: KubeObject): string {
  if (kind === 'StatefulSet') return MEMBER_COMPONENT;
  return metadata.labels?.[COMPONENT_LABEL] ?? metadata.name;
}

/** One reference for each object, with the keys and the components of all. */
function mergeReferences(references: readonly Reference[]): Reference[] {
  return groupBy(references, ({ kind, name }) => `${kind}/${name}`).map(([, group]) => ({
    kind: group[0].kind,
    name: group[0].name,
    components: [...new Set(group.flatMap(({ components }) => components))],
    requiredKeys: [...new Set(group.flatMap(({ requiredKeys }) => requiredKeys))],
  }));
}

/** Undefined if the object exists, and has all the keys. */
async function lookUp(kubectl: Kubectl, reference: Reference): Promise<MissingObject | undefined> {
  return compareKeys(reference, await readKeys(kubectl, reference));
}

/** @param presentKeys undefined if the object does not exist */
function compareKeys(
  { requiredKeys, ...object }: Reference,
  presentKeys: readonly string[] | undefined,
): MissingObject | undefined {
  if (presentKeys === undefined) return object;
  const missingKeys = requiredKeys.filter((key) => !presentKeys.includes(key));
  return missingKeys.length > 0 ? { ...object, missingKeys } : undefined;
}

/** The keys of an object on the cluster. Undefined if it does not exist. */
async function readKeys(kubectl: Kubectl, { kind, name }: Reference) {
  if (kind === 'Secret') return kubectl.secretKeys(name);
  const object = await kubectl.get(kind === 'ConfigMap' ? 'configmaps' : RESOURCES[kind], name);
  return object && listKeys(object);
}

function listKeys(object: KubeObject): string[] {
  if (object.kind === 'Secret') return Object.keys({ ...object.data, ...object.stringData });
  if (object.kind === 'ConfigMap') return Object.keys({ ...object.data, ...object.binaryData });
  return [];
}

export const isNeededByMembers = ({ components }: MissingObject) =>
  components.includes(MEMBER_COMPONENT);

/** Such as `the ConfigMap mine has no key zone, and no pod can start without it`. */
export function describeMissingObject(missing: MissingObject): string {
  const { kind, name, missingKeys, components } = missing;
  const fault = missingKeys ? `has no key ${missingKeys.join(' or ')}` : 'does not exist';
  const pod = isNeededByMembers(missing) ? 'pod' : `pod of the ${components.join(' or ')}`;
  return `the ${kind} ${name} ${fault}, and no ${pod} can start without it`;
}
