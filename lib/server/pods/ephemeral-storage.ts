import { formatBytes, type k8s, refuse } from '../../core';
import type { MemberSettings } from './stateful-set';
import { isEmptyDirOnDisk, volumeBytes } from './storage';

/**
 * Kubernetes adds up the ephemeral storage limits of the containers that have one, and evicts a pod
 * whose emptyDir volumes outgrow that sum. Only the limit of the `redis` container is checked
 * against the size of the data, so that one must be part of the sum.
 *
 * @param defaultVolume a size that holds the data files, in bytes
 * @throws if the data is in an emptyDir on disk, and only other containers have a limit
 * @see https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/
 */
export function checkEphemeralStorageLimits(
  { storage, containers, parts }: MemberSettings,
  defaultVolume: number,
): void {
  const [redis, ...others] = containers;
  if (!isEmptyDirOnDisk(storage) || hasLimit(redis)) return;
  const added = parts.flatMap((part) => [
    ...(part.initContainers ?? []),
    ...(part.containers ?? []),
  ]);
  const limited = [...others, ...added].filter(hasLimit);
  if (limited.length === 0) return;
  const names = limited.map(({ name }) => name).join(' and ');
  const prop = 'resources.redis.ephemeralStorageLimit';
  const size = formatBytes(volumeBytes(storage) ?? defaultVolume);
  refuse({
    prop,
    reason:
      'Kubernetes would count the data in the emptyDir against the ephemeral storage limit of ' +
      `${names}, and evict every member once the data outgrows it`,
    allowed: 'a size that holds the data files',
    // For a release file, the subject of the message ends at the first key that the file lacks.
    fix: `set ${prop} to ${size}, or remove the limit of ${names}`,
  });
}

function hasLimit({ resources }: k8s.Container): boolean {
  return resources?.limits?.['ephemeral-storage'] !== undefined;
}
