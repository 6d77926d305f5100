import type { k8s } from '../../core';
import { refuse } from '../../core';

/**
 * The user and group that the containers run as. The release's containers meet the `restricted` Pod
 * Security Standard with any of these settings.
 */
export interface SecurityContextProps {
  /**
   * The user ID of all processes. 999 is the `redis` user in the official Debian images, but any
   * non-root ID works.
   *
   * @default 999
   * @limit { minimum: 1, reason: running as root violates the restricted Pod Security Standard }
   * @see https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
   */
  readonly runAsUser?: number;

  /**
   * The group ID of all processes, also used as the volumes' `fsGroup`.
   *
   * @default - the same as `runAsUser`
   * @limit { minimum: 1, reason: the processes do not need the root group }
   * @see https://kubernetes.io/docs/tasks/configure-pod-container/security-context/
   */
  readonly runAsGroup?: number;

  /**
   * Whether the platform assigns the user and group IDs. OpenShift takes them from the namespace's
   * range and rejects pods with fixed IDs.
   *
   * @default false
   * @constraint only without `runAsUser` and `runAsGroup`
   */
  readonly assignedByPlatform?: boolean;
}

const DEFAULT_USER = 999;

/** The user and group IDs; empty if the platform assigns them. */
export interface UserIds {
  readonly runAsUser?: number;
  readonly runAsGroup?: number;
  readonly fsGroup?: number;
}

/** The security context of a pod. */
export function podSecurityContext(ids: UserIds): k8s.PodSecurityContext {
  return {
    ...ids,
    runAsNonRoot: true,
    // Changing the ownership of all files takes minutes on a large volume, so do it only if the
    // volume's root has the wrong group.
    fsGroupChangePolicy: 'OnRootMismatch',
    seccompProfile: { type: 'RuntimeDefault' },
  };
}

/** The security context of the release's own containers. */
export function containerSecurityContext(): k8s.SecurityContext {
  return { ...restrictedContext(), readOnlyRootFilesystem: true };
}

/**
 * The minimum for the `restricted` Pod Security Standard. Used for the user's containers, which may
 * need a writable root file system.
 */
export function restrictedContext(): k8s.SecurityContext {
  return { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } };
}

/**
 * The security context for a container injected into an application's pod. It includes the
 * pod-level settings, which that pod may lack.
 */
export function applicationSecurityContext({
  runAsUser,
  runAsGroup,
}: UserIds): k8s.SecurityContext {
  return {
    ...containerSecurityContext(),
    runAsUser,
    runAsGroup,
    runAsNonRoot: true,
    seccompProfile: { type: 'RuntimeDefault' },
  };
}

/**
 * Resolves the user and group IDs.
 *
 * @param path the path of the prop
 * @throws if an ID is set although the platform assigns the IDs
 */
export function resolveUserIds(path: string, props: SecurityContextProps = {}): UserIds {
  if (props.assignedByPlatform) {
    checkIdUnset(path, props, 'runAsUser');
    checkIdUnset(path, props, 'runAsGroup');
    return {};
  }
  const { runAsUser = DEFAULT_USER, runAsGroup = runAsUser } = props;
  return { runAsUser, runAsGroup, fsGroup: runAsGroup };
}

function checkIdUnset(
  path: string,
  props: SecurityContextProps,
  id: 'runAsUser' | 'runAsGroup',
): void {
  if (props[id] === undefined) return;
  refuse({
    prop: `${path}.${id}`,
    reason: 'the platform assigns the IDs',
    got: props[id],
    allowed: `${id} without assignedByPlatform`,
    fix: `leave ${id} or assignedByPlatform out`,
  });
}
