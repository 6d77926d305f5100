import { checkFormat, checkType } from './checks';
import {
  applyMirror,
  COMPONENT_LABEL,
  INSTANCE_LABEL,
  MEMBER_COMPONENT,
  nameFromId,
  RELEASE_LABEL,
  type StringMap,
  TOPOLOGY_LABEL,
} from './kubernetes';

/** What a release's names, labels and annotations are derived from. */
export interface IdentityInputs {
  /** The construct ID, which is the default name. */
  readonly id: string;
  readonly namespace: string | undefined;
  readonly topology: string;
  readonly name?: string;
  readonly imageRegistry?: string;
  readonly labels?: StringMap;
  readonly annotations?: StringMap;
}

/** The metadata of an object. */
export interface ObjectMetadata {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly labels: StringMap;
  readonly annotations?: StringMap;
}

/** The labels that Kubernetes recommends, with the values that a release's members have. */
export function recommendedLabels(name: string): StringMap {
  return {
    'app.kubernetes.io/name': 'redis',
    [INSTANCE_LABEL]: name,
    [COMPONENT_LABEL]: MEMBER_COMPONENT,
  };
}

/** A release's validated name, namespace and labels, and the names of its shared objects. */
export class ReleaseIdentity {
  public readonly name: string;
  public readonly namespace: string | undefined;
  public readonly topology: string;
  /** The labels that select all member pods. Immutable after installation. */
  public readonly selectorLabels: StringMap;
  /** The labels of every object: the selector labels and the user's labels. */
  public readonly labels: StringMap;
  /** The annotations of every object. */
  public readonly annotations: StringMap;

  private readonly imageRegistry: string | undefined;

  /** @throws if the name or the namespace is invalid */
  public constructor(inputs: IdentityInputs) {
    this.name = inputs.name ?? nameFromId(inputs.id);
    checkFormat('releaseName', 'name', this.name);
    checkNamespace(inputs.namespace);
    this.namespace = inputs.namespace;
    this.topology = inputs.topology;
    this.imageRegistry = inputs.imageRegistry;
    this.selectorLabels = {
      ...recommendedLabels(this.name),
      [RELEASE_LABEL]: this.name,
      [TOPOLOGY_LABEL]: this.topology,
    };
    this.labels = { ...inputs.labels, ...this.selectorLabels };
    this.annotations = inputs.annotations ?? {};
  }

  public get configMapName(): string {
    return `${this.name}-config`;
  }

  public get scriptsConfigMapName(): string {
    return `${this.name}-scripts`;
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
    return { ...this.selectorLabels, [COMPONENT_LABEL]: component };
  }

  /** Applies the registry mirror, if any, to an image. */
  public mirroredImage(image: string): string {
    return applyMirror(this.imageRegistry, image);
  }

  /** The metadata for one of this release's objects. */
  public metadata(name: string, annotations = this.annotations): ObjectMetadata {
    return {
      name,
      namespace: this.namespace,
      labels: this.labels,
      annotations: Object.keys(annotations).length > 0 ? annotations : undefined,
    };
  }

  /** A Service's hostname, qualified with the namespace if it is known. */
  public hostName(service: string): string {
    return this.namespace === undefined ? service : `${service}.${this.namespace}.svc`;
  }
}

/**
 * The namespace may come from the cdk8s chart instead of the props, so its type is still unchecked.
 * A cdk8s `Lazy`, for example, would become `[object Object]` in a hostname.
 */
function checkNamespace(namespace: unknown): void {
  if (namespace === undefined) return;
  checkType('string', 'namespace', namespace);
  checkFormat('namespace', 'namespace', namespace);
}
