import {
  DESCRIPTOR_ANNOTATION,
  dnsLabel,
  ifEnabled,
  imageRegistry,
  mirrored,
  nameFromId,
  type ReplicaGroup,
  type StringMap,
  userAnnotations,
  userLabels,
} from '../../core';
import { defaultEngine, type Engine } from '../engine';
import { checkMasterName, checkMembers, checkName, checkNamespace } from './checks';
import { type FailoverSettings, resolveFailover } from './failover';
import type { ReleaseProps } from './release-props';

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
export const TOPOLOGY_LABEL = 'cdk8s-redis-ha/topology';

/** The features that other features must know about. */
interface Features {
  readonly proxy?: { readonly enabled?: boolean };
  readonly passwordlessDiscovery?: boolean;
  readonly migration?: object;
  readonly standby?: object;
}

/** The metadata of an object. */
interface ObjectMetadata {
  readonly name: string;
  readonly labels: StringMap;
  readonly annotations?: StringMap;
}

/**
 * A release's validated names, labels, members, quorum, ports and timings, shared by all modules.
 * It holds no constructs or manifests.
 */
export class Release {
  /** The Redis port. */
  public readonly redisPort = 6379;
  /** The Sentinel port. */
  public readonly sentinelPort = 26379;
  /** The proxy's read port. Its write port is the Redis port. */
  public readonly proxyReplicasPort = 6380;
  /** The ports to which members and clients connect. */
  public readonly ports = [this.redisPort, this.sentinelPort];

  public readonly name: string;
  public readonly namespace: string | undefined;
  public readonly engine: Engine;
  /** The engine image, from the mirror if there is one. */
  public readonly image: string;
  public readonly members: number;
  public readonly masterName: string;
  public readonly failover: FailoverSettings;
  public readonly hasProxy: boolean;
  public readonly passwordlessDiscovery: boolean;
  /** The prop that makes the release replicate from another server, so that it has no master. */
  public readonly follows?: 'migration' | 'standby';
  /** The member pods' selector labels. Immutable after installation. */
  public readonly selectorLabels: StringMap;
  /** The proxy pods' selector labels. */
  public readonly proxyLabels: StringMap;
  /** The selector labels and the version. Users cannot set them. */
  public readonly versionedLabels: StringMap;
  /** The labels that users cannot set: the selector, version and metrics labels. */
  public readonly reservedLabels: StringMap;
  /** The labels of every object: the selector labels, the version, and the user's labels. */
  public readonly labels: StringMap;
  /** The annotations of every object. */
  public readonly annotations: StringMap;

  private readonly registry: string | undefined;

  public constructor(id: string, namespace: string | undefined, props: ReleaseProps & Features) {
    // The controller-revision-hash label is the StatefulSet name plus 11 characters, and a label
    // value is limited to 63.
    this.name = dnsLabel(
      'name',
      props.name ?? nameFromId(id),
      52,
      'the labels that Kubernetes derives from it',
    );
    checkName(this.name);
    this.namespace = namespace === undefined ? undefined : checkNamespace(namespace);
    this.engine = props.engine ?? defaultEngine();
    this.registry =
      props.imageRegistry === undefined
        ? undefined
        : imageRegistry('imageRegistry', props.imageRegistry);
    this.image = this.pulled(this.engine.image);
    this.members = checkMembers(props.members ?? 3);
    this.masterName = checkMasterName(props.masterName ?? this.name);
    this.failover = resolveFailover(this.members, props.failover);
    this.passwordlessDiscovery = props.passwordlessDiscovery ?? false;
    this.hasProxy = ifEnabled(props.proxy) !== undefined;
    this.follows = props.standby ? 'standby' : props.migration && 'migration';

    this.selectorLabels = {
      'app.kubernetes.io/name': 'redis',
      'app.kubernetes.io/instance': this.name,
      'app.kubernetes.io/component': 'database',
      [RELEASE_LABEL]: this.name,
      [TOPOLOGY_LABEL]: 'sentinel',
    };
    this.proxyLabels = this.componentLabels('proxy');
    this.versionedLabels = {
      ...this.selectorLabels,
      'app.kubernetes.io/version': this.engine.version,
    };
    this.reservedLabels = { ...this.versionedLabels, [METRICS_LABEL]: this.name };
    this.labels = {
      ...userLabels('labels', props.labels ?? {}, this.reservedLabels),
      ...this.versionedLabels,
    };
    this.annotations = userAnnotations('annotations', props.annotations ?? {}, [
      DEFAULT_CONTAINER_ANNOTATION,
      DESCRIPTOR_ANNOTATION,
    ]);
  }

  public get group(): ReplicaGroup {
    const { name, memberNames, selectorLabels } = this;
    const ports = { 'tcp-redis': this.redisPort, 'tcp-sentinel': this.sentinelPort };
    return { name, memberNames, selectorLabels, ports };
  }

  public get groups(): ReplicaGroup[] {
    return [this.group];
  }

  /** The members' names in ordinal order. Each is also the name of a pod and a Service. */
  public get memberNames(): string[] {
    return Array.from({ length: this.members }, (_, ordinal) => `${this.name}-${ordinal}`);
  }

  public get configMapName(): string {
    return `${this.name}-config`;
  }

  /**
   * The name of the members' NetworkPolicy and PodDisruptionBudget. The source of a migration may
   * have its own under the release's name, and needs them for as long as it serves clients.
   */
  public get policyName(): string {
    return this.follows === 'migration' ? `${this.name}-migration` : this.name;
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

  /** The name of the proxy's Deployment and ConfigMap. */
  public get proxyName(): string {
    return `${this.name}-proxy`;
  }

  public get proxyMetricsServiceName(): string {
    return `${this.proxyName}-metrics`;
  }

  /** The name of the Service for writes. */
  public get masterServiceName(): string {
    return `${this.name}-master`;
  }

  /** The name of the Service for reads. */
  public get replicasServiceName(): string {
    return `${this.name}-replicas`;
  }

  /** The names of the proxy's Services. */
  public get proxyServiceNames(): string[] {
    return [this.masterServiceName, this.replicasServiceName, this.proxyMetricsServiceName];
  }

  /** The labels that select the pods of the proxy or of a Job. */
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

  /** The metadata for one of the proxy's objects. */
  public proxyMetadata(name: string): ObjectMetadata {
    return { ...this.metadata(name), labels: { ...this.labels, ...this.proxyLabels } };
  }

  /** A Service's hostname, qualified with the namespace if it is known. */
  public hostName(service: string): string {
    return this.namespace === undefined ? service : `${service}.${this.namespace}.svc`;
  }
}
