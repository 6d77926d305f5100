import type { PlacementProps, RedisContainerResources } from '../pods';

/** What the proxy does with the TLS of a release. */
export enum ProxyTls {
  /** The client and the member encrypt, the proxy passes the bytes on: clients verify the members' certificate. */
  PASSTHROUGH = 'passthrough',
  /**
   * Clients send plain text to the proxy, and the proxy encrypts the connection to the member. Passwords and data are
   * readable on the network between the client and the proxy. Clients need no certificate, because the proxy presents
   * the certificate of the release.
   */
  ORIGINATE = 'originate',
}

/**
 * The proxy for clients that do not speak Sentinel: HAProxy in pods of its own, the Service `<name>-master` for writes
 * and the Service `<name>-replicas` for reads. The proxy sends writes only to a master that enough replicas follow. When
 * another member becomes master, it closes the sessions of the old one.
 */
export interface ProxyProps {
  /** Whether the release has the proxy. @default true */
  readonly enabled?: boolean;

  /**
   * The number of proxy pods.
   *
   * @default 2
   * @constraint from 1 to 9
   */
  readonly replicas?: number;

  /**
   * The image of HAProxy 3.2 or newer.
   *
   * @default 'docker.io/library/haproxy:3.2.27'
   * @constraint with a tag or a digest, or both: `...:3.2@sha256:...`
   */
  readonly image?: string;

  /**
   * What the proxy does with the TLS of the release.
   *
   * @default ProxyTls.PASSTHROUGH
   * @constraint ORIGINATE only with TLS
   */
  readonly tls?: ProxyTls;

  /**
   * The requests and limits of the container `haproxy`. The memory limit decides how many connections of clients a proxy
   * takes on each of its ports: 1024 with 128Mi. More connections wait.
   *
   * @default - 50m and 128Mi, without a CPU limit
   */
  readonly resources?: RedisContainerResources;

  /** The placement of the proxy pods on nodes. @default - each proxy on another node and in another zone if possible */
  readonly placement?: PlacementProps;
}
