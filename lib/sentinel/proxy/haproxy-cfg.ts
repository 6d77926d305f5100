import { ClientAuthentication } from '../../server';
import type { SentinelRelease } from '../release';
import { PROXY_METRICS_PORT, type ProxySettings } from './proxy';

/** The mount path of `haproxy.cfg`. */
export const PROXY_PATH = '/etc/haproxy';

/**
 * Renders `haproxy.cfg`. Member addresses and the password come from environment variables. HAProxy
 * does not start until the Services exist, because it cannot resolve the fallback name
 * `no-Service`.
 *
 * HAProxy checks the master's role every 200 ms, and the other members' every 50 ms to detect a
 * failover quickly. That costs 0.017 cores per proxy and 0.006 per replica. With TLS, every check
 * is a full handshake, so all members are checked every 200 ms, which costs 0.03 cores.
 */
export function haproxyCfg(
  release: SentinelRelease,
  proxy: ProxySettings,
  ipFamilies: string[] = [],
): string {
  // Some nodes have no IPv6 at all.
  const bind = (port: number) =>
    ipFamilies.join() === 'IPv4' ? `bind :${port}` : `bind :::${port} v4v6`;
  const { redisPort, proxyReplicasPort, memberNames } = release;
  const { minReplicasToWrite, downAfterMilliseconds } = release.failover;
  const servers = memberNames
    .map((member) => {
      const variable = `${member.toUpperCase().replaceAll('-', '_')}_SERVICE_HOST`;
      return `  server ${member} "\${${variable}-no-Service}:${redisPort}"\n`;
    })
    .join('');
  const query = `${login(proxy)}  tcp-check send "INFO replication\\r\\nQUIT\\r\\n"`;
  // INFO reports the number of good replicas only if min-replicas-to-write is set.
  const goodReplicas =
    minReplicasToWrite > 0 ? `min_slaves_good_slaves:[${minReplicasToWrite}-9]` : '';
  // A standby syncs through the replicas port. On an isolated master it would count toward
  // min-replicas-to-write, and that master would accept writes again. A standby or a backup is no
  // reason to drop a master's clients: it announces an address in `.invalid`, and serves nobody.
  const guests = '(slave[0-9]+:ip=[^,]*[.]invalid,[^\\r]*\\r\\n)*';
  const linked = 'master_link_status:up|master_link_down_since_seconds:[0-9]\\r';
  const loneMaster =
    minReplicasToWrite > 0 ? '' : `|role:master\\r\\nconnected_slaves:[0-9]+\\r\\n${guests}[^s]`;
  return `# Clients of port ${redisPort} reach the master, \
those of port ${proxyReplicasPort} a replica.
# HAProxy asks each member what it is, by INFO replication.
global
  nbthread 2
  maxconn ${2 * proxy.maxConnections + 100}
  hard-stop-after 1s
${proxy.encryption.enabled ? '  ssl-load-extra-del-ext   # the key of tls.crt is tls.key\n' : ''}
defaults
  mode tcp
  maxconn ${proxy.maxConnections}
  retries 0
  timeout connect 1s
  # A connection pool may be idle for days. Keepalives find the clients that are gone.
  timeout client 24d
  timeout server 24d
  option tcpka
  # A member is out when two answers in a row are wrong, or do not come: \
after ${downAfterMilliseconds} ms, as for Sentinel.
  option tcp-check
  timeout check ${Math.floor(downAfterMilliseconds / 2)}ms
  default-server check inter 200ms fall 2 rise 1 init-state down \
on-marked-down shutdown-sessions${tlsOptions(proxy)}

# A master that too few replicas follow refuses writes (min-replicas-to-write), \
so it gets no clients.
listen master
  ${bind(redisPort)}
${query}
  tcp-check expect rstring "role:master\\r\\nconnected_slaves:[0-9]+\\r\\n${goodReplicas}"
${proxy.encryption.enabled ? '' : '  default-server downinter 50ms\n'}${servers}
# Replicas that are in sync, or that lost their master less than ten seconds ago, \
as in a failover${loneMaster && '; and a master without replicas'}.
listen replicas
  ${bind(proxyReplicasPort)}
${query}
  tcp-check expect rstring "${linked}${loneMaster}"
  default-server inter 1s fastinter 200ms
${servers}
frontend http
  mode http
  ${bind(PROXY_METRICS_PORT)}${proxy.metricsUseTls ? ' ssl crt /run/tls/tls.crt' : ''}
  timeout client 10s
  monitor-uri /ready
  monitor fail if { nbsrv(master) eq 0 } { nbsrv(replicas) eq 0 }
${proxy.metricsUseTls ? RENEWAL : ''}  http-request return status 200 if { path /alive }
  http-request use-service prometheus-exporter if { path /metrics }
`;
}

const RENEWAL = `  # HAProxy reads its certificate at the start. \
Three minutes before the certificate ends, the liveness probe fails, and HAProxy starts again.
  http-request set-var(txn.end) ssl_f_notafter,bytes(0,12)
  http-request return status 503 if { path /alive } \
{ date(180),utime(%y%m%d%H%M%S),sub(txn.end) gt 0 }
`;

/** Sends AUTH in RESP format, so that the password may contain any character. */
function login(proxy: ProxySettings): string {
  const user = proxy.login?.user;
  if (user === undefined) return '';
  const [length, password] = ['%[env(REDIS_PASSWORD),length]', '%[env(REDIS_PASSWORD)]'];
  return `  tcp-check send-lf "*3\\r\\n\\$4\\r\\nAUTH\\r\\n\\$${user.length}\\r\\n${user}\\r\\n\
\\$${length}\\r\\n${password}\\r\\n"\n`;
}

/** With TLS, health checks are encrypted. With ProxyTls.ORIGINATE, so is client traffic. */
function tlsOptions({ encryption, originatesTls }: ProxySettings): string {
  const { enabled, clientAuthentication } = encryption;
  if (!enabled) return '';
  const certificate =
    clientAuthentication === ClientAuthentication.NONE ? '' : ' crt /run/tls/tls.crt';
  const scope = originatesTls ? 'ssl' : 'check-ssl';
  return ` ${scope} verify required ca-file /run/tls/ca.crt${certificate}`;
}
