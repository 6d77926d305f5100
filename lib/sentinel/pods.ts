import { type k8s, parseBytes } from '../core';
import {
  type ContainerInputs,
  type EncryptionSettings,
  effectiveMemoryLimit,
  pingProbe,
  type RedisContainerResources,
  type ResourceDefaults,
  type ResourcesProps,
  redisContainer,
  redisProbes,
  resourceRequirements,
  SCRIPTS_PATH,
  scriptContainer,
} from '../server';
import type { SentinelRelease } from './release';

/** Resource requests and limits for each container in a member pod of a `Redis` release. */
export interface SentinelResourcesProps extends ResourcesProps {
  /**
   * Resources for the `sentinel` container.
   *
   * @default - a CPU request of 100m, a memory request of 32Mi, and a memory limit of 128Mi
   */
  readonly sentinel?: RedisContainerResources;
}

/** The names that a user's containers cannot have. */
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
  memoryLimit: '128Mi',
};

/**
 * Resolves `resources.sentinel`.
 *
 * @throws if a quantity is invalid, or a request is larger than its limit
 */
export function resolveSentinelResources(given: RedisContainerResources = {}): SentinelResources {
  const limit = effectiveMemoryLimit(SENTINEL_RESOURCES, given);
  return {
    container: resourceRequirements('resources.sentinel', SENTINEL_RESOURCES, given),
    memoryLimit: parseBytes(limit),
  };
}

/** Builds the `redis` container and the `sentinel` container, which has one vote in elections. */
export function memberContainers(
  inputs: ContainerInputs & { readonly release: SentinelRelease },
  encryption: EncryptionSettings,
  resources: Record<'redis' | 'sentinel', k8s.ResourceRequirements>,
): k8s.Container[] {
  const { release, parts } = inputs;
  const redis = {
    ...redisContainer(inputs),
    resources: resources.redis,
    ...redisProbes(release, encryption, release.failover.downAfterMilliseconds),
    lifecycle: release.members > 1 ? preStop('sh', `${SCRIPTS_PATH}/stop-redis.sh`) : undefined,
  };
  // To restart a hung Sentinel, the kubelet first runs its preStop hook, which would wait for Redis
  // to exit. The probe's short grace period ends that wait.
  const livenessProbe = pingProbe(release, encryption, release.sentinelPort, {
    periodSeconds: 30,
    failureThreshold: 3,
    terminationGracePeriodSeconds: 5,
  });
  // During a migration or in a standby, another script delays Sentinel's start indefinitely.
  const startsLate = parts.some((part) => part.scripts?.sentinel);
  const sentinel = {
    ...scriptContainer(inputs, 'sentinel', 'sentinel.sh'),
    ports: [{ name: 'tcp-sentinel', containerPort: release.sentinelPort }],
    resources: resources.sentinel,
    // Keeps Sentinel running until Redis has exited and released this lock. In a forced deletion,
    // that gives the failover one more second.
    lifecycle: preStop('flock', '/data/lock', 'true'),
    livenessProbe: startsLate ? undefined : livenessProbe,
  };
  return [redis, sentinel];
}

function preStop(...command: string[]): k8s.Lifecycle {
  return { preStop: { exec: { command } } };
}
