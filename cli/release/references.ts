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
import { withoutDuplicates } from '../lists';
import type { InstalledRelease } from './discovery';
import { isSameKey, type SecretKey } from './rendered-release';
import type { MissingObject } from './status';

/** An object, or one of its keys, that the pods of one component can't start without. */
interface Reference extends Pick<MissingObject, 'kind' | 'name'> {
  /** Undefined if the object only has to exist. */
  readonly key?: string;
  readonly component: string;
}

/** An object with all the references to it, so that it is looked up only once. */
interface NeededObject extends Pick<MissingObject, 'kind' | 'name'> {
  readonly references: readonly Reference[];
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
  const lookups = groupByObject(references).map((needed) => {
    const subject = `the ${needed.kind} ${needed.name}`;
    return errors.attempt(subject, lookUp(kubectl, needed), isOptional);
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
  const lookups = groupByObject(references).map((needed) => {
    const manifest = objects.find(
      ({ kind, metadata }) => kind === needed.kind && metadata.name === needed.name,
    );
    if (manifest && !isStub(manifest, needed)) return compareKeys(needed, listKeys(manifest));
    return lookUp(kubectl, needed).catch(ignoreFailure('forbidden'));
  });
  return (await Promise.all(lookups)).filter((missing) => missing !== undefined);
}

/**
 * Whether a manifest leaves needed keys to a controller, so that only the cluster shows them. A stub
 * may have empty keys: Kubernetes requires two in a Secret of the type `kubernetes.io/tls`.
 */
function isStub(manifest: KubeObject, needed: NeededObject): boolean {
  const lacksKeys = compareKeys(needed, listKeys(manifest)) !== undefined;
  const hasValues = Object.values(collectData(manifest)).some((value) => Boolean(value));
  return lacksKeys && !hasValues;
}

function isVisibleIn(namespace: string | undefined, { kind, metadata }: KubeObject): boolean {
  return CLUSTER_SCOPED_KINDS.includes(kind) || (metadata.namespace ?? namespace) === namespace;
}

/** Whether cert-manager creates this Secret for one of the objects. */
function isIssued({ kind, name }: Reference, objects: readonly KubeObject[]): boolean {
  if (kind !== 'Secret') return false;
  return objects.some((object) => object.kind === 'Certificate' && object.spec.secretName === name);
}

function isCreated({ kind, name, key }: Reference, secretKeys: readonly SecretKey[]): boolean {
  if (kind !== 'Secret') return false;
  return secretKeys.some((created) => isSameKey(created, { secret: name, key }));
}

/** One reference for each key that a workload or a pod needs, or for an object that has none. */
function listReferences(owner: KubeObject): Reference[] {
  const spec = findPodSpec(owner);
  const component = findComponent(owner);
  const refer = (kind: Reference['kind'], name?: string, keys: readonly string[] = []) => {
    if (!name || BUILT_IN_OBJECTS.includes(`${kind}/${name}`)) return [];
    if (keys.length === 0) return [{ kind, name, component }];
    return keys.map((key) => ({ kind, name, component, key }));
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

function groupByObject(references: readonly Reference[]): NeededObject[] {
  return [...Map.groupBy(references, ({ kind, name }) => `${kind}/${name}`)].map(([, group]) => ({
    kind: group[0].kind,
    name: group[0].name,
    references: group,
  }));
}

/** Undefined if the object exists, and has all the keys. */
async function lookUp(kubectl: Kubectl, needed: NeededObject): Promise<MissingObject | undefined> {
  return compareKeys(needed, await readKeys(kubectl, needed));
}

/** @param presentKeys undefined if the object does not exist */
function compareKeys(
  { kind, name, references }: NeededObject,
  presentKeys: readonly string[] | undefined,
): MissingObject | undefined {
  if (presentKeys === undefined) return { kind, name, components: listComponents(references) };
  const unmet = references.filter(({ key }) => key !== undefined && !presentKeys.includes(key));
  if (unmet.length === 0) return undefined;
  const missingKeys = withoutDuplicates(unmet.flatMap(({ key }) => key ?? []));
  return { kind, name, components: listComponents(unmet), missingKeys };
}

const listComponents = (references: readonly Reference[]) =>
  withoutDuplicates(references.map(({ component }) => component));

/** The keys of an object on the cluster. Undefined if it does not exist. */
async function readKeys(kubectl: Kubectl, { kind, name }: NeededObject) {
  if (kind === 'Secret') return kubectl.secretKeys(name);
  const object = await kubectl.get(kind === 'ConfigMap' ? 'configmaps' : RESOURCES[kind], name);
  return object && listKeys(object);
}

const listKeys = (object: KubeObject) => Object.keys(collectData(object));

function collectData(object: KubeObject): { readonly [key: string]: string } {
  if (object.kind === 'Secret') return { ...object.data, ...object.stringData };
  if (object.kind === 'ConfigMap') return { ...object.data, ...object.binaryData };
  return {};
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
