import { posix } from 'node:path';
import type { k8s, PodPart } from '../../core';
import { firstRepeated, refuse } from '../../core';
import type { RedisPodProps } from './pod-props';

export const RESERVED_PATHS = [
  '/',
  '/data',
  '/etc/redis',
  '/run/redis',
  '/run/secrets/redis',
  '/run/tls',
  '/run/secrets/source',
];

/**
 * Checks the mounts that a user adds to a container of the release.
 *
 * @param parts the parts of the pod, with their volumes
 * @throws if the release or another element has the same path, or a mount has no volume
 */
function checkAdded(prop: string, parts: PodPart[], mounts: k8s.VolumeMount[] = []): void {
  const paths = mounts.map((mount) => posix.join('/', mount.mountPath).replace(/\/$/, '') || '/');
  // A mount below one of these hides its files: at /data/appendonlydir, all data.
  const taken = paths.findIndex((path) =>
    RESERVED_PATHS.some((reserved) => path === reserved || path.startsWith(`${reserved}/`)),
  );
  if (taken >= 0) {
    refuse({
      prop: `${prop}[${taken}].mountPath`,
      reason: 'the release mounts a volume at this path or above it',
      got: paths[taken],
      allowed:
        `any path outside ${RESERVED_PATHS.filter((path) => path !== '/').join(', ')}, ` +
        'except /',
      fix: 'mount the volume at another path',
    });
  }
  const repeated = firstRepeated(paths);
  if (repeated >= 0) {
    refuse({
      prop: `${prop}[${repeated}].mountPath`,
      reason: 'another mount has this path',
      got: paths[repeated],
      allowed: 'unique mount paths',
      fix: 'mount one of the volumes at another path',
    });
  }
  checkVolumesExist(prop, parts, mounts);
}

/**
 * Checks all of the user's mounts and devices. Those of their own containers may use any path.
 *
 * @throws if a path is taken, or the pod lacks one of the volumes
 */
export function checkMounts(
  parts: PodPart[],
  pod: RedisPodProps = {},
  ofExporter?: k8s.VolumeMount[],
): void {
  checkAdded('pod.volumeMounts', parts, pod.volumeMounts);
  checkAdded('metrics.volumeMounts', parts, ofExporter);
  for (const list of ['initContainers', 'sidecars'] as const)
    for (const [index, container] of (pod[list] ?? []).entries())
      for (const field of ['volumeMounts', 'volumeDevices'] as const)
        checkVolumesExist(`pod.${list}[${index}].${field}`, parts, container[field] ?? []);
}

function checkVolumesExist(prop: string, parts: PodPart[], mounts: { name: string }[]): void {
  const added = parts.flatMap((part) => part.volumes ?? []).map(({ name }) => name);
  const volumes = ['config', 'data', 'run', ...added];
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
