import type { ApiObjectProps } from 'cdk8s';
import {
  DEFAULT_CONTAINER_ANNOTATION,
  envFromField,
  envFromSecret,
  k8s,
  type StringMap,
} from '../../core';
import { containerSecurityContext, type PodSettings, podSpec } from '../../server';
import type { SentinelRelease } from '../release';
import { PROXY_CONFIG_DIRECTORY } from './haproxy-cfg';
import { PROXY_METRICS_PORT, type ProxySettings } from './proxy';

/**
 * How long an old proxy keeps running after it leaves the Services. That is enough for all new
 * proxies to become ready (if the image is cached) and for their endpoints to propagate.
 */
const GRACE_SECONDS = 20;

/**
 * Tells the CLI that a proxy pod accepts plaintext and connects to the members over TLS. It is on
 * the proxy pods and not on the members, so that changing the setting restarts no member.
 */
export const ORIGINATES_TLS_ANNOTATION = 'cdk8s-redis-ha/originates-tls';

const CONFIG_MOUNT: k8s.VolumeMount = {
  name: 'config',
  mountPath: PROXY_CONFIG_DIRECTORY,
  readOnly: true,
};

/**
 * Builds the `<name>-proxy` Deployment. A rollout starts all new proxies at once, and old ones keep
 * running for a grace period. If the new ones become ready in that time, each client reconnects at
 * most once.
 */
export function proxyDeployment(
  release: SentinelRelease,
  proxy: ProxySettings,
  pod: PodSettings,
  configMapName: string,
): ApiObjectProps {
  const metadata = release.proxyMetadata(release.proxyName);
  const tlsVolumes = proxy.encryption.podPart.volumes ?? [];
  return k8s.KubeDeployment.manifest({
    metadata,
    spec: {
      replicas: proxy.replicas,
      selector: { matchLabels: release.proxyLabels },
      strategy: {
        rollingUpdate: {
          maxSurge: k8s.IntOrString.fromString('100%'),
          maxUnavailable: k8s.IntOrString.fromNumber(0),
        },
        type: 'RollingUpdate',
      },
      // A new proxy that crashes right after starting must not replace an old one.
      minReadySeconds: 5,
      revisionHistoryLimit: 3,
      template: {
        metadata: {
          labels: { ...metadata.labels, ...pod.labels, ...release.masterEndpointLabels },
          annotations: podAnnotations(release, proxy, pod),
        },
        spec: podSpec(pod, {
          ...proxy.placement,
          terminationGracePeriodSeconds: GRACE_SECONDS + 10,
          containers: [haproxyContainer(release, proxy, pod)],
          volumes: [{ name: 'config', configMap: { name: configMapName } }, ...tlsVolumes],
        }),
      },
    },
  });
}

function podAnnotations(
  release: SentinelRelease,
  proxy: ProxySettings,
  pod: PodSettings,
): StringMap {
  const annotations = {
    ...release.annotations,
    ...pod.annotations,
    [DEFAULT_CONTAINER_ANNOTATION]: 'haproxy',
  };
  if (!proxy.originatesTls) return annotations;
  return { ...annotations, [ORIGINATES_TLS_ANNOTATION]: 'true' };
}

/** The password with which HAProxy asks each member for its role. None without authentication. */
function passwordEnv({ login }: ProxySettings): k8s.EnvVar[] {
  if (login === undefined) return [];
  return [envFromSecret('REDIS_PASSWORD', login.secret.name, login.secret.key)];
}

function haproxyContainer(
  release: SentinelRelease,
  proxy: ProxySettings,
  pod: PodSettings,
): k8s.Container {
  const { encryption } = proxy;
  const scheme = proxy.metricsUseTls ? 'HTTPS' : undefined;
  const program = encryption.hasCaBundle
    ? ['sh', `${PROXY_CONFIG_DIRECTORY}/run-proxy.sh`]
    : ['haproxy', '-f'];
  const httpProbe = (path: string) => ({
    httpGet: { path, port: k8s.IntOrString.fromString('http-metrics'), scheme },
    timeoutSeconds: 5,
  });
  return {
    name: 'haproxy',
    image: proxy.image,
    imagePullPolicy: pod.imagePullPolicy,
    command: [...program, `${PROXY_CONFIG_DIRECTORY}/haproxy.cfg`],
    env: [...passwordEnv(proxy), envFromField('POD_IPS', 'status.podIPs')],
    ports: [
      { name: 'tcp-master', containerPort: release.redisPort },
      { name: 'tcp-replicas', containerPort: release.proxyReplicasPort },
      { name: 'http-metrics', containerPort: PROXY_METRICS_PORT },
    ],
    resources: proxy.resources,
    securityContext: containerSecurityContext(),
    volumeMounts: encryption.mount ? [CONFIG_MOUNT, encryption.mount] : [CONFIG_MOUNT],
    livenessProbe: { ...httpProbe('/alive'), periodSeconds: 10, failureThreshold: 3 },
    // A proxy that cannot reach a server stays ready for 20 seconds, which outlasts a failover.
    // After that, the proxy itself may be at fault, so clients are sent to the other proxies.
    readinessProbe: { ...httpProbe('/ready'), periodSeconds: 2, failureThreshold: 10 },
    // Let new connections move to other proxies before this one closes its sessions.
    lifecycle: { preStop: { exec: { command: ['sleep', String(GRACE_SECONDS)] } } },
  };
}
