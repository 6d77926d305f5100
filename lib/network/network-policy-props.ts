import type { Peer } from './peer';

/**
 * The allowed connections to and from the members. All other connections are denied in both directions, unless another
 * NetworkPolicy allows them. Connections between members are always allowed.
 */
export interface RedisNetworkPolicyProps {
  /**
   * Whether the release has a NetworkPolicy. Without it, every pod of the cluster may connect, and only the password
   * protects the data.
   *
   * @default true
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly enabled?: boolean;

  /**
   * The clients that may connect to Redis and Sentinel. `redis.allowFrom` adds to this list.
   * Workloads passed to `redis.connect` are always allowed.
   *
   * @default - every pod in the release's namespace, until this list or `redis.allowFrom` names clients
   * @constraint only with the policy enabled
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly allowFrom?: Peer[];

  /**
   * The peers that may scrape the metrics. An empty list allows no peers.
   *
   * @default - pods of any namespace with the label `app.kubernetes.io/name: prometheus`, which the Prometheus Operator
   * sets
   * @constraint only with the policy and metrics enabled
   * @see https://kubernetes.io/docs/concepts/services-networking/network-policies/
   */
  readonly allowMetricsFrom?: Peer[];

  /**
   * Additional destinations for all pods of the release, for example for a sidecar that ships logs.
   * With any rule, the pods may also query DNS (ports 53 and 5353, at any address).
   *
   * @default - members and proxies connect only to members
   * @constraint only with the policy enabled
   */
  readonly allowTo?: EgressRule[];
}

/** Destinations to which the pods of a release may connect. */
export interface EgressRule {
  /**
   * The destinations.
   *
   * @constraint at least one
   * @example [Peer.podsIn('logging')]
   */
  readonly to: Peer[];

  /**
   * The TCP ports of the destination pods, which can differ from those of their Service.
   *
   * @default - with no `udpPorts` either, all ports; otherwise none
   */
  readonly ports?: number[];

  /**
   * The UDP ports of the destination pods.
   *
   * @default - with no `ports` either, all ports; otherwise none
   */
  readonly udpPorts?: number[];
}
