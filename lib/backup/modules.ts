// The backup and restore Jobs load the data into a temporary server, which needs the same modules
// as the members. This file finds what the Job's pod must copy from the member pods to have them.

import { posix } from 'node:path';
import { DATA_PATH, type k8s, type PodPart, refuse } from '../core';

/** What a Job's server needs to load the modules that the members get from `pod.volumes`. */
export interface ModuleVolumes {
  readonly volumes: k8s.Volume[];
  readonly mounts: k8s.VolumeMount[];
  /** The user's init containers that fill those volumes. */
  readonly initContainers: k8s.Container[];
}

/** The volume and container names that backup and restore Jobs already use. */
const RESERVED_NAMES = ['backup', 'restore', 'upload', 'download', 'store', 'authority', 'cluster'];

/**
 * Selects the user's volumes, mounts and init containers that provide module files. For the module
 * `/modules/bloom.so`, these are the volume that is mounted at `/modules`, the init containers that
 * mount it too, and their other volumes.
 *
 * @param component the prop that creates the Job, `backup` or `restore`, for error messages
 * @param modulePaths the paths of all modules
 * @param extras the volumes, mounts and containers that the user adds to the members
 * @throws if a module depends on a volume that only a member has, or a name is taken in the Job
 */
export function moduleVolumes(
  component: string,
  modulePaths: readonly string[],
  extras: PodPart,
): ModuleVolumes {
  const mounts = (extras.redisMounts ?? []).filter(({ mountPath }) =>
    modulePaths.some((path) => isInDirectory(path, mountPath)),
  );
  const initContainers = (extras.initContainers ?? []).filter(
    (container) => !isSidecar(container) && sharesVolume(container, mounts),
  );
  const initMounts = initContainers.flatMap(({ volumeMounts = [] }) => volumeMounts);
  const neededVolumeNames = [...mounts, ...initMounts].map(({ name }) => name);
  const volumes = (extras.volumes ?? []).filter(({ name }) => neededVolumeNames.includes(name));

  // The Job can have a copy of the user's volumes, but not of the built-in ones, such as `data`.
  if (modulePaths.some((path) => isOnDataVolume(path, mounts)))
    refuseMemberVolume(component, 'data');
  for (const name of neededVolumeNames) {
    const isUserVolume = volumes.some((volume) => volume.name === name);
    if (!isUserVolume) refuseMemberVolume(component, name);
  }
  for (const { name } of [...volumes, ...initContainers]) checkNotReserved(component, name);
  return { volumes, mounts, initContainers };
}

/** True for `/modules/bloom.so` in `/modules`, and for the relative `bloom.so` in `/data`. */
function isInDirectory(path: string, directory: string): boolean {
  // The server resolves a relative module path from its data directory.
  const absolutePath = posix.resolve(DATA_PATH, path);
  return !posix.relative(directory, absolutePath).startsWith('..');
}

/** Whether a file is on a member's data volume, and not on a volume that is mounted within it. */
function isOnDataVolume(path: string, mounts: k8s.VolumeMount[]): boolean {
  const isOnOtherVolume = mounts.some(({ mountPath }) => isInDirectory(path, mountPath));
  return isInDirectory(path, DATA_PATH) && !isOnOtherVolume;
}

/** An init container with a restart policy keeps running beside the other containers. */
function isSidecar(initContainer: k8s.Container): boolean {
  return initContainer.restartPolicy !== undefined;
}

function sharesVolume({ volumeMounts = [] }: k8s.Container, mounts: k8s.VolumeMount[]): boolean {
  const volumeNames = mounts.map(({ name }) => name);
  return volumeMounts.some(({ name }) => volumeNames.includes(name));
}

function refuseMemberVolume(component: string, volume: string): never {
  return refuse({
    prop: component,
    reason:
      "its Job loads the release's modules, and one of them needs a volume that only members have",
    got: volume,
    allowed: 'modules in the image, or on a volume from pod.volumes',
    fix: 'put the module on a volume from pod.volumes, and mount only those in its init container',
  });
}

function checkNotReserved(component: string, name: string): void {
  if (!RESERVED_NAMES.includes(name)) return;
  refuse({
    prop: component,
    reason: "its Job needs a module's volume or init container, but already uses that name",
    got: name,
    allowed: `any name except ${RESERVED_NAMES.join(', ')}`,
    fix: 'rename it in pod.volumes or pod.initContainers',
  });
}
