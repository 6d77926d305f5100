import { type JobManifests, type JobSettings, jobManifests } from '../../backup';
import type { k8s } from '../../core';
import type { MetricsSettings } from '../../metrics';
import { serviceAddress } from '../../server';
import { PROXY_METRICS_PORT, type ProxySettings, proxyDestination } from '../proxy';
import type { SentinelRelease } from '../release';
import type { VerificationProps } from './job-props';

/**
 * Builds the Job that runs a smoke test against the members, Sentinels and Services.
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
    files: release.hasSentinel ? ['verify.sh', 'verify-sentinels.sh'] : ['verify.sh'],
    annotations: props.annotations ?? {},
    // A retry would hide the first failure.
    spec: { backoffLimit: 0 },
    env: [{ name: 'WAIT_SECONDS', value: '300' }, ...addressEnv(release, metrics, proxy)],
    defaultResources: { cpuRequest: '50m', memoryRequest: '32Mi', memoryLimit: '128Mi' },
    traffic: { destinations: proxy ? [members, proxies] : [members] },
  });
}

/**
 * The environment variables with the Service addresses that verify.sh checks. Metrics that are
 * served over HTTPS are not checked, because the Debian-based server images have no HTTPS client.
 */
function addressEnv(
  release: SentinelRelease,
  metrics: MetricsSettings,
  proxy: ProxySettings | undefined,
): k8s.EnvVar[] {
  const env = [{ name: 'CLIENT_SERVICE', value: serviceAddress(release.name) }];
  if (!release.hasSentinel)
    env.push({ name: 'MASTER_SERVICE', value: serviceAddress(release.masterServiceName) });
  else if (release.hasClientRedisPort)
    env.push({ name: 'READ_SERVICE', value: serviceAddress(release.name) });
  if (proxy) {
    env.push({ name: 'WRITE_PROXY', value: serviceAddress(release.masterServiceName) });
    env.push({ name: 'READ_PROXY', value: serviceAddress(release.replicasServiceName) });
  }
  // A proxy that originates TLS accepts only plaintext. The empty value tells verify.sh to connect
  // to it without the TLS options that it uses for the members.
  if (proxy?.originatesTls) env.push({ name: 'PROXY_OPTIONS', value: '' });
  if (!metrics.usesHttps)
    env.push({ name: 'METRICS', value: metricsAddresses(release, metrics).join(' ') });
  return env;
}

function metricsAddresses(release: SentinelRelease, metrics: MetricsSettings): string[] {
  const metricsHost = serviceAddress(release.metricsServiceName);
  const addresses = metrics.ports.map((port) => `${metricsHost}:${port}`);
  if (release.hasProxy)
    addresses.push(`${serviceAddress(release.proxyMetricsServiceName)}:${PROXY_METRICS_PORT}`);
  return addresses;
}
