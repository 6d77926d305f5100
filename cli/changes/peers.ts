// The clients that a NetworkPolicy lets in.

import { isDeepStrictEqual } from 'node:util';
import type { LabelSelector } from 'kubernetes-types/meta/v1';
import type { NetworkPolicyIngressRule, NetworkPolicyPeer } from 'kubernetes-types/networking/v1';
import { RELEASE_LABEL } from '../../lib/internal';
import { includesPort, type KubeObject } from '../kube';
import type { Topology } from '../topology';

/** A rule without `from` allows any peer. */
export const ANY_PEER: NetworkPolicyPeer = {};

/** The peers that a NetworkPolicy lets connect to the servers, except the release's own pods. */
export function allowedPeers(object: KubeObject, topology: Topology): NetworkPolicyPeer[] {
  if (object.kind !== 'NetworkPolicy') return [];
  return (object.spec.ingress ?? [])
    .filter((rule) => opensServerPort(rule, topology))
    .flatMap(({ from }) => (from?.length ? from : [ANY_PEER]))
    .filter(({ podSelector }) => !podSelector?.matchLabels?.[RELEASE_LABEL]);
}

/** A server's port has the name of its container. */
const opensServerPort = ({ ports }: NetworkPolicyIngressRule, { servers }: Topology): boolean =>
  Object.entries(servers).some(([name, port = 0]) => includesPort(ports ?? [], 'TCP', port, name));

/**
 * Whether the outer peer certainly includes every client of the inner one. For example, in the same
 * namespace, the pods with `app=shop` include those with `app=shop, tier=web`.
 */
export function covers(outer: NetworkPolicyPeer, inner: NetworkPolicyPeer): boolean {
  if (outer === ANY_PEER || inner === ANY_PEER) return outer === ANY_PEER;
  // The scope is the namespace selector or the IP block.
  const { podSelector: outerPods = {}, ...outerScope } = outer;
  const { podSelector: innerPods = {}, ...innerScope } = inner;
  const coversAllPods = isDeepStrictEqual(outer.namespaceSelector, {}) && !inner.ipBlock;
  if (!coversAllPods && !isDeepStrictEqual(outerScope, innerScope)) return false;
  const { matchLabels = {}, matchExpressions } = outerPods;
  if (matchExpressions && !isDeepStrictEqual(matchExpressions, innerPods.matchExpressions))
    return false;
  return Object.entries(matchLabels).every(
    ([key, value]) => innerPods.matchLabels?.[key] === value,
  );
}

/** For example `pods with app=shop in the release's namespace`. */
export function describePeers(peer: NetworkPolicyPeer): string {
  if (peer === ANY_PEER) return 'all pods and addresses';
  const { ipBlock, podSelector = {}, namespaceSelector } = peer;
  if (ipBlock?.except?.length)
    return `the addresses ${ipBlock.cidr} except ${ipBlock.except.join(', ')}`;
  if (ipBlock) return `the addresses ${ipBlock.cidr}`;
  const pods = describeSelected('pods', podSelector);
  if (namespaceSelector === undefined) return `${pods} in the release's namespace`;
  return `${pods} in ${describeSelected('namespaces', namespaceSelector)}`;
}

function describeSelected(
  kind: string,
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
) {
  const conditions = [
    ...Object.entries(matchLabels).map((label) => label.join('=')),
    ...matchExpressions.map(({ key, operator, values = [] }) => `${key} ${operator} (${values})`),
  ];
  return conditions.length === 0 ? `all ${kind}` : `${kind} with ${conditions.join(', ')}`;
}
