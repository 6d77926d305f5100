import type { ApiObjectProps } from 'cdk8s';
import { type k8s, METRICS_LABEL, type StringMap } from '../core';
import { buildService, type ServiceSettings, servicePort } from '../network';
import type { Release } from '../server';
import type { Exporter } from './exporter';

/**
 * Builds a Service that the release's ServiceMonitor selects. It includes unready pods, whose
 * metrics matter most.
 */
export function metricsService(
  release: Release,
  metadata: k8s.ObjectMeta,
  selector: StringMap,
  endpoints: Pick<Exporter, 'endpoint' | 'port'>[],
  usesHttps: boolean,
  settings: ServiceSettings,
): ApiObjectProps {
  const labels = { ...metadata.labels, [METRICS_LABEL]: release.name };
  const ports = endpoints.map(({ endpoint, port }) => ({
    ...servicePort(endpoint, port),
    appProtocol: usesHttps ? 'https' : 'http',
  }));
  const spec = { selector, publishNotReadyAddresses: true, ports };
  return buildService({ ...metadata, labels }, spec, settings);
}
