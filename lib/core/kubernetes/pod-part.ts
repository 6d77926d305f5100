import type { k8s } from './k8s';
import type { StringMap } from './labels';

/**
 * What a feature adds to the member pods, such as the password volume, the exporter or a user's
 * sidecar. The StatefulSet preserves the order of parts.
 */
export interface PodPart {
  readonly initContainers?: k8s.Container[];
  /** Containers besides `redis` and `sentinel`. */
  readonly containers?: k8s.Container[];
  readonly volumes?: k8s.Volume[];
  /** Mounts for both the `redis` and `sentinel` containers. */
  readonly memberMounts?: k8s.VolumeMount[];
  /** Environment variables for both the `redis` and `sentinel` containers. */
  readonly memberEnv?: k8s.EnvVar[];
  /** Environment variables for the `redis` container only. */
  readonly redisEnv?: k8s.EnvVar[];
  /** Mounts for the `redis` container only. */
  readonly redisMounts?: k8s.VolumeMount[];
  /**
   * Replacement startup scripts. A Sentinel script may delay Sentinel indefinitely, so that
   * container then has no probes.
   */
  readonly scripts?: { readonly redis: string; readonly sentinel?: string };
  /** Files for the members' ConfigMap. */
  readonly files?: StringMap;
  /** Egress rules for the members' NetworkPolicy. */
  readonly egress?: k8s.NetworkPolicyEgressRule[];
}
