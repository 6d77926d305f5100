/** How a Service is reached. */
export enum RedisServiceType {
  /** By an address inside the cluster. */
  CLUSTER_IP = 'ClusterIP',
  /** Also by a port of every node. */
  NODE_PORT = 'NodePort',
  /** Also by a load balancer of the cloud. */
  LOAD_BALANCER = 'LoadBalancer',
}

/** Which nodes and pods traffic goes to. */
export enum TrafficPolicy {
  /** All pods, also those of other nodes. From outside, pods see the address of a node instead of the client's. */
  CLUSTER = 'Cluster',
  /** Only pods of the node that the traffic arrives at. Pods see the address of the client. */
  LOCAL = 'Local',
}

/** A family of IP addresses. */
export enum IpFamily {
  /** IPv4. */
  IPV4 = 'IPv4',
  /** IPv6. */
  IPV6 = 'IPv6',
}

/** Whether Services have an address of one family, or of both. */
export enum IpFamilyPolicy {
  /** One address. */
  SINGLE_STACK = 'SingleStack',
  /** Two addresses if the cluster has both families. */
  PREFER_DUAL_STACK = 'PreferDualStack',
  /** Two addresses. The API server refuses the Service in a cluster with one family. */
  REQUIRE_DUAL_STACK = 'RequireDualStack',
}

/** The settings of a Service to which clients connect. */
export interface RedisServiceProps {
  /**
   * Labels of this Service only.
   *
   * @default - none besides those of the release
   * @constraint none of the labels `app.kubernetes.io/...` that the release sets
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations of this Service only.
   *
   * @default - none besides those of the release
   */
  readonly annotations?: { [key: string]: string };

  /**
   * How the Service is reached. Clients outside of the cluster also need a rule of the NetworkPolicy:
   * `Peer.addresses('192.0.2.0/24')` in `networkPolicy.allowFrom`.
   *
   * @default RedisServiceType.CLUSTER_IP
   * @see https://kubernetes.io/docs/concepts/services-networking/service/#publishing-services-service-types
   */
  readonly type?: RedisServiceType;

  /**
   * The class of the load balancer.
   *
   * @default - the default of the cluster
   * @constraint only with LOAD_BALANCER; a Kubernetes Service cannot change it
   * @see https://kubernetes.io/docs/concepts/services-networking/service/#load-balancer-class
   */
  readonly loadBalancerClass?: string;

  /**
   * The ranges of addresses from which the load balancer accepts clients.
   *
   * @default - every address
   * @constraint only with LOAD_BALANCER; CIDR notation
   * @see https://kubernetes.io/docs/concepts/services-networking/service/#loadbalancer
   */
  readonly loadBalancerSourceRanges?: string[];

  /**
   * The port of the nodes.
   *
   * @default - Kubernetes chooses one
   * @constraint only with NODE_PORT or LOAD_BALANCER and a Service with one port
   * @see https://kubernetes.io/docs/concepts/services-networking/service/#type-nodeport
   */
  readonly nodePort?: number;

  /**
   * Which pods traffic from outside goes to.
   *
   * @default - the default of Kubernetes: TrafficPolicy.CLUSTER
   * @constraint only with NODE_PORT or LOAD_BALANCER
   * @see https://kubernetes.io/docs/reference/networking/virtual-ips/#external-traffic-policy
   */
  readonly externalTrafficPolicy?: TrafficPolicy;
}

/** The settings of the Service for writes. */
export interface MasterServiceProps extends RedisServiceProps {
  /**
   * The name of the Service, to keep the address of the single server that the release replaces.
   *
   * @default - `<name>-master`
   * @constraint only with `members: 1`
   */
  readonly name?: string;
}

/** The settings of the Services. For other fields and Services, use a JSON patch. */
export interface ServicesProps {
  /**
   * The families of the addresses. The members use only the first one, because they know each other by one address each.
   *
   * @default - the default of the cluster
   * @constraint every family once; the first one cannot change on an installed release
   * @see https://kubernetes.io/docs/concepts/services-networking/dual-stack/
   */
  readonly ipFamilies?: IpFamily[];

  /**
   * Whether the Services for clients have addresses of both families.
   *
   * @default - the default of Kubernetes: IpFamilyPolicy.SINGLE_STACK, or REQUIRE_DUAL_STACK with two families
   * @constraint not SINGLE_STACK with two families
   * @see https://kubernetes.io/docs/concepts/services-networking/dual-stack/
   */
  readonly ipFamilyPolicy?: IpFamilyPolicy;

  /** The Service `<name>` for clients that speak Sentinel. @default - a ClusterIP */
  readonly client?: RedisServiceProps;
  /**
   * The Service `<name>-master` for clients without Sentinel support. It selects the proxy. With
   * `members: 1`, which needs no proxy, setting it creates a Service that selects the member.
   *
   * @default - a ClusterIP with a proxy, otherwise no Service
   */
  readonly master?: MasterServiceProps;
  /** The Service `<name>-replicas` of the proxy. @default - a ClusterIP */
  readonly replicas?: RedisServiceProps;
}
