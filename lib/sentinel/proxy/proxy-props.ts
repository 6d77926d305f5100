import type { PlacementProps, RedisContainerResources } from '../../server';

/** How the proxy handles TLS. */
export enum ProxyTls {
  /**
   * TLS passthrough. Traffic is encrypted end to end, and clients verify the members' certificate.
   */
  PASSTHROUGH = 'passthrough',
  /**
   * TLS origination. Clients connect to the proxy in plaintext, and the proxy connects to the
   * members over TLS. Passwords and data are unencrypted between client and proxy. The proxy
   * authenticates to Redis with the release's certificate, so clients need no certificate. Each
   * proxy pod accepts 100 new connections a second for the master.
   */
  ORIGINATE = 'originate',
}

/**
 * An HAProxy Deployment for clients without Sentinel support. It provides the `<name>-master`
 * Service for writes and the `<name>-replicas` Service for reads. After a failover, the proxy
 * closes connections to the old master.
 */
export interface ProxyProps {
  /**
   * Whether to deploy the proxy.
   *
   * @default true
   */
  readonly enabled?: boolean;

  /**
   * The number of proxy pods.
   *
   * @default 2
   * @limit { minimum: 1 }, { maximum: 9 }
   */
  readonly replicas?: number;

  /**
   * The HAProxy image, version 3.2 or newer.
   *
   * @default - the HAProxy image in docs/reference/engines.md#default-images
   * @limit image,
   * { except: '(^|/)haproxy:0*([0-2]\.\d|3\.0*[01](\D|$))', literal: true,
   *   reason: the proxy configuration needs a newer HAProxy, allowed: HAProxy 3.2 or newer }
   */
  readonly image?: string;

  /**
   * How the proxy handles TLS.
   *
   * @default ProxyTls.PASSTHROUGH
   * @constraint ORIGINATE only with TLS
   */
  readonly tls?: ProxyTls;

  /**
   * Resource requests and limits for the `haproxy` container. The memory limit determines how many
   * client connections a proxy accepts per port: 1024 with 128Mi, or 512 with ProxyTls.ORIGINATE.
   * Further clients wait without an error.
   *
   * @default - a CPU request of 50m, a memory request of 64Mi, a memory limit of 128Mi, no CPU
   * limit
   */
  readonly resources?: RedisContainerResources;

  /**
   * Scheduling settings for the proxy pods.
   *
   * @default - spread across nodes and zones where possible
   */
  readonly placement?: PlacementProps;
}
