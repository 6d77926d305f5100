import { type JobManifests, type JobSettings, jobManifests } from '../../backup';
import type { k8s } from '../../core';
import type { MetricsSettings } from '../../metrics';
import { serviceAddress } from '../../server';
import { PROXY_METRICS_PORT, type ProxySettings, proxyDestination } from '../proxy';
import type { SentinelRelease } from '../release';
import type { VerificationProps } from './job-props';

/**
 * The Job that verifies a release.
 *
 * @throws if a prop is invalid
 */
export function resolveVerification(
  release: SentinelRelease,
  shared: JobSettings,
  props: VerificationProps,
  metrics: MetricsSettings,
  proxy: ProxySettings | undefined,
): JobManifests {
  const members = { labels: release.selectorLabels, ports: [...release.ports, ...metrics.ports] };
  const { labels, ports } = proxyDestination(release);
  const proxies = { labels, ports: [...ports, PROXY_METRICS_PORT] };
  return jobManifests(release, shared, {
    component: 'verification',
    props,
    folder: 'sentinel/jobs',
    files: ['verify.sh'],
    annotations: props.annotations ?? {},
    // A retry would hide the first failure.
    spec: { backoffLimit: 0 },
    env: [{ name: 'WAIT_SECONDS', value: '300' }, ...addresses(release, metrics, proxy)],
    resources: { cpuRequest: '50m', memoryRequest: '32Mi', memoryLimit: '128Mi' },
    traffic: { destinations: proxy ? [members, proxies] : [members] },
  });
}

/**
 * The Service addresses for the script. It skips HTTPS metrics, because the Debian images have no
 * client for them.
 */
function addresses(
  release: SentinelRelease,
  metrics: MetricsSettings,
  proxy: ProxySettings | undefined,
): k8s.EnvVar[] {
  const metricsAddresses = [
    ...metrics.ports.map((port) => `${serviceAddress(release.metricsServiceName)}:${port}`),
    ...(proxy ? [`${serviceAddress(release.proxyMetricsServiceName)}:${PROXY_METRICS_PORT}`] : []),
  ];
  return [
    { name: 'CLIENT_SERVICE', value: serviceAddress(release.name) },
    ...(proxy
      ? [
          { name: 'WRITE_PROXY', value: serviceAddress(release.masterServiceName) },
          { name: 'READ_PROXY', value: serviceAddress(release.replicasServiceName) },
        ]
      : []),
    ...(proxy?.originatesTls ? [{ name: 'PROXY_OPTIONS', value: '' }] : []),
    ...(metrics.encrypted ? [] : [{ name: 'METRICS', value: metricsAddresses.join(' ') }]),
  ];
}
