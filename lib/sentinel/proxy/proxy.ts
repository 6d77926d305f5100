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
  type PlacementProps,
  type PlacementSettings,
  placePods,
  type ResourceDefaults,
  resourceRequirements,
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
  /** The login with which the proxy asks each member for its role; undefined without passwords. */
  readonly login?: Login;
  /** The members' TLS settings. The proxy's client certificate is the release's certificate. */
  readonly encryption: EncryptionSettings;
  readonly resources: k8s.ResourceRequirements;
  readonly placement: PlacementSettings;
}

/** The port for metrics and probes. */
export const PROXY_METRICS_PORT = 8405;

const HAPROXY_IMAGE = defaultImage('haproxy');
export const PROXY_RESOURCES: ResourceDefaults = {
  cpuRequest: '50m',
  memoryRequest: '64Mi',
  memoryLimit: '128Mi',
};
/** HAProxy's memory usage without clients. */
export const BASE_BYTES = 48 * MEBIBYTE;
/** Memory per client connection: a stream and a 16 KiB buffer per direction. TLS doubles it. */
export const CONNECTION_BYTES = 40 * 1024;
const MIN_CONNECTIONS = 10;
/** HAProxy fills a table for all possible sockets when it starts, so that must stay small. */
export const MAX_CONNECTIONS = 100_000;

/**
 * Resolves the `proxy` prop.
 *
 * @throws if the memory is too small for the connections, or the TLS settings cannot work with a
 * proxy
 */
export function resolveProxy(
  release: SentinelRelease,
  security: SecuritySettings,
  props: ProxyProps,
  metricsUseTls = security.encryption.enabled,
): ProxySettings {
  checkServiceNameLength(release);
  const originatesTls = props.tls === ProxyTls.ORIGINATE;
  if (originatesTls) checkCanOriginateTls(security);
  if (!metricsUseTls) checkCanServePlaintextMetrics(security.encryption);
  const maxConnections = resolveMaxConnections(props, originatesTls);
  const replicas = props.replicas ?? 2;
  const placement = props.placement ?? {};
  checkAntiAffinity(placement);
  const podGroup = {
    path: 'proxy.placement',
    selectorLabels: release.proxyLabels,
    size: replicas,
    antiAffinity: AntiAffinity.PREFERRED,
    // Spreads the pods of each rollout by themselves, ignoring the old pods that they replace.
    matchLabelKeys: ['pod-template-hash'],
  };
  return {
    replicas,
    image: release.mirroredImage(props.image ?? HAPROXY_IMAGE),
    maxConnections,
    metricsUseTls,
    originatesTls,
    login: security.credentials.logins.proxy,
    encryption: security.encryption,
    resources: resourceRequirements('proxy.resources', PROXY_RESOURCES, props.resources ?? {}),
    placement: placePods(podGroup, placement),
  };
}

/** Checks `<name>-proxy-metrics`, the longest Service name that the proxy adds. */
function checkServiceNameLength({ name, proxyMetricsServiceName }: SentinelRelease): void {
  const suffix = proxyMetricsServiceName.slice(name.length);
  // This call throws if the name is too long.
  serviceName(name, suffix);
}

function checkCanOriginateTls({ credentials, encryption }: SecuritySettings): void {
  if (!encryption.enabled)
    refuse({
      prop: 'proxy.tls',
      reason: 'the members accept only plaintext, so there is no TLS to originate',
      got: ProxyTls.ORIGINATE,
      allowed: 'ProxyTls.ORIGINATE with TLS',
      fix: 'leave it out, or turn on TLS for the release',
    });
  const hasPassword = credentials.internalPassword !== undefined;
  const reliesOnlyOnCertificates =
    !hasPassword && encryption.clientAuthentication === ClientAuthentication.REQUIRED;
  if (reliesOnlyOnCertificates)
    refuse({
      prop: 'proxy.tls',
      reason:
        "client certificates are the release's only authentication, and the proxy would present " +
        'one for any client',
      got: ProxyTls.ORIGINATE,
      allowed: 'ProxyTls.ORIGINATE with a password, or without required client certificates',
      fix: 'leave it out so that clients present their own certificates, or set a password in auth',
    });
}

/**
 * Refuses plaintext metrics if the proxy presents a client certificate to the members. HAProxy
 * loads a renewed certificate only when it restarts, so its liveness probe is made to fail when the
 * old one is about to expire (see haproxy.cfg). The probe uses the metrics port, and can see the
 * certificate only if that port uses TLS.
 */
function checkCanServePlaintextMetrics({ clientAuthentication }: EncryptionSettings): void {
  if (clientAuthentication === ClientAuthentication.NONE) return;
  refuse({
    prop: 'metrics.tls',
    reason:
      'the proxy would keep presenting its old client certificate after a renewal, and the ' +
      'members would reject it once it expires',
    got: false,
    allowed: 'true, if the release has both a proxy and client authentication',
    fix: 'leave it out',
  });
}

/**
 * The number of client connections per port that fit in the proxy's memory limit. By default, that
 * is (128 MiB - 48 MiB) / (2 * 40 KiB) = 1024.
 */
function resolveMaxConnections(props: ProxyProps, originatesTls: boolean): number {
  const memoryLimit = effectiveMemoryLimit(PROXY_RESOURCES, props.resources);
  const connectionBytes = originatesTls ? 2 * CONNECTION_BYTES : CONNECTION_BYTES;
  // The write port and the read port each accept the maximum, so memory is counted per pair.
  const bytesPerConnectionPair = 2 * connectionBytes;
  const maxConnections = Math.floor(
    (parseBytes(memoryLimit) - BASE_BYTES) / bytesPerConnectionPair,
  );
  if (maxConnections >= MIN_CONNECTIONS) return Math.min(maxConnections, MAX_CONNECTIONS);
  const minimum = formatBytes(BASE_BYTES + MIN_CONNECTIONS * bytesPerConnectionPair);
  return refuse({
    prop: 'proxy.resources.memoryLimit',
    reason: 'too little memory for ten client connections',
    got: sizeText(memoryLimit),
    allowed: `at least ${minimum}`,
    fix: `use ${PROXY_RESOURCES.memoryLimit}`,
  });
}

function checkAntiAffinity({ antiAffinity }: PlacementProps): void {
  if (antiAffinity !== AntiAffinity.REQUIRED) return;
  refuse({
    prop: 'proxy.placement.antiAffinity',
    reason:
      'a rollout starts all new proxies before the old ones stop, and would wait forever for ' +
      'free nodes',
    got: 'AntiAffinity.REQUIRED',
    allowed: 'AntiAffinity.SPREAD, AntiAffinity.PREFERRED or AntiAffinity.NONE',
    fix: 'leave it out: the proxies run on separate nodes if possible',
  });
}

/** The proxies, with their ports for writes and for reads. */
export function proxyDestination(release: SentinelRelease): Destination {
  return { labels: release.proxyLabels, ports: [release.redisPort, release.proxyReplicasPort] };
}
