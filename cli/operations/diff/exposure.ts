// Who can reach a release. A NetworkPolicy or a Service changes at once, but a pod's authentication
// changes only when the pod is replaced.

import { isDeepStrictEqual } from 'node:util';
import type { NetworkPolicyPeer } from 'kubernetes-types/networking/v1';
import { RELEASE_LABEL } from '../../../lib/internal';
import { filterKind, type KubeObject, objectTitle, pairObjects, without } from '../../kube';
import type { RenderedRelease } from '../../release';
import { type Change, hasAuth, hasTls } from '../../topology';

/** The objects that would expose pods with weaker authentication than their own file has. */
export function findExposures({ before, after, topology }: Change): string[] {
  const requirements = (release: RenderedRelease) => [
    hasAuth(release),
    hasTls(release),
    release.clientAuthentication === 'yes',
    ...topology.accessRequirements(release),
  ];
  const isLaxer = (one: RenderedRelease, other: RenderedRelease) =>
    requirements(other).some((isRequired, index) => isRequired && !requirements(one)[index]);
  const widens = (old: KubeObject, next: KubeObject) => {
    const [known, wanted] = [old, next].map((each) => clients(each, topology.servers));
    return (
      wanted.some((peer) => !known.some((each) => covers(each, peer))) ||
      (isExternal(next) && !isDeepStrictEqual(reach(old), reach(next)))
    );
  };

  const left = without(before.objects, after.objects);
  const policies = filterKind(after.objects, 'NetworkPolicy');
  const opened = [
    ...without(after.objects, before.objects).filter(isExternal),
    ...(policies.length === 0 ? filterKind(left, 'NetworkPolicy') : []),
    ...pairObjects(before.objects, after.objects)
      .filter((pair) => widens(pair.before, pair.after))
      .map((pair) => pair.after),
  ];
  // An object that the file no longer has stays until after the rollout.
  const stillOpen = left.filter(
    (each) =>
      isExternal(each) || (policies.length > 0 && policies.every((policy) => widens(policy, each))),
  );
  return [
    ...(isLaxer(before, after) ? opened : []),
    ...(isLaxer(after, before) ? stillOpen : []),
  ].map(objectTitle);
}

const isExternal = (object: KubeObject) =>
  object.kind === 'Service' &&
  ((object.spec.type ?? 'ClusterIP') !== 'ClusterIP' || object.spec.externalIPs !== undefined);

/** What decides who can connect to a Service. Annotations make a load balancer internal. */
function reach(object: KubeObject): unknown {
  if (object.kind !== 'Service') return undefined;
  const { type, externalIPs, loadBalancerClass, loadBalancerSourceRanges } = object.spec;
  const annotations = Object.entries(object.metadata.annotations ?? {})
    .filter(([name]) => /load-?balancer|\blb\b|metallb/i.test(name))
    .sort();
  return [type, externalIPs, loadBalancerClass, loadBalancerSourceRanges, annotations];
}

/** The peers that a NetworkPolicy lets connect to the servers, except the release's own pods. */
function clients(object: KubeObject, servers: object): NetworkPolicyPeer[] {
  if (object.kind !== 'NetworkPolicy') return [];
  return (object.spec.ingress ?? [])
    .filter(({ ports }) => ports?.some(({ port }) => Object.values(servers).includes(port)) ?? true)
    .flatMap(({ from }) => (from?.length ? from : [{}]))
    .filter(({ podSelector }) => !podSelector?.matchLabels?.[RELEASE_LABEL]);
}

/** Whether a peer certainly includes another one. */
function covers(
  { podSelector: { matchLabels = {}, matchExpressions } = {}, ...place }: NetworkPolicyPeer,
  { podSelector = {}, ...other }: NetworkPolicyPeer,
): boolean {
  return (
    isDeepStrictEqual(place, other) &&
    (!matchExpressions || isDeepStrictEqual(matchExpressions, podSelector.matchExpressions)) &&
    Object.entries(matchLabels).every(([key, value]) => podSelector.matchLabels?.[key] === value)
  );
}
