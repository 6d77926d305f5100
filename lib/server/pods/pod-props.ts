import type { Duration } from 'cdk8s';
import type { INamedSecret, k8s } from '../../core';
import type { ProbesProps } from './probe-props';
import type { SecurityContextProps } from './security-context';

/** The props that the library and the chart copy to the spec of every pod, under the same name. */
export const POD_SPEC_FIELDS = ['serviceAccountName', 'runtimeClassName', 'hostAliases'] as const;

/** Pod customization: metadata, image pulls, security context, volumes and extra containers. */
export interface RedisPodProps {
  /**
   * Labels for all of the release's pods, including those of proxies and Jobs.
   *
   * @default - none
   * @limit labels
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
   */
  readonly labels?: { [key: string]: string };

  /**
   * Annotations for all of the release's pods, including those of proxies and Jobs.
   *
   * @default - none
   * @limit annotations
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/
   */
  readonly annotations?: { [key: string]: string };

  /**
   * Labels for the member pods only. They override those in `labels`.
   *
   * @default - none
   * @limit labels
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/
   */
  readonly memberLabels?: { [key: string]: string };

  /**
   * Annotations for the member pods only, such as `prometheus.io/scrape`. They override those in
   * `annotations`.
   *
   * @default - none
   * @limit annotations
   * @see https://kubernetes.io/docs/concepts/overview/working-with-objects/annotations/
   */
  readonly memberAnnotations?: { [key: string]: string };

  /**
   * The timings of the probes in the member pods, except those of exporters and sidecars.
   *
   * @default - a server is restarted if it hangs for a minute, and unready after 20s out of sync
   * @see https://kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes/
   */
  readonly probes?: ProbesProps;

  /**
   * The Secrets with credentials for private registries.
   *
   * @default - none
   * @see https://kubernetes.io/docs/tasks/configure-pod-container/pull-image-private-registry/
   */
  readonly imagePullSecrets?: (INamedSecret | string)[];

  /**
   * The image pull policy.
   *
   * @default - the Kubernetes default: IfNotPresent, or Always for the `latest` tag
   * @see https://kubernetes.io/docs/concepts/containers/images/#image-pull-policy
   */
  readonly imagePullPolicy?: PullPolicy;

  /**
   * The name of an existing ServiceAccount for all member, proxy and Job pods. Its API token is not
   * mounted, because the release never calls the Kubernetes API.
   *
   * @default - the namespace's `default` ServiceAccount
   * @limit objectName
   * @see https://kubernetes.io/docs/concepts/security/service-accounts/
   */
  readonly serviceAccountName?: string;

  /**
   * The name of an existing RuntimeClass for all of the release's pods.
   *
   * @default - the cluster's default container runtime
   * @limit objectName
   * @see https://kubernetes.io/docs/concepts/containers/runtime-class/
   */
  readonly runtimeClassName?: string;

  /**
   * Additional entries for `/etc/hosts` in all of the release's pods.
   *
   * @default - none
   * @limit { field: ip, format: ipAddress },
   * { field: hostnames, pattern: '^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$', reason: not a valid hostname,
   *   allowed: lowercase DNS names, fix: write it like store.example.com }
   * @see https://kubernetes.io/docs/tasks/network/customize-hosts-file-for-pods/
   */
  readonly hostAliases?: k8s.HostAlias[];

  /**
   * The user and group that the containers run as.
   *
   * @default - user and group 999
   */
  readonly securityContext?: SecurityContextProps;

  /**
   * How long a member pod may take to shut down before Kubernetes kills it. If the data does not
   * outlive its pods, the last member that has it waits almost this long for a new one to copy it.
   *
   * @default - 60s. With several members and no PVCs or no persistence, 120s plus 1s for each
   * 10 MiB of `maxmemory`, up to an hour
   * @limit { minimum: 60s,
   *   reason: 'the pod would be killed before its replicas catch up, and acknowledged writes would
   *     be lost' }
   * @see https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
   */
  readonly terminationGracePeriod?: Duration | string;

  /**
   * Additional environment variables for the `redis` container.
   *
   * @default - none
   * @limit variables,
   * { field: name, noneOf: [MEMBERS, NODE_ZONE, POD_NAME],
   *   allowed: 'any name except MEMBERS, NODE_ZONE, POD_NAME',
   *   reason: the release already has a variable with this name,
   *   fix: give the variable another name },
   * { field: name, except: ^(REDIS|VALKEY)CLI_, literal: true,
   *   reason: "the release's scripts call the command-line client, which would read this variable
   *     and fail to log in", allowed: any name that does not begin with REDISCLI_ or VALKEYCLI_,
   *   fix: 'leave it out, and run authenticated commands with kubectl exec POD -c redis -- sh
   *     /etc/redis/cli.sh COMMAND' }
   * @constraint unique names
   * @see https://kubernetes.io/docs/tasks/inject-data-application/define-environment-variable-container/
   */
  readonly env?: k8s.EnvVar[];

  /**
   * Additional pod volumes.
   *
   * @default - none
   * @limit volumes,
   * { field: name, noneOf: [config, data, run, auth, tls, source],
   *   reason: the release already has a volume with this name,
   *   allowed: 'any name except config, data, run, auth, tls, source',
   *   fix: give the volume another name }
   * @constraint unique names
   * @see https://kubernetes.io/docs/concepts/storage/volumes/
   */
  readonly volumes?: k8s.Volume[];

  /**
   * Additional volume mounts for the `redis` container.
   *
   * @default - none
   * @constraint existing pod volumes; unique paths not used by the release
   * @see https://kubernetes.io/docs/concepts/storage/volumes/
   */
  readonly volumeMounts?: k8s.VolumeMount[];

  /**
   * Init containers for the member pods. A container without a security context gets one that meets
   * the `restricted` Pod Security Standard.
   *
   * @default - none
   * @limit containers
   * @constraint unique names not used by the release
   * @see https://kubernetes.io/docs/concepts/workloads/pods/init-containers/
   */
  readonly initContainers?: k8s.Container[];

  /**
   * Sidecar containers for the member pods. A container without a security context gets one that
   * meets the `restricted` Pod Security Standard.
   *
   * @default - none
   * @limit containers
   * @constraint unique names not used by the release
   * @see https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
   */
  readonly sidecars?: k8s.Container[];
}

/** An image pull policy. */
export enum PullPolicy {
  /** Pull the image every time a container starts. */
  ALWAYS = 'Always',
  /** Pull the image only if it is not already on the node. */
  IF_NOT_PRESENT = 'IfNotPresent',
  /** Never pull. The image must already be on the node. */
  NEVER = 'Never',
}
