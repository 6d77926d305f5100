import { fillTemplate, textFile } from '../../core';
import { ClientAuthentication } from '../../server';
import type { SentinelRelease } from '../release';
import { PROXY_METRICS_PORT, type ProxySettings } from './proxy';

/** The mount path of `haproxy.cfg`. */
export const PROXY_PATH = '/etc/haproxy';

/** Renders `haproxy.cfg`. */
export function haproxyCfg(
  release: SentinelRelease,
  proxy: ProxySettings,
  ipFamilies: string[] = [],
): string {
  return fillTemplate(textFile('sentinel/proxy', 'haproxy.cfg'), {
    port: release.redisPort,
    'replicas-port': release.proxyReplicasPort,
    'metrics-port': PROXY_METRICS_PORT,
    // Some nodes have no IPv6 at all.
    ipv6: ipFamilies.join() !== 'IPv4',
    connections: proxy.maxConnections,
    'down-after': release.failover.downAfterMilliseconds,
    'min-replicas': release.failover.minReplicasToWrite,
    tls: proxy.encryption.enabled,
    'client-certificate': proxy.encryption.clientAuthentication !== ClientAuthentication.NONE,
    'originates-tls': proxy.originatesTls,
    'metrics-tls': proxy.metricsUseTls,
    user: proxy.login?.user,
    'user-length': proxy.login?.user.length,
    members: release.memberNames.map((member) => ({
      member,
      variable: member.toUpperCase().replaceAll('-', '_'),
    })),
  });
}
