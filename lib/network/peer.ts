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

/** The label that Kubernetes sets on every namespace. */
const NAMESPACE_NAME = 'kubernetes.io/metadata.name';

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
    return new Peer({ podSelector: selector(labels) });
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
    return Peer.podsInNamespaces({ [NAMESPACE_NAME]: namespace }, labels);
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
      namespaceSelector: selector(namespaceLabels),
      podSelector: selector(labels),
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
    return new Peer({ namespaceSelector: {}, podSelector: selector(labels) });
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
    return new Peer({ ipBlock: { cidr: checkUnambiguous('peer.cidr', cidr) } });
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
    const kinds = [peer.ipBlock, peer.podSelector ?? peer.namespaceSelector].filter(
      (kind) => kind !== undefined,
    ).length;
    for (const field of ['podSelector', 'namespaceSelector'] as const) {
      const terms = Object.values(peer[field] ?? {});
      if (terms.length > 0 && terms.every((term) => Object.keys(term ?? {}).length === 0))
        refuseEmpty(`peer.${field}`, `write ${field}: {}`);
      checkSelector(`peer.${field}`, peer[field]);
    }
    if (peer.ipBlock) checkIpBlock(peer.ipBlock);
    if (kinds === 1) return new Peer(JSON.parse(JSON.stringify(peer)));
    return refuse({
      prop: 'peer',
      reason:
        kinds === 0
          ? 'selects neither pods nor addresses'
          : 'selects both pods and addresses, which Kubernetes does not accept',
      got: Object.keys(peer),
      allowed: 'ipBlock alone, or podSelector, namespaceSelector or both',
      fix: 'write one peer for pods, and another for addresses',
    });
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

/** A peer's namespace selector, omitted if the policy is in the same namespace. */
export function inNamespace(
  namespace: string | undefined,
  policy: { readonly namespace?: string },
): k8s.NetworkPolicyPeer {
  if (namespace === undefined || namespace === policy.namespace) return {};
  return { namespaceSelector: { matchLabels: { [NAMESPACE_NAME]: namespace } } };
}

function selector(labels?: StringMap): k8s.LabelSelector {
  return labels === undefined ? {} : { matchLabels: { ...labels } };
}

/** If Kubernetes rejects a policy, `kubectl apply` still creates the pods, without that policy. */
function checkSelector(prop: string, given?: k8s.LabelSelector): void {
  checkFormat('labelSelector', prop, given);
  for (const { key, operator, values = [] } of given?.matchExpressions ?? []) {
    const operators = values.length > 0 ? ['In', 'NotIn'] : ['Exists', 'DoesNotExist'];
    if (operators.includes(operator)) continue;
    refuse({
      prop: `${prop}.matchExpressions`,
      reason: 'the operator does not fit the values, so Kubernetes would reject the NetworkPolicy',
      got: { key, operator, values },
      allowed: 'In or NotIn with at least one value, and Exists or DoesNotExist without values',
      fix: 'correct the operator or the values',
    });
  }
}

function checkIpBlock({ cidr, except = [] }: k8s.IpBlock): void {
  checkFormat('cidr', 'peer.ipBlock.cidr', cidr);
  checkUnambiguous('peer.ipBlock.cidr', cidr);
  for (const excluded of except) {
    checkFormat('cidr', 'peer.ipBlock.except', excluded);
    checkUnambiguous('peer.ipBlock.except', excluded);
    if (hasToken(cidr) || hasToken(excluded)) continue;
    const [outer, inner] = [cidr, excluded].map(networkPrefix);
    if (inner !== outer && inner.startsWith(outer)) continue;
    refuse({
      prop: 'peer.ipBlock.except',
      reason: 'the range is not inside cidr, so Kubernetes would reject the NetworkPolicy',
      got: excluded,
      allowed: `smaller ranges within ${cidr}`,
      fix: 'correct the range, or remove it',
    });
  }
}

/** An empty map is usually computed, such as the `matchLabels` of a cdk8s-plus Job. */
export function refuseEmpty(prop: string, selectAll: string): never {
  return refuse({
    prop,
    reason: 'an empty selector matches everything',
    got: {},
    allowed: 'at least one label',
    fix: `add a label; to allow all of them, ${selectAll}`,
  });
}

/** Kubernetes 1.36 rejects these ranges. Before that, their meaning depends on the CNI plugin. */
export function checkUnambiguous(prop: string, cidr: string): string {
  if (hasToken(cidr)) return cidr;
  const [address] = cidr.split('/');
  const bits = networkPrefix(`${address}/128`);
  const isMapped = bits.startsWith(networkPrefix('::ffff:0:0/96'));
  if (!isMapped && !bits.includes('1', networkPrefix(cidr).length)) return cidr;
  return refuse({
    prop,
    reason:
      `the address ${isMapped ? 'is IPv4-mapped' : 'has bits set beyond the prefix length'}, ` +
      'which Kubernetes 1.36 and later reject',
    got: cidr,
    allowed: 'the first IPv4 or IPv6 address of a range, a slash, and the prefix length',
    fix: "write it like '192.0.2.0/24', or '192.0.2.7/32' for one address",
  });
}
