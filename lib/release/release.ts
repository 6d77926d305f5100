import { defaultEngine, type Engine } from '../engine';
import {
  dnsLabel,
  imageRegistry,
  mirrored,
  nameFromId,
  type StringMap,
  userAnnotations,
  userLabels,
} from '../kubernetes';
import { checkMasterName, checkMembers, checkName, checkNamespace } from './checks';
import { type FailoverSettings, resolveFailover } from './failover';
import type { ReleaseProps } from './release-props';

/** The annotation by which `kubectl logs` and `kubectl exec` select a container. */
export const DEFAULT_CONTAINER_ANNOTATION = 'kubectl.kubernetes.io/default-container';

/**
 * The label by which the ServiceMonitor selects the metrics Service. `app.kubernetes.io/instance`
 * does not work for this, because Argo CD overwrites it with the name of its Application.
 */
export const METRICS_LABEL = 'redis-sentinel/metrics-of';

/**
 * The label with the name of the release. It keeps the selectors from matching the pods of another
 * chart that is also named `redis`, and the command line finds releases by it.
 */
export const RELEASE_LABEL = 'redis-sentinel/release';

/** The metadata of an object. */
interface ObjectMetadata {
  readonly name: string;
  readonly labels: StringMap;
  readonly annotations?: StringMap;
}

/**
 * What all modules need to know of a release: names, labels, members, quorum, ports and timings,
 * derived from the props and checked. It has no constructs and no manifests.
 */
export class Release {
  /** The port of Redis. */
  public readonly redisPort = 6379;
  /** The port of Sentinel. */
  public readonly sentinelPort = 26379;
  /** The port of the proxies for reads. Their port for writes is the port of Redis. */
  public readonly proxyReplicasPort = 6380;
  /** The ports to which members and clients connect. */
  public readonly ports = [this.redisPort, this.sentinelPort];

  public readonly name: string;
  public readonly namespace: string | undefined;
  public readonly engine: Engine;
  /** The image of the server, from the mirror if there is one. */
  public readonly image: string;
  public readonly members: number;
  public readonly masterName: string;
  public readonly failover: FailoverSettings;
  /**
   * The labels by which Services and the StatefulSet select pods. They cannot change on an
   * installed release.
   */
  public readonly selectorLabels: StringMap;
  /** The labels by which Services and the Deployment select the pods of the proxy. */
  public readonly proxyLabels: StringMap;
  /** The selector labels and the version. Users cannot set them. */
  public readonly versionedLabels: StringMap;
  /**
   * The labels that users cannot set on objects: the selector labels, the version, and the label of
   * the metrics Services.
   */
  public readonly reservedLabels: StringMap;
  /** The labels of every object: the selector labels, the version, and the user's labels. */
  public readonly labels: StringMap;
  /** The annotations of every object. */
  public readonly annotations: StringMap;

  private readonly registry: string | undefined;

  public constructor(id: string, namespace: string | undefined, props: ReleaseProps) {
    // 52: the label controller-revision-hash of a StatefulSet is the name, a dash and ten
    // characters, and a label has at most 63 characters.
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

    this.selectorLabels = {
      'app.kubernetes.io/name': 'redis',
      'app.kubernetes.io/instance': this.name,
      'app.kubernetes.io/component': 'database',
      [RELEASE_LABEL]: this.name,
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
    ]);
  }

  /** The names of the members in ordinal order, which are the names of their pods and Services. */
  public get memberNames(): string[] {
    return Array.from({ length: this.members }, (_, ordinal) => `${this.name}-${ordinal}`);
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

  /** The name of the Deployment of the proxy, and of its ConfigMap. */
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

  /** The names of the Services that lead to the proxy. */
  public get proxyServiceNames(): string[] {
    return [this.masterServiceName, this.replicasServiceName, this.proxyMetricsServiceName];
  }

  /** The labels that select the pods of the proxy or of a Job. */
  public componentLabels(component: string): StringMap {
    return { ...this.selectorLabels, 'app.kubernetes.io/component': component };
  }

  /** An image of the release, from the mirror if there is one. */
  public pulled(image: string): string {
    return mirrored(this.registry, image);
  }

  /** The metadata of an object of this release. */
  public metadata(name: string): ObjectMetadata {
    return {
      name,
      labels: this.labels,
      annotations: Object.keys(this.annotations).length > 0 ? this.annotations : undefined,
    };
  }

  /** The metadata of an object of the proxy. */
  public proxyMetadata(name: string): ObjectMetadata {
    return { ...this.metadata(name), labels: { ...this.labels, ...this.proxyLabels } };
  }

  /**
   * The host name of a Service of this release, which also works in other namespaces if the
   * namespace is known.
   */
  public hostName(service: string): string {
    return this.namespace === undefined ? service : `${service}.${this.namespace}.svc`;
  }
}
