import type { ApiObjectProps } from 'cdk8s';
import { metricsSpec, REDIS_ENDPOINT } from '../../metrics';
import { clientPort, type ServiceSettings, service } from '../../network';
import { METRICS_LABEL, type Release } from '../../server';
import type { ProxySettings } from './proxy';

/** Builds the `<name>-master` or `<name>-replicas` Service, which selects every ready proxy. */
export function roleService(
  release: Release,
  role: 'master' | 'replicas',
  settings: ServiceSettings,
): ApiObjectProps {
  const ports = [clientPort('tcp-redis', release.redisPort, `tcp-${role}`)];
  const metadata = release.proxyMetadata(release[`${role}ServiceName`]);
  return service(metadata, { selector: release.proxyLabels, ports }, settings);
}

/** Builds the `<name>-proxy-metrics` Service, which the release's ServiceMonitor also selects. */
export function proxyMetricsService(
  release: Release,
  proxy: ProxySettings,
  settings: ServiceSettings,
): ApiObjectProps {
  const metadata = release.proxyMetadata(release.proxyMetricsServiceName);
  const labels = { ...metadata.labels, [METRICS_LABEL]: release.name };
  const spec = metricsSpec(
    release.proxyLabels,
    { [REDIS_ENDPOINT]: proxy.metricsPort },
    proxy.metricsUseTls,
  );
  return service({ ...metadata, labels }, spec, settings);
}
