import type { ApiObjectProps } from 'cdk8s';
import { metricsService, REDIS_ENDPOINT } from '../../metrics';
import { buildService, type ServiceSettings, servicePort } from '../../network';
import type { SentinelRelease } from '../release';
import { PROXY_METRICS_PORT, type ProxySettings } from './proxy';

/** Builds the `<name>-master` or `<name>-replicas` Service, which selects every ready proxy. */
export function roleService(
  release: SentinelRelease,
  role: 'master' | 'replicas',
  settings: ServiceSettings,
): ApiObjectProps {
  // Both Services listen on 6379. The proxy tells writes from reads by the container port.
  if (role === 'replicas') {
    const ports = [servicePort('tcp-redis', release.redisPort, 'tcp-replicas')];
    const metadata = release.proxyMetadata(release.replicasServiceName);
    return buildService(metadata, { selector: release.proxyLabels, ports }, settings);
  }
  // The port is a number, because one server that is growing has another name for it.
  const ports = [servicePort('tcp-redis', release.redisPort, release.redisPort)];
  const metadata = release.proxyMetadata(release.masterServiceName);
  return buildService(metadata, { selector: release.masterEndpointLabels, ports }, settings);
}

/** Builds the `<name>-proxy-metrics` Service, which the release's ServiceMonitor also selects. */
export function proxyMetricsService(
  release: SentinelRelease,
  proxy: ProxySettings,
  settings: ServiceSettings,
): ApiObjectProps {
  const metadata = release.proxyMetadata(release.proxyMetricsServiceName);
  // The port has the same name as the Redis exporter's, so the ServiceMonitor scrapes it too.
  const endpoints = [{ endpoint: REDIS_ENDPOINT, port: PROXY_METRICS_PORT }];
  return metricsService(
    release,
    metadata,
    release.proxyLabels,
    endpoints,
    proxy.metricsUseTls,
    settings,
  );
}
