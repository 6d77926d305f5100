// Who can reach a release. A NetworkPolicy or a Service changes at once, but a pod's authentication
// changes only when the pod is replaced.

import { isDeepStrictEqual } from 'node:util';
import { RELEASE_LABEL } from '../../../lib/internal';
import { type Manifest, type Spec, titleOf, without } from '../../kube/manifest';
import type { Change, Facts } from './rendered-release';

/** Whether the first release accepts clients that the second one rejects for lack of credentials. */
function isLaxer(one: Facts, other: Facts): boolean {
  const demands = (each: Facts) => [
    each.auth !== 'none',
    each.auth !== 'none' && !each.hasPasswordlessDiscovery,
    each.certificate !== undefined,
    each.clientAuthentication === 'yes',
    each.certificate !== undefined && !each.proxyOriginatesTls,
  ];
  return (
    demands(other).some((isDemanded, index) => isDemanded && !demands(one)[index]) ||
    // Such a proxy accepts clients without TLS or a certificate.
    (one.proxyOriginatesTls === true && other.proxyOriginatesTls === false)
  );
}

/** Whether the first release's proxy presents a certificate that is all the second one asks for. */
const unlocks = (one: Facts, other: Facts) =>
  one.proxyOriginatesTls &&
  one.auth !== 'none' &&
  other.auth === 'none' &&
  other.clientAuthentication === 'yes';

/** The objects that would expose pods with weaker authentication than their own file has. */
export function exposures({ before, after, pairs }: Change): string[] {
  const [left, added] = [
    without(before.objects, after.objects),
    without(after.objects, before.objects),
  ];
  const opened = [
    ...added.filter(isExternal),
    ...left.filter(({ kind }) => kind === 'NetworkPolicy' && !after.object(kind)),
    ...pairs.filter((pair) => widens(pair.before, pair.after)).map((pair) => pair.after),
  ];
  const policies = after.objects.filter(({ kind }) => kind === 'NetworkPolicy');
  const isWider = (each: Manifest) =>
    each.kind === 'NetworkPolicy' &&
    policies.length > 0 &&
    policies.every((policy) => widens(policy, each));
  const proxied = unlocks(after, before) ? after : unlocks(before, after) ? before : undefined;
  return [
    ...(isLaxer(before, after) ? opened : []),
    // A Service or a proxy that the file no longer has stays until after the rollout.
    ...(isLaxer(after, before) ? left.filter((each) => isExternal(each) || isWider(each)) : []),
    // Proxies and members are replaced independently, so each can meet those of the other file.
    ...(proxied?.objects.filter(({ kind }) => kind === 'Deployment') ?? []),
  ].map(titleOf);
}

const isExternal = ({ kind, spec }: Manifest) =>
  kind === 'Service' && ((spec?.type ?? 'ClusterIP') !== 'ClusterIP' || spec?.externalIPs);

function widens(before: Manifest, after: Manifest): boolean {
  if (after.kind === 'NetworkPolicy')
    return clientsOf(after).some((peer) => !clientsOf(before).some((old) => covers(old, peer)));
  // Annotations make a load balancer internal.
  const reach = ({ spec = {}, metadata }: Manifest) => [
    [spec.type, spec.externalIPs, spec.loadBalancerClass, spec.loadBalancerSourceRanges],
    Object.entries(metadata.annotations ?? {})
      .filter(([name]) => /load-?balancer|\blb\b|metallb/i.test(name))
      .sort(),
  ];
  return isExternal(after) && !isDeepStrictEqual(reach(before), reach(after));
}

/** The peers that may connect to Redis or Sentinel, except the release's own pods. */
function clientsOf({ spec }: Manifest): Spec[] {
  return (spec?.ingress ?? [])
    .filter(({ ports }: Spec) => ports?.some(({ port }: Spec) => /6379$/.test(port)) ?? true)
    .flatMap(({ from }: Spec) => (from?.length ? from : [{}]))
    .filter(({ podSelector }: Spec) => !podSelector?.matchLabels?.[RELEASE_LABEL]);
}

/** Whether a peer certainly includes another one. */
function covers({ podSelector: pods = {}, ...place }: Spec, { podSelector = {}, ...other }: Spec) {
  const { matchLabels = {}, matchExpressions } = pods;
  return (
    isDeepStrictEqual(place, other) &&
    (!matchExpressions || isDeepStrictEqual(matchExpressions, podSelector.matchExpressions)) &&
    Object.entries(matchLabels).every(([key, value]) => podSelector.matchLabels?.[key] === value)
  );
}
