import type { ApiObjectProps } from 'cdk8s';
import { k8s, type StringMap } from '../core';
import { type ServiceSettings, service } from '../network';
import { METRICS_LABEL, type Release } from '../server';
import type { MetricsSettings } from './metrics';

// The metrics port names, which Prometheus uses as the `endpoint` label.

/** The Redis exporters and the proxies. */
export const REDIS_ENDPOINT = 'http-metrics';
/** The Sentinel exporters. */
export const SENTINEL_ENDPOINT = 'http-sentinel';

/** Builds the `<name>-metrics` Service. It includes unready members, whose metrics matter most. */
export function metricsService(
  release: Release,
  { port, sentinelPort, encrypted }: MetricsSettings,
  settings: ServiceSettings,
): ApiObjectProps {
  const metadata = release.metadata(release.metricsServiceName);
  const labels = { ...metadata.labels, [METRICS_LABEL]: release.name };
  const ports = {
    [REDIS_ENDPOINT]: port,
    ...(sentinelPort === undefined ? {} : { [SENTINEL_ENDPOINT]: sentinelPort }),
  };
  return service(
    { ...metadata, labels },
    metricsSpec(release.selectorLabels, ports, encrypted),
    settings,
  );
}

/**
 * The spec of a metrics Service for members or proxies.
 *
 * @param ports the ports by their names
 */
export function metricsSpec(
  selector: StringMap,
  ports: { readonly [name: string]: number },
  encrypted: boolean,
): k8s.ServiceSpec {
  return {
    selector,
    publishNotReadyAddresses: true,
    ports: Object.entries(ports).map(([name, port]) => ({
      name,
      port,
      targetPort: k8s.IntOrString.fromString(name),
      protocol: 'TCP',
      appProtocol: encrypted ? 'https' : 'http',
    })),
  };
}
