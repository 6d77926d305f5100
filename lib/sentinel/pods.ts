import {
  type k8s,
  type PodPart,
  parseBytes,
  parseMillicores,
  RUN_PATH,
  SCRIPTS_PATH,
} from '../core';
import {
  type ContainerInputs,
  cpuText,
  type EncryptionSettings,
  effectiveMemoryLimit,
  pingProbe,
  type RedisContainerResources,
  type ResourceDefaults,
  type ResourcesProps,
  redisContainer,
  redisProbes,
  resolveLiveness,
  resourceRequirements,
  scriptContainer,
  ZONE_ENV,
} from '../server';
import type { SentinelRelease } from './release';

/** Resource requests and limits for each container in a member pod of a `Redis` release. */
export interface SentinelResourcesProps extends ResourcesProps {
  /**
   * Resources for the `sentinel` container.
   *
   * @default - a CPU request of 100m, a memory request of 32Mi, and a memory limit of 256Mi, or
   * 1Gi with TLS
   * @constraint only with 3 or more members
   */
  readonly sentinel?: RedisContainerResources;
}

/** The names of a member pod's built-in containers, which a user's containers cannot reuse. */
export const CONTAINER_NAMES = ['redis', 'sentinel', 'exporter', 'sentinel-exporter'];

/** The resolved `resources.sentinel` prop. */
export interface SentinelResources {
  readonly container: k8s.ResourceRequirements;
  /** The memory limit, in bytes. */
  readonly memoryLimit: number;
}

export const SENTINEL_RESOURCES: ResourceDefaults = {
  cpuRequest: '100m',
  memoryRequest: '32Mi',
  // Clients get a quarter. On Valkey, 500 new connections a second need more than 32 MiB.
  memoryLimit: '256Mi',
};

export const SENTINEL_RESOURCES_WITH_TLS: ResourceDefaults = {
  ...SENTINEL_RESOURCES,
  // OpenSSL takes about 45 kB for each of up to 10,000 connections, besides the clients' quarter.
  memoryLimit: '1Gi',
};

/**
 * Resolves `resources.sentinel`.
 *
 * @throws if a quantity is invalid, or a request is larger than its limit
 */
export function resolveSentinelResources(
  release: SentinelRelease,
  props: RedisContainerResources = {},
): SentinelResources {
  const defaults = release.hasSentinelWithTls ? SENTINEL_RESOURCES_WITH_TLS : SENTINEL_RESOURCES;
  return {
    container: resourceRequirements('resources.sentinel', defaults, props),
    memoryLimit: parseBytes(effectiveMemoryLimit(defaults, props)),
  };
}

/** Returns a warning for each container whose CPU limit is too low for the handshakes of TLS. */
export function validateCpuLimits(
  release: SentinelRelease,
  props: SentinelResourcesProps = {},
): string[] {
  if (!release.hasSentinelWithTls) return [];
  const warnings: string[] = [];
  for (const container of ['redis', 'sentinel'] as const) {
    const limit = cpuText(props[container]?.cpuLimit);
    if (limit === undefined || parseMillicores(limit) >= 1000) continue;
    warnings.push(
      `resources.${container}.cpuLimit: with TLS, ${limit} slows the handshakes after a ` +
        'failover, so clients may not get back in; set it to 1 or more, or leave it out',
    );
  }
  return warnings;
}

/** The in-memory folder that both containers see: see the signals in topology.sh. */
const SHARED_FOLDER: PodPart = {
  memberMounts: [{ name: 'run', mountPath: `${RUN_PATH}/shared`, subPath: 'shared' }],
};

/** Builds a member pod's `redis` container, and its `sentinel` container if it has one. */
export function memberContainers(
  given: ContainerInputs & { readonly release: SentinelRelease },
  encryption: EncryptionSettings,
  resources: Record<'redis' | 'sentinel', k8s.ResourceRequirements>,
): k8s.Container[] {
  const { release } = given;
  const inputs = release.hasSentinel ? { ...given, parts: [SHARED_FOLDER, ...given.parts] } : given;
  const { env = [], ...container } = redisContainer(inputs);
  const reportsZone = release.engine._supportsDirective('availability-zone');
  const redis = {
    ...container,
    env: reportsZone ? [ZONE_ENV, ...env] : env,
    resources: resources.redis,
    ...redisProbes(inputs, encryption, release.failover.downAfterMilliseconds),
  };
  if (!release.hasSentinel) return [redis];

  // Before the kubelet restarts a hung Sentinel, it runs the preStop hook below, which waits for
  // Redis to exit. The probe's short grace period ends that wait.
  const sentinelProbe = pingProbe(release, encryption, release.sentinelPort, {
    ...resolveLiveness(inputs.pod.probes, 0),
    terminationGracePeriodSeconds: 5,
  });
  const sentinel = {
    ...scriptContainer(inputs, 'sentinel', 'sentinel.sh'),
    ports: [{ name: 'tcp-sentinel', containerPort: release.sentinelPort }],
    resources: resources.sentinel,
    // Keeps Sentinel running until Redis exits and releases its lock on this file. Even when the
    // pod is force-deleted, this gives Sentinel one more second to finish a failover. The lock is
    // shared (-s), because BusyBox can't take an exclusive one on NFS. The hook must not
    // create the file, which marks a volume as a release's: see has_foreign_data in container.sh.
    lifecycle: preStop('sh', '-c', 'test ! -e /data/lock || exec flock -s /data/lock true'),
    // In a migration, Sentinel does not start until the takeover. A liveness probe would keep
    // restarting the container in the meantime.
    livenessProbe: release.isMigrating ? undefined : sentinelProbe,
  };
  return [{ ...redis, lifecycle: preStop('sh', `${SCRIPTS_PATH}/stop-redis.sh`) }, sentinel];
}

function preStop(...command: string[]): k8s.Lifecycle {
  return { preStop: { exec: { command } } };
}
