/** The annotation that sets the default container for `kubectl logs` and `kubectl exec`. */
export const DEFAULT_CONTAINER_ANNOTATION = 'kubectl.kubernetes.io/default-container';

/**
 * The label that the ServiceMonitor selects metrics Services by. `app.kubernetes.io/instance` is
 * unsuitable, because Argo CD overwrites it with the Application name.
 */
export const METRICS_LABEL = 'cdk8s-redis-ha/metrics-of';

/**
 * The label with the release name. It keeps our selectors from matching the pods of a Helm chart
 * that is also named `redis`. The CLI uses it to find releases.
 */
export const RELEASE_LABEL = 'cdk8s-redis-ha/release';

/** The label by which a Service selects pods of different workloads, such as servers and proxies. */
export const ENDPOINT_LABEL = 'cdk8s-redis-ha/endpoint';

/** The label with the release's topology. */
export const TOPOLOGY_LABEL = 'cdk8s-redis-ha/topology';

// Labels that Kubernetes defines.
export const HOST_LABEL = 'kubernetes.io/hostname';
export const ZONE_LABEL = 'topology.kubernetes.io/zone';
export const COMPONENT_LABEL = 'app.kubernetes.io/component';
/** The value of that label on the members. */
export const MEMBER_COMPONENT = 'database';
export const INSTANCE_LABEL = 'app.kubernetes.io/instance';
export const VERSION_LABEL = 'app.kubernetes.io/version';

/** The pattern of a label's value, and of its key without the prefix: `my-app_1.0`. */
export const LABEL_WORD = '[a-zA-Z0-9]([\\w.-]{0,61}[a-zA-Z0-9])?';

/** Labels or annotations as in `metadata`. */
export type StringMap = { [key: string]: string };

/** Whether a string is a valid label value. */
export function isLabelValue(value: string): boolean {
  return new RegExp(`^(${LABEL_WORD})?$`).test(value);
}
