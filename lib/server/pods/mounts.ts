import { posix } from 'node:path';
import {
  DATA_PATH,
  indexOfDuplicate,
  type k8s,
  PASSWORDS_PATH,
  type PodPart,
  RUN_PATH,
  refuse,
  SCRIPTS_PATH,
  SOURCE_SECRETS_PATH,
  TLS_PATH,
} from '../../core';
import type { RedisPodProps } from './pod-props';

/** The root, and the paths at which the release mounts its own volumes. */
export const RESERVED_PATHS = [
  '/',
  DATA_PATH,
  SCRIPTS_PATH,
  RUN_PATH,
  PASSWORDS_PATH,
  TLS_PATH,
  SOURCE_SECRETS_PATH,
];

/** The volumes that every member pod has. */
const BASE_VOLUMES = ['config', 'data', 'run'];

/**
 * Checks all of the user's mounts and devices. In the user's own containers, any path is allowed.
 *
 * @param parts what features and the user add to the pod, including volumes
 * @throws if a path is taken, or the pod lacks one of the volumes
 */
export function checkMounts(
  parts: PodPart[],
  pod: RedisPodProps = {},
  exporterMounts?: k8s.VolumeMount[],
): void {
  const addedVolumes = parts.flatMap((part) => part.volumes ?? []).map(({ name }) => name);
  const volumeNames = [...BASE_VOLUMES, ...addedVolumes];
  checkAddedMounts('pod.volumeMounts', volumeNames, pod.volumeMounts);
  checkAddedMounts('metrics.volumeMounts', volumeNames, exporterMounts);
  checkUserContainers('pod.initContainers', volumeNames, pod.initContainers);
  checkUserContainers('pod.sidecars', volumeNames, pod.sidecars);
}

/** Checks the mounts that the user adds to one of the release's containers. */
function checkAddedMounts(
  prop: string,
  volumeNames: string[],
  mounts: k8s.VolumeMount[] = [],
): void {
  const paths = mounts.map((mount) => normalizePath(mount.mountPath));
  checkPathsNotReserved(prop, paths);
  checkPathsUnique(prop, paths);
  checkVolumesExist(prop, volumeNames, mounts);
}

function checkUserContainers(
  prop: string,
  volumeNames: string[],
  containers: k8s.Container[] = [],
): void {
  for (const [index, container] of containers.entries()) {
    checkVolumesExist(`${prop}[${index}].volumeMounts`, volumeNames, container.volumeMounts ?? []);
    checkVolumesExist(
      `${prop}[${index}].volumeDevices`,
      volumeNames,
      container.volumeDevices ?? [],
    );
  }
}

/** `data/`, `//data` and `/tmp/../data` all become `/data`. */
function normalizePath(path: string): string {
  const absolute = posix.join('/', path);
  return absolute === '/' ? absolute : absolute.replace(/\/$/, '');
}

/**
 * Paths below a reserved path are reserved too, because a mount there hides the release's files.
 * For example, a mount at /data/appendonlydir would hide all data.
 */
function isReserved(path: string): boolean {
  return RESERVED_PATHS.some((reserved) => path === reserved || path.startsWith(`${reserved}/`));
}

function checkPathsNotReserved(prop: string, paths: string[]): void {
  const index = paths.findIndex(isReserved);
  if (index < 0) return;
  const directories = RESERVED_PATHS.filter((path) => path !== '/');
  refuse({
    prop: `${prop}[${index}].mountPath`,
    reason: 'the release mounts a volume at this path or above it',
    got: paths[index],
    allowed: `any path outside ${directories.join(', ')}, except /`,
    fix: 'mount the volume at another path',
  });
}

function checkPathsUnique(prop: string, paths: string[]): void {
  const index = indexOfDuplicate(paths);
  if (index < 0) return;
  refuse({
    prop: `${prop}[${index}].mountPath`,
    reason: 'another mount has this path',
    got: paths[index],
    allowed: 'unique mount paths',
    fix: 'mount one of the volumes at another path',
  });
}

function checkVolumesExist(prop: string, volumeNames: string[], mounts: { name: string }[]): void {
  const index = mounts.findIndex((mount) => !volumeNames.includes(mount.name));
  if (index < 0) return;
  refuse({
    prop: `${prop}[${index}].name`,
    reason: 'the pod has no volume with this name',
    got: mounts[index].name,
    allowed: volumeNames.join(', '),
    fix: 'add the volume to pod.volumes, or mount one that the pod has',
  });
}
