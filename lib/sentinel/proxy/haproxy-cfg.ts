import { fillTemplate, textFile } from '../../core';
import { ClientAuthentication } from '../../server';
import type { SentinelRelease } from '../release';
import { PROXY_METRICS_PORT, type ProxySettings } from './proxy';

/** The directory in which `haproxy.cfg` is mounted. */
export const PROXY_CONFIG_DIRECTORY = '/etc/haproxy';

/** Renders `haproxy.cfg`. */
export function renderHaproxyCfg(
  release: SentinelRelease,
  proxy: ProxySettings,
  ipFamilies: string[] = [],
): string {
  const isIpv4Only = ipFamilies.length === 1 && ipFamilies[0] === 'IPv4';
  return fillTemplate(textFile('sentinel/proxy', 'haproxy.cfg'), {
    port: release.redisPort,
    'replicas-port': release.proxyReplicasPort,
    'metrics-port': PROXY_METRICS_PORT,
    // In an IPv4-only cluster, the nodes may have no IPv6 for HAProxy to listen on.
    ipv6: !isIpv4Only,
    connections: proxy.maxConnections,
    'down-after': release.failover.downAfterMilliseconds,
    // How many milliseconds a new connection waits for a master, including the proxy's handshake.
    wait: proxy.encryption.enabled ? release.failover.downAfterMilliseconds : 2000,
    'min-replicas': release.failover.minReplicasToWrite,
    tls: proxy.encryption.enabled,
    'client-certificate': proxy.encryption.clientAuthentication !== ClientAuthentication.NONE,
    'originates-tls': proxy.originatesTls,
    'metrics-tls': proxy.metricsUseTls,
    user: proxy.login?.user,
    // HAProxy sends AUTH in the Redis protocol, which puts the length first: `$5\r\nproxy`.
    'user-length': proxy.login?.user.length,
    members: release.memberNames.map((member) => ({
      member,
      // The prefix of the environment variables of the member's Service: `REDIS_0` for `redis-0`.
      variable: member.toUpperCase().replaceAll('-', '_'),
    })),
  });
}
