import { type k8s, userAnnotations } from '../kubernetes';
import type { MetricsSettings } from '../metrics';
import { addressOf } from '../pods';
import type { ProxySettings } from '../proxy';
import type { Release } from '../release';
import { type JobManifests, type JobSettings, jobManifests } from './job';
import type { VerificationProps } from './job-props';

/**
 * The Job that verifies a release.
 *
 * @throws if a prop is invalid
 */
export function resolveVerification(
  release: Release,
  inputs: JobSettings,
  props: VerificationProps,
  metrics: MetricsSettings,
  proxy: ProxySettings | undefined,
): JobManifests {
  return jobManifests(release, inputs, {
    component: 'verification',
    props,
    files: ['verify.sh'],
    annotations: userAnnotations('verification.annotations', props.annotations ?? {}, []),
    // A second try would hide what the first one has found.
    spec: { backoffLimit: 0 },
    env: [{ name: 'WAIT_SECONDS', value: '300' }, ...addresses(release, metrics, proxy)],
    resources: { cpuRequest: '50m', memoryRequest: '32Mi', memoryLimit: '128Mi' },
    reach: {
      memberPorts: [...release.ports, ...metrics.ports],
      proxyPorts: proxy && [proxy.masterPort, proxy.replicasPort, proxy.metricsPort],
    },
  });
}

/**
 * The addresses of the Services, for the script. The script reads no encrypted metrics: the Debian
 * images have no program for them.
 */
function addresses(
  release: Release,
  metrics: MetricsSettings,
  proxy: ProxySettings | undefined,
): k8s.EnvVar[] {
  const metricsAddresses = [
    ...metrics.ports.map((port) => `${addressOf(release.metricsServiceName)}:${port}`),
    ...(proxy ? [`${addressOf(release.proxyMetricsServiceName)}:${proxy.metricsPort}`] : []),
  ];
  return [
    { name: 'CLIENT_SERVICE', value: addressOf(release.name) },
    ...(proxy
      ? [
          { name: 'WRITE_PROXY', value: addressOf(release.masterServiceName) },
          { name: 'READ_PROXY', value: addressOf(release.replicasServiceName) },
        ]
      : []),
    ...(proxy?.originatesTls ? [{ name: 'PROXY_OPTIONS', value: '' }] : []),
    ...(metrics.encrypted ? [] : [{ name: 'METRICS', value: metricsAddresses.join(' ') }]),
  ];
}
