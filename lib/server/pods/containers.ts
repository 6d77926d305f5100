import { envFromField, type k8s, type PodPart, type ReplicaGroup } from '../../core';
import type { Release } from '../release';
import type { PodSettings } from './pod';
import { containerSecurityContext } from './security-context';
import { DATA_VOLUME } from './storage';

/** The mount path of the ConfigMap with the scripts and config files. */
export const SCRIPTS_PATH = '/etc/redis';

/** The ConfigMap mount. */
export const CONFIG_MOUNT: k8s.VolumeMount = {
  name: 'config',
  mountPath: SCRIPTS_PATH,
  readOnly: true,
};

const DATA_MOUNT: k8s.VolumeMount = { name: DATA_VOLUME, mountPath: '/data' };

/** An environment variable reference that Kubernetes expands to a Service's cluster IP. */
export function serviceAddress(service: string): string {
  const variablePrefix = service.toUpperCase().replaceAll('-', '_');
  return `$(${variablePrefix}_SERVICE_HOST)`;
}

/** What the scripts need to know about the pod. */
export function identityEnv({ memberNames }: ReplicaGroup): k8s.EnvVar[] {
  return [
    envFromField('POD_NAME', 'metadata.name'),
    { name: 'MEMBERS', value: memberNames.map(serviceAddress).join(' ') },
  ];
}

/** What the containers of a group's members are made from. */
export interface ContainerInputs {
  readonly release: Release;
  readonly group: ReplicaGroup;
  readonly pod: PodSettings;
  /** The additions from other features, then the user's. */
  readonly parts: readonly PodPart[];
}

/** Builds the `redis` container, without the resources, probes and hooks that a topology adds. */
export function redisContainer(inputs: ContainerInputs): k8s.Container {
  const { release, parts } = inputs;
  const { env = [], volumeMounts = [], ...base } = scriptContainer(inputs, 'redis', 'init.sh');
  return {
    ...base,
    ports: [{ name: 'tcp-redis', containerPort: release.redisPort }],
    env: [...env, ...parts.flatMap((part) => part.redisEnv ?? [])],
    volumeMounts: [...volumeMounts, ...parts.flatMap((part) => part.redisMounts ?? [])],
  };
}

/**
 * Builds a container that runs one of the release's scripts on the engine's image. The script
 * replaces the image's entrypoint, which in Redis 8 adds modules to the command line (redis#14178).
 *
 * @param script the script to run, unless a part replaces it
 */
export function scriptContainer(
  { release, group, pod, parts }: ContainerInputs,
  name: string,
  script: string,
): k8s.Container {
  const replacement = parts.map((part) => part.scripts?.[name]).find(Boolean);
  const scriptToRun = replacement ?? script;
  return {
    name,
    image: release.image,
    imagePullPolicy: pod.imagePullPolicy,
    command: ['sh', `${SCRIPTS_PATH}/${scriptToRun}`],
    env: [...identityEnv(group), ...parts.flatMap((part) => part.memberEnv ?? [])],
    volumeMounts: memberMounts(parts, name),
    securityContext: containerSecurityContext(),
  };
}

function memberMounts(parts: readonly PodPart[], container: string): k8s.VolumeMount[] {
  // Each container has its own in-memory directory for its config file and the passwords that it
  // started with.
  const run = { name: 'run', mountPath: '/run/redis', subPath: container };
  return [CONFIG_MOUNT, DATA_MOUNT, run, ...parts.flatMap((part) => part.memberMounts ?? [])];
}
