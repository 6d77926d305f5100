// Finds the changes that expose a release for a while. A NetworkPolicy or a Service changes at
// once, but a pod's authentication changes only when the pod is replaced. For example, if one apply
// adds both a password and a load balancer, the old pods can be reached without a password.

import { isDeepStrictEqual } from 'node:util';
import type { NetworkPolicyPeer } from 'kubernetes-types/networking/v1';
import { filterKind, type KubeObject, objectTitle, pairObjects, subtractObjects } from '../kube';
import type { RenderedRelease } from '../release';
import { type Change, hasAuth, hasTls, type Topology } from '../topology';
import { allowedPeers, covers } from './peers';

/** The titles of the objects that would let clients reach pods that are less protected. */
export function findExposures(change: Change): string[] {
  const { before, after, topology } = change;
  const addsProtection = isLessProtected(before, after, topology);
  const removesProtection = isLessProtected(after, before, topology);
  const objects: KubeObject[] = [];
  // New clients could reach the old pods, which still lack the protection.
  if (addsProtection) objects.push(...findNewlyOpened(change));
  // Old clients could reach the new pods, which no longer have the protection.
  if (removesProtection) objects.push(...findStillOpen(change));
  return objects.map(objectTitle);
}

/** One flag for each protection, such as a password or TLS. Two lists are compared by index. */
const listProtections = (release: RenderedRelease, topology: Topology) => [
  hasAuth(release),
  hasTls(release),
  release.clientAuthentication === 'yes',
  ...topology.accessRequirements(release),
];

/** Whether a release lacks a protection that the reference has. */
function isLessProtected(
  release: RenderedRelease,
  reference: RenderedRelease,
  topology: Topology,
): boolean {
  const actual = listProtections(release, topology);
  const expected = listProtections(reference, topology);
  return expected.some((isExpected, index) => isExpected && !actual[index]);
}

/** The objects whose addition, removal or change admits more clients. */
function findNewlyOpened({ before, after, topology }: Change): KubeObject[] {
  const added = subtractObjects(after.objects, before.objects);
  const removed = subtractObjects(before.objects, after.objects);
  const hasPolicy = after.find('NetworkPolicy') !== undefined;
  const removedPolicies = hasPolicy ? [] : filterKind(removed, 'NetworkPolicy');
  const widened = pairObjects(before.objects, after.objects)
    .filter((pair) => admitsMore(pair.after, pair.before, topology))
    .map((pair) => pair.after);
  return [...added.filter(isExternalService), ...removedPolicies, ...widened];
}

/**
 * The objects that the new manifests no longer have, and that admit more clients than the new ones,
 * such as a load balancer. Until they are deleted after the rollout, they expose the new pods.
 */
function findStillOpen({ before, after, topology }: Change): KubeObject[] {
  const policies = filterKind(after.objects, 'NetworkPolicy');
  const admitsMoreThanPolicies = (object: KubeObject) =>
    policies.length > 0 && policies.every((policy) => admitsMore(object, policy, topology));
  return subtractObjects(before.objects, after.objects).filter(
    (object) => isExternalService(object) || admitsMoreThanPolicies(object),
  );
}

/** Whether a Service or a NetworkPolicy may admit a client that the reference does not. */
function admitsMore(object: KubeObject, reference: KubeObject, topology: Topology): boolean {
  if (isExternalService(object))
    return (
      !isDeepStrictEqual(accessSettings(object), accessSettings(reference)) ||
      listPorts(object).some((port) => !listPorts(reference).includes(port))
    );
  const referencePeers = allowedPeers(reference, topology);
  const isCovered = (peer: NetworkPolicyPeer) =>
    referencePeers.some((outer) => covers(outer, peer));
  return !allowedPeers(object, topology).every(isCovered);
}

export function listPorts(object: KubeObject): number[] {
  if (object.kind !== 'Service') return [];
  return (object.spec.ports ?? []).map(({ port }) => port);
}

function isExternalService(object: KubeObject): boolean {
  if (object.kind !== 'Service') return false;
  const type = object.spec.type ?? 'ClusterIP';
  return type !== 'ClusterIP' || object.spec.externalIPs !== undefined;
}

/**
 * The annotations that can make a load balancer internal, such as
 * `service.beta.kubernetes.io/aws-load-balancer-internal`.
 */
const LOAD_BALANCER_ANNOTATION = /load-?balancer|\blb\b|metallb/i;

/** The settings that decide who can connect to a Service. */
function accessSettings(object: KubeObject): object | undefined {
  if (object.kind !== 'Service') return undefined;
  const { type, externalIPs, loadBalancerClass, loadBalancerSourceRanges } = object.spec;
  const annotations = Object.entries(object.metadata.annotations ?? {})
    .filter(([name]) => LOAD_BALANCER_ANNOTATION.test(name))
    .sort();
  return { type, externalIPs, loadBalancerClass, loadBalancerSourceRanges, annotations };
}
