import {
  checkArguments,
  checkFormat,
  checkType,
  hasToken,
  type k8s,
  networkPrefix,
  refuse,
  type StringMap,
} from '../core';

/**
 * A NetworkPolicy peer: pods selected by label, or a range of IP addresses. A list of peers allows
 * traffic that matches any of them.
 */
export class Peer {
  /**
   * Selects pods in the release's namespace.
   *
   * @param labels labels that a pod must all have; omit to select every pod in the namespace
   * @limit labels: peerLabels
   * @throws if `labels` is empty, or a label key or value is invalid
   * @example
   * redis.allowFrom(Peer.pods({ app: 'shop' }));
   */
  public static pods(labels?: { [key: string]: string }): Peer {
    checkArguments('Peer.pods', 'peer', { labels });
    return new Peer({ podSelector: toLabelSelector(labels) });
  }

  /**
   * Selects pods in the named namespace.
   *
   * @param labels labels that a pod must all have; omit to select every pod in the namespace
   * @limit namespace: namespace, labels: peerLabels
   * @throws if `labels` is empty, or the namespace or a label is invalid
   * @example
   * redis.allowFrom(Peer.podsIn('shop', { app: 'checkout' }));
   */
  public static podsIn(namespace: string, labels?: { [key: string]: string }): Peer {
    checkArguments('Peer.podsIn', 'peer', { namespace, labels });
    return Peer.podsInNamespaces(namespaceLabel(namespace), labels);
  }

  /**
   * Selects pods in all namespaces with the given labels.
   *
   * @param namespaceLabels labels that a namespace must all have
   * @param labels labels that a pod must all have; omit to select every pod in those namespaces
   * @limit namespaceLabels: peerLabels, labels: peerLabels
   * @throws if either map is empty, or a label key or value is invalid
   * @example
   * redis.allowFrom(Peer.podsInNamespaces({ team: 'shop' }));
   */
  public static podsInNamespaces(
    namespaceLabels: { [key: string]: string },
    labels?: { [key: string]: string },
  ): Peer {
    checkArguments('Peer.podsInNamespaces', 'peer', { namespaceLabels, labels });
    return new Peer({
      namespaceSelector: toLabelSelector(namespaceLabels),
      podSelector: toLabelSelector(labels),
    });
  }

  /**
   * Selects pods in any namespace.
   *
   * @param labels labels that a pod must all have; omit to select every pod in the cluster
   * @limit labels: peerLabels
   * @throws if `labels` is empty, or a label key or value is invalid
   * @example
   * redis.allowFrom(Peer.podsAnywhere({ app: 'shop' }));
   */
  public static podsAnywhere(labels?: { [key: string]: string }): Peer {
    checkArguments('Peer.podsAnywhere', 'peer', { labels });
    return new Peer({ namespaceSelector: {}, podSelector: toLabelSelector(labels) });
  }

  /**
   * Selects an IP address range, such as nodes or hosts outside the cluster. To allow specific
   * pods, select them by label instead, because pod IPs change.
   *
   * @param cidr the range in CIDR notation, `192.0.2.0/24`; use `/32` (`/128` for IPv6) for a
   * single address
   * @limit cidr: cidr
   * @throws if the range is invalid
   * @example
   * redis.allowFrom(Peer.addresses('192.0.2.0/24'));
   */
  public static addresses(cidr: string): Peer {
    checkArguments('Peer.addresses', 'peer', { cidr });
    checkUnambiguousCidr('peer.cidr', cidr);
    return new Peer({ ipBlock: { cidr } });
  }

  /**
   * Wraps a raw Kubernetes NetworkPolicy peer, for `matchExpressions` or `except`.
   *
   * @throws if the peer selects neither pods nor addresses, or both, or a selector has only empty
   * `matchLabels` and `matchExpressions`; write `{}` to select everything
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   * @example
   * redis.allowFrom(Peer.of({ ipBlock: { cidr: '10.0.0.0/8', except: ['10.1.0.0/16'] } }));
   */
  public static of(peer: k8s.NetworkPolicyPeer): Peer {
    checkType('NetworkPolicyPeer', 'peer', peer);
    checkSelector('podSelector', peer.podSelector);
    checkSelector('namespaceSelector', peer.namespaceSelector);
    if (peer.ipBlock) checkIpBlock(peer.ipBlock);
    checkPodsOrAddresses(peer);
    // A deep copy, so that later changes to the argument have no effect.
    return new Peer(JSON.parse(JSON.stringify(peer)));
  }

  private constructor(private readonly rule: k8s.NetworkPolicyPeer) {}

  /**
   * The peer in Kubernetes format.
   *
   * @internal
   */
  public _toKube(): k8s.NetworkPolicyPeer {
    return this.rule;
  }
}

/** The label that Kubernetes sets on every namespace, with its name. */
export function namespaceLabel(namespace: string): StringMap {
  return { 'kubernetes.io/metadata.name': namespace };
}

/**
 * Returns `{ namespaceSelector }` for a peer in `namespace`, to be spread into the peer. Returns
 * `{}` if the namespace is unknown or is the policy's own, which a peer selects by default.
 *
 * @param policy anything that is in the same namespace as the NetworkPolicy
 */
export function selectNamespace(
  namespace: string | undefined,
  policy: { readonly namespace?: string },
): k8s.NetworkPolicyPeer {
  if (namespace === undefined || namespace === policy.namespace) return {};
  return { namespaceSelector: { matchLabels: namespaceLabel(namespace) } };
}

