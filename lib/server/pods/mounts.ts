import { posix } from 'node:path';
import type { k8s, PodPart } from '../../core';
import { indexOfDuplicate, refuse } from '../../core';
import type { RedisPodProps } from './pod-props';

/** The root, and the paths at which the release mounts its own volumes. */
export const RESERVED_PATHS = [
  '/',
  '/data',
  '/etc/redis',
  '/run/redis',
  '/run/secrets/redis',
  '/run/tls',
  '/run/secrets/source',
];

/** The volumes that every member pod has. */
const BASE_VOLUMES = ['config', 'data', 'run'];

/**
 * Checks all of the user's mounts and devices. In the user's own containers, any path is allowed.
 *
 * @param parts the parts of the pod, with their volumes
 * @throws if a path is taken, or the pod lacks one of the volumes
 */
export function checkMounts(
  parts: PodPart[],
  pod: RedisPodProps = {},
  exporterMounts?: k8s.VolumeMount[],
): void {
  const addedVolumes = parts.flatMap((part) => part.volumes ?? []).map(({ name }) => name);
  const volumes = [...BASE_VOLUMES, ...addedVolumes];
  checkAddedMounts('pod.volumeMounts', volumes, pod.volumeMounts);
  checkAddedMounts('metrics.volumeMounts', volumes, exporterMounts);
  checkUserContainers('pod.initContainers', volumes, pod.initContainers);
  checkUserContainers('pod.sidecars', volumes, pod.sidecars);
}

/** Checks the mounts that the user adds to one of the release's containers. */
function checkAddedMounts(prop: string, volumes: string[], mounts: k8s.VolumeMount[] = []): void {
  const paths = mounts.map((mount) => normalizePath(mount.mountPath));
  checkPathsNotReserved(prop, paths);
  checkPathsUnique(prop, paths);
  checkVolumesExist(prop, volumes, mounts);
}

function checkUserContainers(
  prop: string,
  volumes: string[],
  containers: k8s.Container[] = [],
): void {
  for (const [index, container] of containers.entries()) {
    checkVolumesExist(`${prop}[${index}].volumeMounts`, volumes, container.volumeMounts ?? []);
    checkVolumesExist(`${prop}[${index}].volumeDevices`, volumes, container.volumeDevices ?? []);
  }
}

/** `data/`, `//data` and `/tmp/../data` all become `/data`. */
function normalizePath(path: string): string {
  const absolute = posix.join('/', path);
  return absolute === '/' ? absolute : absolute.replace(/\/$/, '');
}

/** A mount below a reserved path hides files there too: at /data/appendonlydir, all data. */
function isReserved(path: string): boolean {
  return RESERVED_PATHS.some((reserved) => path === reserved || path.startsWith(`${reserved}/`));
}

function checkPathsNotReserved(prop: string, paths: string[]): void {
  const taken = paths.findIndex(isReserved);
  if (taken < 0) return;
  const directories = RESERVED_PATHS.filter((path) => path !== '/');
  refuse({
    prop: `${prop}[${taken}].mountPath`,
    reason: 'the release mounts a volume at this path or above it',
    got: paths[taken],
    allowed: `any path outside ${directories.join(', ')}, except /`,
    fix: 'mount the volume at another path',
  });
}

function checkPathsUnique(prop: string, paths: string[]): void {
  const repeated = indexOfDuplicate(paths);
  if (repeated < 0) return;
  refuse({
    prop: `${prop}[${repeated}].mountPath`,
    reason: 'another mount has this path',
    got: paths[repeated],
    allowed: 'unique mount paths',
    fix: 'mount one of the volumes at another path',
  });
}

function checkVolumesExist(prop: string, volumes: string[], mounts: { name: string }[]): void {
  const missing = mounts.findIndex((mount) => !volumes.includes(mount.name));
  if (missing < 0) return;
  refuse({
    prop: `${prop}[${missing}].name`,
    reason: 'the pod has no volume with this name',
    got: mounts[missing].name,
    allowed: volumes.join(', '),
    fix: 'add the volume to pod.volumes, or mount one that the pod has',
  });
}
