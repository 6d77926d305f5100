/** The Service type. */
export enum RedisServiceType {
  /** Exposes the Service on a cluster-internal IP address. */
  CLUSTER_IP = 'ClusterIP',
  /** Also exposes the Service on a port of every node. */
  NODE_PORT = 'NodePort',
  /** Also exposes the Service through an external load balancer. */
  LOAD_BALANCER = 'LoadBalancer',
}

/** How a Service routes external traffic. */
export enum TrafficPolicy {
  /** Routes to pods on any node. Pods see a node's IP address instead of the client's. */
  CLUSTER = 'Cluster',
  /** Routes only to pods on the receiving node, and preserves the client's IP address. */
  LOCAL = 'Local',
}

/** Which of a Service's pods a client prefers. If none of those is ready, it gets any other. */
export enum TrafficDistribution {
  /** Pods in the client's zone. Needs Kubernetes 1.34. */
  PREFER_SAME_ZONE = 'PreferSameZone',
  /** Pods on the client's node, or else in its zone. Needs Kubernetes 1.34. */
  PREFER_SAME_NODE = 'PreferSameNode',
  /** The earlier name of `PREFER_SAME_ZONE`. Needs Kubernetes 1.31. */
  PREFER_CLOSE = 'PreferClose',
}

/** An IP address family. */
export enum IpFamily {
  /** IPv4. */
  IPV4 = 'IPv4',
  /** IPv6. */
  IPV6 = 'IPv6',
}

/** Whether Services are single-stack or dual-stack. */
export enum IpFamilyPolicy {
  /** One IP family. */
  SINGLE_STACK = 'SingleStack',
  /** Both IP families on a dual-stack cluster, otherwise one. */
  PREFER_DUAL_STACK = 'PreferDualStack',
  /** Both IP families. The API server rejects the Service on a single-stack cluster. */
  REQUIRE_DUAL_STACK = 'RequireDualStack',
}

/** Settings for a client-facing Service. */
export interface RedisServiceProps {
  /**
   * Labels for this Service only.
   *
   * @default - none
   * @limit labels
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations for this Service only.
   *
   * @default - none
   * @limit annotations
   */
  readonly annotations?: { [key: string]: string };

  /**
   * The Service type. Clients outside the cluster also need a NetworkPolicy rule, such as
   * `Peer.addresses('192.0.2.0/24')` in `networkPolicy.allowFrom`.
   *
   * @default RedisServiceType.CLUSTER_IP
   * @see https://kubernetes.io/docs/concepts/services-networking/service/
   */
  readonly type?: RedisServiceType;

  /**
   * The load balancer class.
   *
   * @default - the cluster's default
   * @constraint only with LOAD_BALANCER; immutable once the Service exists
   * @see https://kubernetes.io/docs/concepts/services-networking/service/#load-balancer-class
   */
  readonly loadBalancerClass?: string;

  /**
   * The client IP ranges that the load balancer accepts.
   *
   * @default - every address
   * @limit cidr,
   * { nonEmpty: true, reason: Kubernetes treats an empty list as allowing every address,
   *   allowed: at least one range,
   *   fix: "list the clients' CIDR ranges, or write ['0.0.0.0/0'] to allow every IPv4 address" }
   * @constraint only with LOAD_BALANCER
   * @see https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer
   */
  readonly loadBalancerSourceRanges?: string[];

  /**
   * The node port.
   *
   * @default - Kubernetes chooses one
   * @limit port
   * @constraint only with NODE_PORT or LOAD_BALANCER and a Service with one port
   * @see https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport
   */
  readonly nodePort?: number;

  /**
   * How the Service routes external traffic.
   *
   * @default - the Kubernetes default: TrafficPolicy.CLUSTER
   * @constraint only with NODE_PORT or LOAD_BALANCER
   * @see https://kubernetes.io/docs/reference/networking/virtual-ips/#external-traffic-policy
   */
  readonly externalTrafficPolicy?: TrafficPolicy;

  /**
   * Which pods a client prefers, to save traffic between zones. With a proxy, this chooses the proxy
   * and not the member behind it.
   *
   * @default - all ready pods alike
   * @see https://kubernetes.io/docs/reference/networking/virtual-ips/#traffic-distribution
   */
  readonly trafficDistribution?: TrafficDistribution;
}

/** The settings of a topology's Services that the shared code reads. Not part of the public API. */
export interface CommonServicesProps {
  readonly ipFamilies?: IpFamily[];
  readonly ipFamilyPolicy?: IpFamilyPolicy;
  readonly client?: RedisServiceProps;
}
