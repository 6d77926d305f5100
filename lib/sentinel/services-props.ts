import type { CommonServicesProps, RedisServiceProps } from '../network';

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
export interface ServicesProps extends CommonServicesProps {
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
   */
  readonly replicas?: RedisServiceProps;
}
