import type { ApiObjectProps } from 'cdk8s';
import type { k8s } from '../kubernetes';
import { metricsSpec, REDIS_ENDPOINT } from '../metrics';
import { clientPort, type ServiceSettings, service } from '../network';
import { METRICS_LABEL, type Release } from '../release';
import type { ProxySettings } from './proxy';

/** The Service `<name>-master` for writes: every proxy that is ready. */
export function masterService(release: Release, settings: ServiceSettings): ApiObjectProps {
  const ports = [clientPort('tcp-redis', release.redisPort, 'tcp-master')];
  return proxyServiceOf(release, release.masterServiceName, ports, settings);
}

/** The Service `<name>-replicas` for reads: every proxy that is ready. */
export function replicasService(release: Release, settings: ServiceSettings): ApiObjectProps {
  const ports = [clientPort('tcp-redis', release.redisPort, 'tcp-replicas')];
  return proxyServiceOf(release, release.replicasServiceName, ports, settings);
}

function proxyServiceOf(
  release: Release,
  name: string,
  ports: k8s.ServicePort[],
  settings: ServiceSettings,
): ApiObjectProps {
  return service(release.proxyMetadata(name), { selector: release.proxyLabels, ports }, settings);
}

/** The Service `<name>-proxy-metrics` of all proxies. The ServiceMonitor of the release selects it too. */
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
