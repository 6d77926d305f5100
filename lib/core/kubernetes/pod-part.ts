import type { k8s } from './k8s';
import type { StringMap } from './labels';

/**
 * What a feature adds to the member pods, such as the password volume, the exporter or a user's
 * sidecar. The pod gets the additions of all parts, in the order of the parts.
 */
export interface PodPart {
  readonly initContainers?: k8s.Container[];
  /** Additional containers, next to the ones that run the servers. */
  readonly containers?: k8s.Container[];
  readonly volumes?: k8s.Volume[];
  /** Mounts for every container that runs the release's scripts. */
  readonly memberMounts?: k8s.VolumeMount[];
  /** Environment variables for every container that runs the release's scripts. */
  readonly memberEnv?: k8s.EnvVar[];
  /** Environment variables for the `redis` container only. */
  readonly redisEnv?: k8s.EnvVar[];
  /** Mounts for the `redis` container only. */
  readonly redisMounts?: k8s.VolumeMount[];
  /**
   * The script that a container runs instead of its default one, by container name. For example,
   * `{ redis: 'other.sh' }` would replace `init.sh`.
   */
  readonly scripts?: { readonly [container: string]: string | undefined };
  /** Additional files for the members' ConfigMaps. Their names must be new. */
  readonly files?: StringMap;
  /** The text that replaces the README in the members' ConfigMap. */
  readonly readme?: string;
  /** Egress rules for the members' NetworkPolicy. */
  readonly egress?: k8s.NetworkPolicyEgressRule[];
}
