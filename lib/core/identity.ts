import { checkType } from './checks';
import { DESCRIPTOR_ANNOTATION } from './descriptor';
import {
  dnsLabel,
  imageRegistry,
  mirrored,
  nameFromId,
  namespaceName,
  type StringMap,
  userAnnotations,
  userLabels,
} from './kubernetes';
import { refuse } from './refusal';

/** The annotation that sets the default container for `kubectl logs` and `kubectl exec`. */
export const DEFAULT_CONTAINER_ANNOTATION = 'kubectl.kubernetes.io/default-container';

/**
 * The label that the ServiceMonitor selects metrics Services by. `app.kubernetes.io/instance` is
 * unsuitable, because Argo CD overwrites it with the Application name.
 */
export const METRICS_LABEL = 'cdk8s-redis-ha/metrics-of';

/**
 * The label with the release name. It keeps selectors from matching the pods of another chart named
 * `redis`, and the CLI uses it to find releases.
 */
export const RELEASE_LABEL = 'cdk8s-redis-ha/release';

/** The label with the release's topology. */
const TOPOLOGY_LABEL = 'cdk8s-redis-ha/topology';

/** What a release's names, labels and annotations are derived from. */
export interface IdentityInputs {
  /** The construct ID, which is the default name. */
  readonly id: string;
  readonly namespace: string | undefined;
  readonly topology: string;
  /** The engine version, for the version label. */
  readonly version: string;
  readonly name?: string;
  readonly imageRegistry?: string;
  readonly labels?: StringMap;
  readonly annotations?: StringMap;
}

/** The metadata of an object. */
export interface ObjectMetadata {
  readonly name: string;
  readonly labels: StringMap;
  readonly annotations?: StringMap;
}

/** A release's validated name, namespace and labels, and the names of its shared objects. */
export class ReleaseIdentity {
  public readonly name: string;
  public readonly namespace: string | undefined;
  public readonly topology: string;
  /** The labels that select all member pods. Immutable after installation. */
  public readonly selectorLabels: StringMap;
  /** The selector labels and the version. Users cannot set them. */
  public readonly versionedLabels: StringMap;
  /** The labels that users cannot set: the selector, version and metrics labels. */
  public readonly reservedLabels: StringMap;
  /** The labels of every object: the selector labels, the version, and the user's labels. */
  public readonly labels: StringMap;
  /** The annotations of every object. */
  public readonly annotations: StringMap;

  private readonly registry: string | undefined;

  /** @throws if a name, label or annotation is invalid or reserved */
  public constructor(inputs: IdentityInputs) {
    const { namespace, imageRegistry: registry } = inputs;
    // The controller-revision-hash label is the StatefulSet name plus 11 characters, and a label
    // value is limited to 63.
    this.name = dnsLabel(
      'name',
      inputs.name ?? nameFromId(inputs.id),
      52,
      'the labels that Kubernetes derives from it',
    );
    checkName(this.name);
    this.namespace = namespace === undefined ? undefined : checkNamespace(namespace);
    this.topology = inputs.topology;
    this.registry = registry === undefined ? undefined : imageRegistry('imageRegistry', registry);
    this.selectorLabels = {
      'app.kubernetes.io/name': 'redis',
      'app.kubernetes.io/instance': this.name,
      'app.kubernetes.io/component': 'database',
      [RELEASE_LABEL]: this.name,
      [TOPOLOGY_LABEL]: this.topology,
    };
    this.versionedLabels = { ...this.selectorLabels, 'app.kubernetes.io/version': inputs.version };
    this.reservedLabels = { ...this.versionedLabels, [METRICS_LABEL]: this.name };
    this.labels = {
      ...userLabels('labels', inputs.labels ?? {}, this.reservedLabels),
      ...this.versionedLabels,
    };
    this.annotations = userAnnotations('annotations', inputs.annotations ?? {}, [
      DEFAULT_CONTAINER_ANNOTATION,
      DESCRIPTOR_ANNOTATION,
    ]);
  }

  public get configMapName(): string {
    return `${this.name}-config`;
  }

  public get headlessServiceName(): string {
    return `${this.name}-headless`;
  }

  /** The name of the Certificate, and of the Secret that cert-manager creates for it. */
  public get certificateName(): string {
    return `${this.name}-tls`;
  }

  public get metricsServiceName(): string {
    return `${this.name}-metrics`;
  }

  /** The labels that select the pods of another component, such as a Job. */
  public componentLabels(component: string): StringMap {
    return { ...this.selectorLabels, 'app.kubernetes.io/component': component };
  }

  /** Applies the registry mirror, if any, to an image. */
  public pulled(image: string): string {
    return mirrored(this.registry, image);
  }

  /** The metadata for one of this release's objects. */
  public metadata(name: string): ObjectMetadata {
    return {
      name,
      labels: this.labels,
      annotations: Object.keys(this.annotations).length > 0 ? this.annotations : undefined,
    };
  }

  /** A Service's hostname, qualified with the namespace if it is known. */
  public hostName(service: string): string {
    return this.namespace === undefined ? service : `${service}.${this.namespace}.svc`;
  }
}

// Hostnames contain the namespace, where a lazy value would become `[object Object]`.
function checkNamespace(namespace: unknown): string {
  checkType('string', 'namespace', namespace);
  return namespaceName('namespace', namespace as string);
}

function checkName(name: string): void {
  if (name !== 'kubernetes') return;
  refuse({
    prop: 'name',
    reason: 'its Service would override KUBERNETES_SERVICE_HOST in every pod of the namespace',
    got: name,
    allowed: 'any other name',
    fix: "set a name like 'redis'",
  });
}
