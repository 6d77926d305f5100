import { posix } from 'node:path';
import { type k8s, type PodPart, refuse } from '../core';

/** What a Job's own Redis needs to load the modules that the members get from `pod.volumes`. */
export interface ModuleVolumes {
  readonly volumes: k8s.Volume[];
  readonly mounts: k8s.VolumeMount[];
  /** The user's init containers that fill those volumes. */
  readonly initContainers: k8s.Container[];
}

/** The volume and container names that backup and restore Jobs already use. */
const TAKEN = ['backup', 'restore', 'upload', 'download', 'store', 'authority', 'cluster'];

const contains = (directory: string, file: string) =>
  !posix.relative(directory, posix.resolve('/data', file)).startsWith('..');

/**
 * Selects the user's volumes, mounts and init containers that provide module files.
 *
 * @param files the paths of all modules
 * @param extras what the user adds to the members
 * @throws if a module depends on a volume that only a member has, or a name is taken in the Job
 */
export function moduleVolumes(
  component: string,
  files: readonly string[],
  extras: PodPart,
): ModuleVolumes {
  const mounts = (extras.redisMounts ?? []).filter(({ mountPath }) =>
    files.some((file) => contains(mountPath, file)),
  );
  const initContainers = (extras.initContainers ?? []).filter(
    ({ volumeMounts = [], restartPolicy }) =>
      restartPolicy === undefined &&
      volumeMounts.some(({ name }) => mounts.some((mount) => mount.name === name)),
  );
  const needed = [
    ...mounts,
    ...initContainers.flatMap(({ volumeMounts = [] }) => volumeMounts),
  ].map(({ name }) => name);
  const volumes = (extras.volumes ?? []).filter(({ name }) => needed.includes(name));

  const isOnDataVolume = (file: string) =>
    contains('/data', file) && !mounts.some(({ mountPath }) => contains(mountPath, file));
  const missing = files.some(isOnDataVolume)
    ? 'data'
    : needed.find((name) => !volumes.some((volume) => volume.name === name));
  if (missing !== undefined)
    refuse({
      prop: component,
      reason:
        "its Job loads the release's modules, and one of them needs a volume that only members " +
        'have',
      got: missing,
      allowed: 'modules in the image, or on a volume from pod.volumes',
      fix:
        'put the module on a volume from pod.volumes, ' +
        'and mount only those in its init container',
    });
  const taken = [...volumes, ...initContainers].find(({ name }) => TAKEN.includes(name));
  if (taken !== undefined)
    refuse({
      prop: component,
      reason: "its Job needs a module's volume or init container, but already uses that name",
      got: taken.name,
      allowed: `any name except ${TAKEN.join(', ')}`,
      fix: 'rename it in pod.volumes or pod.initContainers',
    });
  return { volumes, mounts, initContainers };
}
