import {
  defaultImage,
  formatBytes,
  type k8s,
  MEBIBYTE,
  parseBytes,
  refuse,
  serviceName,
  sizeText,
} from '../../core';
import type { Destination } from '../../network';
import {
  AntiAffinity,
  ClientAuthentication,
  type EncryptionSettings,
  effectiveMemoryLimit,
  type Login,
  type PlacementSettings,
  placePods,
  type ResourceDefaults,
  requirements,
  type SecuritySettings,
} from '../../server';
import type { SentinelRelease } from '../release';
import { type ProxyProps, ProxyTls } from './proxy-props';

/** The resolved `proxy` prop. */
export interface ProxySettings {
  readonly replicas: number;
  readonly image: string;
  /** The number of client connections per port that fit in memory. */
  readonly maxConnections: number;
  /** Whether the metrics and probe port uses TLS. */
  readonly metricsUseTls: boolean;
  /** Whether the proxy originates TLS for plaintext clients. */
  readonly originatesTls: boolean;
  /** The login for the proxy's role checks; undefined without authentication. */
  readonly login?: Login;
  /** The members' TLS. If they request a client certificate, the proxy presents the release's. */
  readonly encryption: EncryptionSettings;
  readonly resources: k8s.ResourceRequirements;
  readonly placement: PlacementSettings;
}

/** The port for metrics and probes. */
export const PROXY_METRICS_PORT = 8405;

const HAPROXY = defaultImage('haproxy');
export const PROXY_RESOURCES: ResourceDefaults = {
  cpuRequest: '50m',
  memoryRequest: '64Mi',
  memoryLimit: '128Mi',
};
/** HAProxy's memory usage without clients. */
export const BASE_BYTES = 48 * MEBIBYTE;
/** Memory per client connection: a stream and a 16 KiB buffer per direction. TLS doubles it. */
export const CONNECTION_BYTES = 40 * 1024;

/**
 * Resolves the `proxy` prop.
 *
 * @throws if the release has one member, the memory is too small for the connections, or
 * the TLS settings cannot work with a proxy
 */
export function resolveProxy(
  release: SentinelRelease,
  { credentials, encryption }: SecuritySettings,
  props: ProxyProps,
  metricsUseTls = encryption.enabled,
): ProxySettings {
  if (release.members === 1)
    refuse({
      prop: 'proxy',
      reason: 'with one member there is no failover, so the master never changes',
      got: 'members: 1',
      allowed: 'proxy with 3, 5, 7 or 9 members',
      fix:
        'use members: 3, or leave proxy out: ' +
        `the Service ${release.name} points to the only member`,
    });
  // The longest name of the proxy's Services.
  serviceName(release.name, release.proxyMetricsServiceName.slice(release.name.length));
  const originatesTls = props.tls === ProxyTls.ORIGINATE;
  if (originatesTls && !encryption.enabled)
    refuse({
      prop: 'proxy.tls',
      reason: 'the members accept only plaintext, so there is no TLS to originate',
      got: props.tls,
      allowed: 'ProxyTls.ORIGINATE with TLS',
      fix: 'leave it out, or turn on TLS for the release',
    });
  const reliesOnCertificates =
    credentials.internal === undefined &&
    encryption.clientAuthentication === ClientAuthentication.REQUIRED;
  if (originatesTls && reliesOnCertificates)
    refuse({
      prop: 'proxy.tls',
      reason:
        "client certificates are the release's only authentication, and the proxy would present " +
        'one for any client',
      got: props.tls,
      allowed: 'ProxyTls.ORIGINATE with a password, or without required client certificates',
      fix: 'leave it out so that clients present their own certificates, or set a password in auth',
    });
  // The liveness probe sees the certificate's expiry only over HTTPS: see haproxy.cfg.
  if (encryption.clientAuthentication !== ClientAuthentication.NONE && !metricsUseTls)
    refuse({
      prop: 'metrics.tls',
      reason:
        'the proxy would keep presenting its old client certificate after a renewal, and the ' +
        'members would reject it once it expires',
      got: false,
      allowed: 'true, if the release has both a proxy and client authentication',
      fix: 'leave it out',
    });
  const memoryLimit = effectiveMemoryLimit(PROXY_RESOURCES, props.resources);
  // One connection on the write port and one on the read port.
  const eachBytes = 2 * CONNECTION_BYTES * (originatesTls ? 2 : 1);
  const maxConnections = Math.floor((parseBytes(memoryLimit) - BASE_BYTES) / eachBytes);
  const minimum = formatBytes(BASE_BYTES + 10 * eachBytes);
  if (maxConnections < 10)
    refuse({
      prop: 'proxy.resources.memoryLimit',
      reason: 'too little memory for ten client connections',
      got: sizeText(memoryLimit),
      allowed: `at least ${minimum}`,
      fix: `use ${PROXY_RESOURCES.memoryLimit}`,
    });
  const replicas = props.replicas ?? 2;
  if (props.placement?.antiAffinity === AntiAffinity.REQUIRED)
    refuse({
      prop: 'proxy.placement.antiAffinity',
      reason:
        'a rollout starts all new proxies before the old ones stop, and would wait forever for ' +
        'free nodes',
      got: 'AntiAffinity.REQUIRED',
      allowed: 'AntiAffinity.PREFERRED or AntiAffinity.NONE',
      fix: 'leave it out: the proxies run on separate nodes if possible',
    });
  const group = {
    path: 'proxy.placement',
    selectorLabels: release.proxyLabels,
    size: replicas,
    antiAffinity: AntiAffinity.PREFERRED,
    matchLabelKeys: ['pod-template-hash'],
  };
  return {
    replicas,
    image: release.pulled(props.image ?? HAPROXY),
    maxConnections,
    metricsUseTls,
    originatesTls,
    login: credentials.logins.proxy,
    encryption,
    resources: requirements('proxy.resources', PROXY_RESOURCES, props.resources ?? {}),
    placement: placePods(group, props.placement ?? {}),
  };
}

/** The proxies, with their ports for writes and for reads. */
export function proxyDestination(release: SentinelRelease): Destination {
  return { labels: release.proxyLabels, ports: [release.redisPort, release.proxyReplicasPort] };
}