function toLabelSelector(labels?: StringMap): k8s.LabelSelector {
  return labels === undefined ? {} : { matchLabels: { ...labels } };
}

function checkPodsOrAddresses(peer: k8s.NetworkPolicyPeer): void {
  const selectsPods = peer.podSelector !== undefined || peer.namespaceSelector !== undefined;
  const selectsAddresses = peer.ipBlock !== undefined;
  if (selectsPods && selectsAddresses)
    refusePeer(peer, 'selects both pods and addresses, which Kubernetes does not accept');
  if (!selectsPods && !selectsAddresses) refusePeer(peer, 'selects neither pods nor addresses');
}

function refusePeer(peer: k8s.NetworkPolicyPeer, reason: string): never {
  return refuse({
    prop: 'peer',
    reason,
    got: Object.keys(peer),
    allowed: 'ipBlock alone, or podSelector, namespaceSelector or both',
    fix: 'write one peer for pods, and another for addresses',
  });
}

/**
 * Refuses a selector that Kubernetes would reject. `kubectl apply` would then still create the
 * pods, and they would run without a NetworkPolicy.
 */
function checkSelector(field: string, given?: k8s.LabelSelector): void {
  const prop = `peer.${field}`;
  if (given && hasOnlyEmptyFields(given)) refuseEmptySelector(prop, `write ${field}: {}`);
  checkFormat('labelSelector', prop, given);
  for (const { key, operator, values = [] } of given?.matchExpressions ?? []) {
    const validOperators = values.length > 0 ? ['In', 'NotIn'] : ['Exists', 'DoesNotExist'];
    if (validOperators.includes(operator)) continue;
    refuse({
      prop: `${prop}.matchExpressions`,
      reason: 'the operator does not fit the values, so Kubernetes would reject the NetworkPolicy',
      got: { key, operator, values },
      allowed: 'In or NotIn with at least one value, and Exists or DoesNotExist without values',
      fix: 'correct the operator or the values',
    });
  }
}

/** True for `{ matchLabels: {} }`, but not for `{}`, which is how to select everything. */
function hasOnlyEmptyFields(given: k8s.LabelSelector): boolean {
  const fields = Object.values(given);
  return fields.length > 0 && fields.every((field) => Object.keys(field ?? {}).length === 0);
}

function checkIpBlock({ cidr, except = [] }: k8s.IpBlock): void {
  checkFormat('cidr', 'peer.ipBlock.cidr', cidr);
  checkUnambiguousCidr('peer.ipBlock.cidr', cidr);
  for (const excluded of except) {
    checkFormat('cidr', 'peer.ipBlock.except', excluded);
    checkUnambiguousCidr('peer.ipBlock.except', excluded);
    if (hasToken(cidr) || hasToken(excluded)) continue;
    if (isSmallerRangeWithin(excluded, cidr)) continue;
    refuse({
      prop: 'peer.ipBlock.except',
      reason: 'the range is not inside cidr, so Kubernetes would reject the NetworkPolicy',
      got: excluded,
      allowed: `smaller ranges within ${cidr}`,
      fix: 'correct the range, or remove it',
    });
  }
}

/** True for `10.1.0.0/16` within `10.0.0.0/8`, but not for two equal ranges. */
function isSmallerRangeWithin(inner: string, outer: string): boolean {
  const innerPrefix = networkPrefix(inner);
  const outerPrefix = networkPrefix(outer);
  return innerPrefix !== outerPrefix && innerPrefix.startsWith(outerPrefix);
}

/**
 * Refuses a selector without labels, which would allow everything. It is rarely meant that way: the
 * `matchLabels` of a cdk8s-plus Job, for example, are empty.
 *
 * @param howToSelectAll what to write in order to select everything on purpose
 */
export function refuseEmptySelector(prop: string, howToSelectAll: string): never {
  return refuse({
    prop,
    reason: 'an empty selector matches everything',
    got: {},
    allowed: 'at least one label',
    fix: `add a label; to allow all of them, ${howToSelectAll}`,
  });
}

/**
 * Refuses ranges such as `192.0.2.7/24` and `::ffff:192.0.2.0/120`. Kubernetes 1.36 rejects them,
 * and in earlier versions their meaning depends on the CNI plugin.
 */
export function checkUnambiguousCidr(prop: string, cidr: string): void {
  if (hasToken(cidr)) return;
  const [address] = cidr.split('/');
  // `networkPrefix()` returns the IP version and the leading bits as text: `4:00001010` for
  // `10.0.0.0/8`. With /128, it returns all bits, for IPv4 as well as IPv6.
  const addressBits = networkPrefix(`${address}/128`);
  const isIpv4Mapped = addressBits.startsWith(networkPrefix('::ffff:0:0/96'));
  if (isIpv4Mapped) refuseAmbiguousCidr(prop, cidr, 'the address is IPv4-mapped');
  const networkBits = networkPrefix(cidr);
  const hostBits = addressBits.slice(networkBits.length);
  if (hostBits.includes('1'))
    refuseAmbiguousCidr(prop, cidr, 'the address has bits set beyond the prefix length');
}

function refuseAmbiguousCidr(prop: string, cidr: string, problem: string): never {
  return refuse({
    prop,
    reason: `${problem}, which Kubernetes 1.36 and later reject`,
    got: cidr,
    allowed: 'the first IPv4 or IPv6 address of a range, a slash, and the prefix length',
    fix: "write it like '192.0.2.0/24', or '192.0.2.7/32' for one address",
  });
}
