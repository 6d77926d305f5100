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
  requirements,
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

export const SENTINEL_RESOURCES: ResourceDefaults = {
  cpuRequest: '100m',
  memoryRequest: '32Mi',
  memoryLimit: '128Mi',
};

/**
 * Resolves `resources.sentinel` to the container's resources, and its memory limit in bytes.
 *
 * @throws if a quantity is invalid, or a request is larger than its limit
 */
export function resolveSentinelResources(given: RedisContainerResources = {}) {
  const path = 'resources.sentinel';
  const limit = effectiveMemoryLimit(SENTINEL_RESOURCES, given);
  return {
    container: requirements(path, SENTINEL_RESOURCES, given),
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
  // The preStop hook would wait for Redis to exit, so a hung Sentinel gets a short grace period.
  const livenessProbe = pingProbe(release, encryption, release.sentinelPort, {
    periodSeconds: 30,
    failureThreshold: 3,
    terminationGracePeriodSeconds: 5,
  });
  const sentinel = {
    ...scriptContainer(inputs, 'sentinel', 'sentinel.sh'),
    ports: [{ name: 'tcp-sentinel', containerPort: release.sentinelPort }],
    resources: resources.sentinel,
    // Waits until Redis has exited. In a forced deletion, that gives the failover one more second.
    lifecycle: preStop('flock', '/data/lock', 'true'),
    // A replacement script may delay Sentinel indefinitely.
    livenessProbe: parts.some((part) => part.scripts?.sentinel) ? undefined : livenessProbe,
  };
  return [redis, sentinel];
}

function preStop(...command: string[]): k8s.Lifecycle {
  return { preStop: { exec: { command } } };
}
