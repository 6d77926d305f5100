import {
  DATA_PATH,
  envFromField,
  type k8s,
  type PodPart,
  type ReplicaGroup,
  RUN_PATH,
  SCRIPTS_PATH,
  ZONE_LABEL,
} from '../../core';
import type { Release } from '../release';
import type { PodSettings } from './pod';
import { containerSecurityContext } from './security-context';
import { DATA_VOLUME } from './storage';

/** The mount of the settings and the scripts. */
export const CONFIG_MOUNT: k8s.VolumeMount = {
  name: 'config',
  mountPath: SCRIPTS_PATH,
  readOnly: true,
};

export const RUN_MOUNT: k8s.VolumeMount = { name: 'run', mountPath: RUN_PATH };

const DATA_MOUNT: k8s.VolumeMount = { name: DATA_VOLUME, mountPath: DATA_PATH };

/** A reference that Kubernetes expands to a Service's cluster IP: `$(REDIS_0_SERVICE_HOST)`. */
export function serviceAddress(service: string): string {
  const variablePrefix = service.toUpperCase().replaceAll('-', '_');
  return `$(${variablePrefix}_SERVICE_HOST)`;
}

/**
 * The variables that tell the scripts the pod's name, and the addresses of all members. In the pod,
 * `MEMBERS` is a list of cluster IPs in ordinal order: `10.96.0.7 10.96.0.8 10.96.0.9`.
 */
export function identityEnv({ memberNames }: ReplicaGroup): k8s.EnvVar[] {
  return [
    envFromField('POD_NAME', 'metadata.name'),
    { name: 'MEMBERS', value: memberNames.map(serviceAddress).join(' ') },
  ];
}

/** The zone of a pod's node. It is empty before Kubernetes 1.35, which copies that label to pods. */
export const ZONE_ENV: k8s.EnvVar = envFromField('NODE_ZONE', `metadata.labels['${ZONE_LABEL}']`);

/** What the containers of a group's members are made from. */
export interface ContainerInputs {
  readonly release: Release;
  readonly group: ReplicaGroup;
  readonly pod: PodSettings;
  /** What features such as TLS and metrics add to the pod, followed by the user's additions. */
  readonly parts: readonly PodPart[];
}

/** Builds the `redis` container, without the resources, probes and hooks that a topology adds. */
export function redisContainer(inputs: ContainerInputs): k8s.Container {
  const { release, parts } = inputs;
  const { env = [], volumeMounts = [], ...container } = scriptContainer(inputs, 'redis', 'init.sh');
  return {
    ...container,
    ports: [{ name: 'tcp-redis', containerPort: release.redisPort }],
    env: [...env, ...parts.flatMap((part) => part.redisEnv ?? [])],
    volumeMounts: [...volumeMounts, ...parts.flatMap((part) => part.redisMounts ?? [])],
  };
}

/**
 * Builds a container that runs one of the release's scripts on the engine's image. The script
 * replaces the image's entrypoint, which in Redis 8 adds modules to the command line (redis#14178).
 *
 * @param defaultScript the script to run, unless a `PodPart` names another for this container
 */
export function scriptContainer(
  { release, group, pod, parts }: ContainerInputs,
  name: string,
  defaultScript: string,
): k8s.Container {
  const partWithScript = parts.find((part) => part.scripts?.[name] !== undefined);
  const scriptToRun = partWithScript?.scripts?.[name] ?? defaultScript;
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
  const runMount = { ...RUN_MOUNT, subPath: container };
  const addedMounts = parts.flatMap((part) => part.memberMounts ?? []);
  return [CONFIG_MOUNT, DATA_MOUNT, runMount, ...addedMounts];
}
