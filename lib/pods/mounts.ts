import { posix } from 'node:path';
import type { k8s } from '../kubernetes';
import { firstRepeated, refuse } from '../refusal';

/** The volumes of the release. */
export const RESERVED_VOLUMES = ['config', 'data', 'run', 'auth', 'tls'];
const RESERVED_PATHS = ['/', '/data', '/etc/redis', '/run/redis', '/run/secrets/redis', '/run/tls'];

/**
 * Checks the mounts that a user adds to a container of the release.
 *
 * @param volumes the names of the volumes of the pod
 * @throws if the release or another element has the same path, or a mount has no volume
 */
export function checkMounts(prop: string, mounts: k8s.VolumeMount[], volumes: string[]): void {
  const paths = mounts.map((mount) => posix.join('/', mount.mountPath).replace(/\/$/, '') || '/');
  const taken = paths.findIndex(
    (path) => RESERVED_PATHS.includes(path) || path.startsWith('/etc/redis/'),
  );
  if (taken >= 0) {
    refuse({
      prop: `${prop}[${taken}].mountPath`,
      reason: 'the release mounts a volume at this path',
      got: paths[taken],
      allowed: `every path but ${RESERVED_PATHS.join(', ')}`,
      fix: 'mount the volume at another path',
    });
  }
  const repeated = firstRepeated(paths);
  if (repeated >= 0) {
    refuse({
      prop: `${prop}[${repeated}].mountPath`,
      reason: 'another mount has this path',
      got: paths[repeated],
      allowed: 'every path once',
      fix: 'mount one of the volumes at another path',
    });
  }
  const missing = mounts.findIndex((mount) => !volumes.includes(mount.name));
  if (missing < 0) return;
  refuse({
    prop: `${prop}[${missing}].name`,
    reason: 'the pod has no volume of this name',
    got: mounts[missing].name,
    allowed: volumes.join(', '),
    fix: 'add the volume to pod.volumes',
  });
}
