import type { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';
import { type k8s, userAnnotations } from '../kubernetes';
import type { MetricsSettings } from '../metrics';
import { addressOf } from '../pods';
import type { ProxySettings } from '../proxy';
import type { Release } from '../release';
import { type JobSettings, jobObjects } from './job';
import type { VerificationProps } from './job-props';

/** The inputs of the verification, besides the release. */
export interface VerificationSettings extends JobSettings {
  readonly metrics: MetricsSettings;
  readonly proxy?: ProxySettings;
}

/**
 * Defines the Job that verifies a release, its ConfigMap and its NetworkPolicy.
 *
 * @returns the Job
 * @throws if the release has a verification already, or a prop is invalid
 */
export function verificationJob(
  scope: Construct,
  release: Release,
  inputs: VerificationSettings,
  props: VerificationProps,
): ApiObject {
  const { metrics, proxy } = inputs;
  return jobObjects(scope, release, inputs, {
    component: 'verification',
    field: 'verification',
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

/** The addresses of the Services, for the script. The script reads no encrypted metrics: the Debian images have no program for them. */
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
