import type { Peer } from './peer';

/**
 * The traffic allowed to and from the members. All other ingress and egress is denied unless
 * another NetworkPolicy allows it. Traffic between members is always allowed.
 */
export interface RedisNetworkPolicyProps {
  /**
   * Whether to create NetworkPolicies. Without them, any pod in the cluster can connect, and only
   * the password protects the data.
   *
   * @default true
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly enabled?: boolean;

  /**
   * The clients that may connect to the release. The construct's `allowFrom()` method adds
   * more. Once you set this prop or call that method, the default no longer applies. Workloads
   * passed to `connect()` are always allowed.
   *
   * @default - every pod in the release's namespace
   * @constraint only with the policy enabled
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly allowFrom?: Peer[];

  /**
   * The peers that may scrape the metrics. An empty list allows no peers.
   *
   * @default - pods with the label `app.kubernetes.io/name: prometheus` in the release's namespace,
   * in `monitoring`, and in the ServiceMonitor's namespace
   * @constraint only with the policy and metrics enabled
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly allowMetricsFrom?: Peer[];

  /**
   * Additional egress rules for all of the release's pods, for example for a log-shipping sidecar.
   * Adding any rule also allows DNS queries (ports 53 and 5353, to any address).
   *
   * @default - the release's pods connect only to members, and members also to `podNetwork`
   * @constraint only with the policy enabled
   */
  readonly allowTo?: EgressRule[];

  /**
   * The CIDR ranges that contain the cluster's pod IPs. Members may connect to them on the
   * release's own ports, so that replication continues while a force-deleted master still runs.
   * An empty list removes the rule: with a CNI plugin such as Cilium, a forced deletion then loses
   * acknowledged writes. A release with one server never has the rule.
   *
   * @default - the private ranges: 10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10 and
   * fc00::/7
   * @limit cidr
   * @constraint only with the policy enabled
   * @example ['10.244.0.0/16']
   */
  readonly podNetwork?: string[];
}

/** Destinations that a release's pods may connect to. */
export interface EgressRule {
  /**
   * The destinations.
   *
   * @limit policyList
   * @example [Peer.podsIn('logging')]
   */
  readonly to: Peer[];

  /**
   * The destination pods' TCP ports, which can differ from their Service's ports.
   *
   * @default - all ports if `udpPorts` is also unset; otherwise none
   * @limit policyList, destinationPort
   */
  readonly ports?: number[];

  /**
   * The destination pods' UDP ports.
   *
   * @default - all ports if `ports` is also unset; otherwise none
   * @limit policyList, destinationPort
   */
  readonly udpPorts?: number[];
}
