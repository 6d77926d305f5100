import type { IpFamily, IpFamilyPolicy, RedisServiceProps } from '../network';

/** Settings for the write Service. */
export interface MasterServiceProps extends RedisServiceProps {
  /**
   * The Service name. Set it to keep the hostname of a server that this release replaces.
   *
   * @default - `<name>-master`
   * @limit serviceName
   * @constraint not the name of another of the release's Services
   */
  readonly name?: string;
}

/** Settings for the release's Services. For other fields and Services, use a JSON patch. */
export interface ServicesProps {
  /**
   * The Services' IP families. Members connect to each other over the first family.
   *
   * @default - the cluster's default
   * @constraint no duplicates; the first family is immutable after installation
   * @see https://kubernetes.io/docs/concepts/services-networking/dual-stack/
   */
  readonly ipFamilies?: IpFamily[];

  /**
   * Whether client-facing Services are single-stack or dual-stack.
   *
   * @default - IpFamilyPolicy.SINGLE_STACK, or REQUIRE_DUAL_STACK with two families
   * @constraint not SINGLE_STACK with two families
   * @see https://kubernetes.io/docs/concepts/services-networking/dual-stack/
   */
  readonly ipFamilyPolicy?: IpFamilyPolicy;

  /**
   * The `<name>` Service, through which clients discover the members.
   *
   * @default - a ClusterIP Service
   */
  readonly client?: RedisServiceProps;

  /**
   * Whether the `<name>` Service has port 6379 besides Sentinel's. Use it only for reads. It leads
   * to any member, and a replica rejects writes, and delivers a `PUBLISH` only to its own clients.
   *
   * @default - false with Sentinel; one server always has the port
   * @constraint not false with one member
   */
  readonly clientRedisPort?: boolean;

  /**
   * The `<name>-master` Service, for clients without Sentinel support. It selects the proxy pods,
   * or with `members: 1`, the server.
   *
   * @default - with a proxy or one member, a ClusterIP Service; otherwise none
   */
  readonly master?: MasterServiceProps;
  /**
   * The proxy's `<name>-replicas` Service, for reads.
   *
   * @default - a ClusterIP Service
   * @constraint only with a proxy
   */
  readonly replicas?: RedisServiceProps;
}
