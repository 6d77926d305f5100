import {
  type Descriptor,
  envFromField,
  type k8s,
  type PodPart,
  type ReplicaGroup,
} from '../../core';
import type { Release } from '../release';
import type { EncryptionSettings } from '../security';
import type { PlacementSettings } from './placement';
import type { PodSettings } from './pod';
import { redisProbes, sentinelProbes } from './probes';
import type { ResourceSettings } from './resources';
import { containerSecurityContext } from './security-context';
import { DATA_VOLUME, type StorageSettings } from './storage';

/** The mount path of the ConfigMap with the scripts and config files. */
export const SCRIPTS_PATH = '/etc/redis';

/** The ConfigMap mount. */
export const CONFIG_MOUNT: k8s.VolumeMount = {
  name: 'config',
  mountPath: SCRIPTS_PATH,
  readOnly: true,
};

/** The data volume, which also holds Sentinel's state. */
const DATA_MOUNT: k8s.VolumeMount = { name: DATA_VOLUME, mountPath: '/data' };

/** An environment variable reference that Kubernetes expands to a Service's cluster IP. */
export function serviceAddress(service: string): string {
  return `$(${service.toUpperCase().replaceAll('-', '_')}_SERVICE_HOST)`;
}

/** What the scripts need to know about the pod. */
export function identityEnv({ memberNames }: ReplicaGroup): k8s.EnvVar[] {
  return [
    envFromField('POD_NAME', 'metadata.name'),
    { name: 'MEMBERS', value: memberNames.map(serviceAddress).join(' ') },
  ];
}

/** The settings of the member pods. */
export interface MemberSettings {
  readonly descriptor: Descriptor;
  readonly storage: StorageSettings;
  readonly placement: PlacementSettings;
  readonly resources: ResourceSettings;
  readonly encryption: EncryptionSettings;
  readonly pod: PodSettings;
  /** The additions from other features, then the user's. */
  readonly parts: readonly PodPart[];
}

/** Builds the `redis` container. */
export function redisContainer(
  release: Release,
  { parts, resources, encryption, pod }: MemberSettings,
): k8s.Container {
  return {
    ...member(release, parts, pod, 'redis', scriptsOf(parts)?.redis ?? 'init.sh'),
    ports: [{ name: 'tcp-redis', containerPort: release.redisPort }],
    env: [...memberEnv(release, parts), ...parts.flatMap((part) => part.redisEnv ?? [])],
    resources: resources.redis,
    volumeMounts: [
      ...memberMounts(parts, 'redis'),
      ...parts.flatMap((part) => part.redisMounts ?? []),
    ],
    ...redisProbes(release, encryption),
    lifecycle: release.members > 1 ? preStop('sh', `${SCRIPTS_PATH}/stop-redis.sh`) : undefined,
  };
}

/** Builds the `sentinel` container, which monitors the master and has one vote in elections. */
export function sentinelContainer(
  release: Release,
  { parts, resources, encryption, pod }: MemberSettings,
): k8s.Container {
  return {
    ...member(release, parts, pod, 'sentinel', scriptsOf(parts)?.sentinel ?? 'sentinel.sh'),
    ports: [{ name: 'tcp-sentinel', containerPort: release.sentinelPort }],
    resources: resources.sentinel,
    // Waits until Redis has exited. In a forced deletion, that gives the failover one more second.
    lifecycle: preStop('flock', '/data/lock', 'true'),
    ...(scriptsOf(parts)?.sentinel ? {} : sentinelProbes(release, encryption)),
  };
}

const scriptsOf = (parts: readonly PodPart[]) => parts.find((part) => part.scripts)?.scripts;

// The command replaces the image's entrypoint. Redis 8's entrypoint adds modules to the command
// line, and Sentinel then writes them into its config file (redis#14178).
function member(
  release: Release,
  parts: readonly PodPart[],
  { imagePullPolicy }: PodSettings,
  name: string,
  script: string,
): k8s.Container {
  return {
    name,
    image: release.image,
    imagePullPolicy,
    command: ['sh', `${SCRIPTS_PATH}/${script}`],
    env: memberEnv(release, parts),
    volumeMounts: memberMounts(parts, name),
    securityContext: containerSecurityContext(),
  };
}

function preStop(...command: string[]): k8s.Lifecycle {
  return { preStop: { exec: { command } } };
}

function memberEnv(release: Release, parts: readonly PodPart[]): k8s.EnvVar[] {
  return [...identityEnv(release.group), ...parts.flatMap((part) => part.memberEnv ?? [])];
}

function memberMounts(parts: readonly PodPart[], container: string): k8s.VolumeMount[] {
  // Each container has its own in-memory directory for its config file and the passwords that it
  // started with.
  const run = { name: 'run', mountPath: '/run/redis', subPath: container };
  return [CONFIG_MOUNT, DATA_MOUNT, run, ...parts.flatMap((part) => part.memberMounts ?? [])];
}
