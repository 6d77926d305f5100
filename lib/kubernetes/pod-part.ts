import type { k8s } from './k8s';
import type { StringMap } from './labels';

/**
 * An addition of a feature to the pods: the volume with the passwords, the exporter, a sidecar of
 * the user. The StatefulSet keeps their order.
 */
export interface PodPart {
  readonly initContainers?: k8s.Container[];
  /** Containers besides `redis` and `sentinel`. */
  readonly containers?: k8s.Container[];
  readonly volumes?: k8s.Volume[];
  /** Mounts of both containers, `redis` and `sentinel`. */
  readonly memberMounts?: k8s.VolumeMount[];
  /** Variables of both containers, `redis` and `sentinel`. */
  readonly memberEnv?: k8s.EnvVar[];
  /** Variables of the container `redis` only. */
  readonly redisEnv?: k8s.EnvVar[];
  /** Mounts of the container `redis` only. */
  readonly redisMounts?: k8s.VolumeMount[];
  /**
   * Scripts that start the containers in place of the usual ones. A script for Sentinel may start
   * it much later, so that container then has no probes.
   */
  readonly scripts?: { readonly redis: string; readonly sentinel?: string };
  /** Files of the members' ConfigMap. */
  readonly files?: StringMap;
  /** Rules of the members' NetworkPolicy. */
  readonly egress?: k8s.NetworkPolicyEgressRule[];
}
