import type { Duration } from 'cdk8s';
import type { INamedSecret, k8s } from '../kubernetes';
import type { SecurityContextProps } from './security-context';

/** What you add to the pods of the members, how nodes pull their images, and the user that they run as. */
export interface RedisPodProps {
  /**
   * Labels for the pods only.
   *
   * @default - none
   * @constraint none of the labels `app.kubernetes.io/...` that the release sets
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations for the pods only.
   *
   * @default - none
   * @constraint not `kubectl.kubernetes.io/default-container`
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/
   */
  readonly annotations?: { [key: string]: string };

  /**
   * The Secrets with the credentials of private registries.
   *
   * @default - none
   * @see https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/
   */
  readonly imagePullSecrets?: (INamedSecret | string)[];

  /**
   * When the nodes pull the images.
   *
   * @default - the default of Kubernetes: IfNotPresent, or Always for the tag `latest`
   * @see https://kubernetes.io/docs/concepts/containers/images/#image-pull-policy
   */
  readonly imagePullPolicy?: PullPolicy;

  /**
   * The name of an existing ServiceAccount for all pods of the release: members, proxies and Jobs.
   * Its API token is not mounted, because the release never calls the Kubernetes API.
   *
   * @default - the ServiceAccount `default` of the namespace
   * @see https://kubernetes.io/docs/concepts/security/service-accounts/
   */
  readonly serviceAccountName?: string;

  /**
   * The user and the group of the processes.
   *
   * @default - user and group 999
   */
  readonly securityContext?: SecurityContextProps;

  /**
   * The time after which Kubernetes kills a pod that does not stop.
   *
   * @default '60s'
   * @constraint whole seconds, at least 60s: a master waits for its replicas, up to 45 seconds, and its Sentinel for the
   * failover
   * @see https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
   */
  readonly terminationGracePeriod?: Duration | string;

  /**
   * Additional environment variables of the container `redis`.
   *
   * @default - none
   * @constraint every name once, none that the scripts read, none that begins with `REDISCLI_` or `VALKEYCLI_`
   * @see https://kubernetes.io/docs/tasks/inject-data-application/define-environment-variable-container/
   */
  readonly env?: k8s.EnvVar[];

  /**
   * Additional volumes of the pods.
   *
   * @default - none
   * @constraint every name once, none of the release's volumes
   * @see https://kubernetes.io/docs/concepts/storage/volumes/
   */
  readonly volumes?: k8s.Volume[];

  /**
   * Additional volume mounts of the container `redis`.
   *
   * @default - none
   * @constraint of a volume of the pod, every path once, none of the release's mount paths
   * @see https://kubernetes.io/docs/concepts/storage/volumes/
   */
  readonly volumeMounts?: k8s.VolumeMount[];

  /**
   * Init containers, which run before the members start. A container without a security context gets one that passes Pod
   * Security `restricted`.
   *
   * @default - none
   * @constraint every name once, none of the release's containers
   * @see https://kubernetes.io/docs/concepts/workloads/pods/init-containers/
   */
  readonly initContainers?: k8s.Container[];

  /**
   * Additional containers of the pods. A container without a security context gets one that passes Pod Security
   * `restricted`.
   *
   * @default - none
   * @constraint every name once, none of the release's containers
   * @see https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
   */
  readonly sidecars?: k8s.Container[];
}

/** When a node pulls an image. */
export enum PullPolicy {
  /** Every time a container starts. */
  ALWAYS = 'Always',
  /** Only if the node does not have the image. */
  IF_NOT_PRESENT = 'IfNotPresent',
  /** Never: the node must have the image. */
  NEVER = 'Never',
}
