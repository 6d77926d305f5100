import { fillTemplate, textFile } from '../../core';
import { ClientAuthentication } from '../../server';
import type { SentinelRelease } from '../release';
import { PROXY_METRICS_PORT, type ProxySettings } from './proxy';

/** The directory in which `haproxy.cfg` is mounted. */
export const PROXY_CONFIG_DIRECTORY = '/etc/haproxy';

/**
 * Renders `haproxy.cfg`.
 *
 * @param keepaliveSeconds the members' `tcp-keepalive`
 */
export function renderHaproxyCfg(
  release: SentinelRelease,
  proxy: ProxySettings,
  keepaliveSeconds: number,
): string {
  return fillTemplate(textFile('sentinel/proxy', 'haproxy.cfg'), {
    port: release.redisPort,
    'replicas-port': release.proxyReplicasPort,
    'metrics-port': PROXY_METRICS_PORT,
    keepalive: keepaliveSeconds,
    // The servers derive the time between two probes in this way.
    'keepalive-interval': Math.max(Math.floor(keepaliveSeconds / 3), 1),
    connections: proxy.maxConnections,
    'down-after': release.failover.downAfterMilliseconds,
    // How many milliseconds a new connection waits for a master, including the proxy's handshake.
    wait: proxy.encryption.enabled ? release.failover.downAfterMilliseconds : 2000,
    'min-replicas': release.failover.minReplicasToWrite,
    migration: release.isMigrating,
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
