// Changes the user's own workloads for `connect()` and `allowFrom()`. A cdk8s object's spec cannot
// be edited once it is constructed, so cdk8s resolvers make the changes at synth.

import { ApiObject, App, Names, type ResolutionContext } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import {
  isLabelValue,
  isPartOfRelease,
  k8s,
  type Refusal,
  refusalText,
  refuse,
  type StringMap,
} from '../core';
import { plusPodSelector } from './cdk8s-plus';
import { isWaitScript } from './wait-script';

/** The pod label that identifies a Job, or a workload that was not made with cdk8s-plus. */
export const CLIENT_LABEL = 'cdk8s-redis-ha/client';

// The few fields of a workload's manifest that this file reads.

interface Named {
  readonly name: string;
}

interface Container extends Named {
  readonly command?: string[];
  readonly restartPolicy?: string;
  readonly env?: Named[];
}

interface PodSpec {
  readonly initContainers?: Container[];
  readonly containers?: Container[];
  readonly volumes?: Named[];
}

interface PodTemplate {
  readonly metadata?: { readonly labels?: StringMap };
  readonly spec?: PodSpec;
}

/** What `connect()` adds to a workload's pods. */
export interface PodAdditions {
  readonly env: k8s.EnvVar[];
  /** The names of the containers that get `env`; by default, `defaultClientNames()`. */
  readonly containers?: string[];
  /** The init container that waits for the master, if the user asked for one. */
  readonly waitContainer?: k8s.Container;
}

/** An application's Deployment, Job or other workload, from cdk8s-plus, `k8s` or YAML. */
export class Workload {
  public readonly object: ApiObject;
  /** Selects the pods of this workload and no others, within its namespace. */
  public readonly selector: k8s.LabelSelector;
  private readonly templatePath: string[];

  /**
   * @param method the public method that was called, for error messages
   * @throws if the construct is not a single Kubernetes object. If the object has no pods, synth
   * fails later.
   */
  public constructor(
    private readonly method: string,
    public readonly construct: IConstruct,
  ) {
    this.object = requireApiObject(method, construct);
    this.templatePath = podTemplatePath(this.object.kind);
    // cdk8s-plus gives each workload a unique pod label. Any other workload gets one from us, and so
    // does every Job, because `diff` recognizes it by that label in a NetworkPolicy.
    const plusSelector = this.object.kind === 'Job' ? undefined : plusPodSelector(construct);
    this.selector = plusSelector ?? { matchLabels: this.addClientLabel() };
    this.validateAtSynth(() => this.validatePods());
  }

  /**
   * Adds environment variables to the pods, and prepends the init container, if there is one.
   *
   * @throws at synth, if a container does not exist or already has one of the variables
   */
  public add(additions: PodAdditions): void {
    const waitContainer = additions.waitContainer && this.adaptContainer(additions.waitContainer);
    this.changeAtSynth<PodSpec>([...this.templatePath, 'spec'], (spec) =>
      withAdditions(spec, { ...additions, waitContainer }),
    );
    for (const { name } of additions.waitContainer?.volumeMounts ?? [])
      this.validateAtSynth(() => this.validateVolume(name));
  }

  /** Unwraps the container's quantities, unless the object's class will do that itself. */
  private adaptContainer(container: k8s.Container): k8s.Container {
    if (this.unwrapsQuantities()) return container;
    return k8s.toJson_Container(container) as k8s.Container;
  }

  /**
   * Whether the object's class turns a `Quantity` into its value, after the resolvers have run. A
   * class from `cdk8s import` does that only where the schema declares a quantity, which many CRDs
   * do not. Its static `manifest()` makes the same conversion, so we try that on a sample.
   */
  private unwrapsQuantities(): boolean {
    const objectClass = this.object.constructor as { manifest?(props: object): object };
    if (typeof objectClass.manifest !== 'function') return false;
    const resources = { limits: { memory: k8s.Quantity.fromString('1Mi') } };
    let sample: object = { spec: { initContainers: [{ resources }] } };
    for (const key of [...this.templatePath].reverse()) sample = { [key]: sample };
    return JSON.stringify(objectClass.manifest(sample)).includes('"memory":"1Mi"');
  }

  /** Returns an error message if the pods lack the volume that the init container mounts. */
  private validateVolume(wanted: string): string[] {
    const volumes = (this.renderPodTemplate()?.spec?.volumes ?? []).map(({ name }) => name);
    if (volumes.includes(wanted)) return [];
    const volumeList = volumes.join(', ');
    return [
      refusalText({
        prop: 'connect.certificate',
        reason: `${this.object.node.path} has no volume with this name`,
        got: wanted,
        allowed: volumeList === '' ? "one of the pod's volumes" : volumeList,
        fix:
          'add a volume with the client certificate, ' +
          "and mount it in the application's container",
      }),
    ];
  }

  /**
   * Gives the pods a label that only they have, and returns it. The workload's existing labels
   * cannot serve as a selector: it may have none, or share them with other pods. The Deployment
   * `web` gets `cdk8s-redis-ha/client: deployment.web`.
   */
  private addClientLabel(): StringMap {
    const { kind, name, metadata } = this.object;
    const readable = `${kind.toLowerCase()}.${name}`;
    const value = isLabelValue(readable) ? readable : Names.toLabelValue(this.object);
    if (kind === 'Pod') metadata.addLabel(CLIENT_LABEL, value);
    else this.changeAtSynth<PodTemplate>(this.templatePath, (pod) => withClientLabel(pod, value));
    return { [CLIENT_LABEL]: value };
  }

  /**
   * Changes a field of the user's object at synth, with a cdk8s resolver. The change therefore
   * covers containers that are added after `connect()`, and the user's JSON patches apply on top.
   */
  private changeAtSynth<T extends object>(path: string[], change: (value: T) => T): void {
    // cdk8s calls the resolvers again for a replaced value, so the result is marked as changed. The
    // mark is a symbol, which cdk8s leaves out of the manifest.
    const changed = Symbol('changed');
    const resolve = (context: ResolutionContext) => {
      const isTarget = context.obj === this.object && context.key.join('/') === path.join('/');
      if (!isTarget || context.value[changed]) return;
      context.replaceValue({ ...change(context.value), [changed]: true });
    };
    App.of(this.object).resolvers.push({ resolve });
  }

  /**
   * Adds a validation that, once it has passed, runs again only after a new JSON patch. cdk8s
   * validates the whole app for each chart, and rendering every workload that often is very slow.
   */
  private validateAtSynth(findErrors: () => string[]): void {
    let validatedPatchCount: number | undefined;
    const validate = () => {
      const patchCount = countPatches(this.object);
      if (patchCount === validatedPatchCount) return [];
      const errors = findErrors();
      if (errors.length === 0) validatedPatchCount = patchCount;
      return errors;
    };
    this.object.node.addValidation({ validate });
  }

  /** The pod template as it will be written, after all resolvers and JSON patches. */
  private renderPodTemplate(): PodTemplate | undefined {
    let value = this.object.toJson();
    for (const key of this.templatePath) value = value?.[key];
    return value;
  }

  /** Returns error messages if the object has no pods, or they lost a label of `selector`. */
  private validatePods(): string[] {
    const { kind, node } = this.object;
    const template = this.renderPodTemplate();
    if (template?.spec?.containers === undefined)
      return [refusalText(invalidWorkloadRefusal(this.method, node.path, `a ${kind} has no pods`))];
    const selectorLabels = this.selector.matchLabels ?? {};
    const podLabels = template.metadata?.labels ?? {};
    const changedKeys = Object.keys(selectorLabels).filter(
      (key) => podLabels[key] !== selectorLabels[key],
    );
    return changedKeys.map((key) =>
      refusalText({
        prop: this.method,
        reason:
          `a JSON patch changed the pod label ${key}, ` +
          'which NetworkPolicies use to select the pods',
        got: node.path,
        allowed: 'patches that keep this label',
        fix: 'patch individual labels instead of replacing all of them',
      }),
    );
  }
}

/** Where the pods' `metadata` and `spec` are in the manifest of a workload. */
function podTemplatePath(kind: string): string[] {
  switch (kind) {
    case 'Pod':
      return [];
    case 'CronJob':
      return ['spec', 'jobTemplate', 'spec', 'template'];
    default:
      return ['spec', 'template'];
  }
}

/** cdk8s keeps an object's JSON patches in a private field, which another version may lack. */
function countPatches(object: ApiObject): number {
  const { patches = [] } = object as unknown as { patches?: unknown[] };
  return patches.length;
}

function withClientLabel(template: PodTemplate, value: string): PodTemplate {
  const metadata = resolveLazy(template.metadata);
  const labels = { ...resolveLazy(metadata?.labels), [CLIENT_LABEL]: value };
  return { ...template, metadata: { ...metadata, labels } };
}

function withAdditions(spec: PodSpec, additions: PodAdditions): PodSpec {
  const { env, waitContainer } = additions;
  const containers = resolveList(spec.containers);
  const initContainers = resolveList(spec.initContainers);
  const existingNames = [...containers, ...initContainers].map(({ name }) => name);
  checkContainersExist(additions.containers ?? [], existingNames);

  const clientNames = additions.containers ?? defaultClientNames(containers, initContainers);
  const addEnvIfClient = (container: Container) =>
    clientNames.includes(container.name) ? withEnv(container, env) : container;
  const allInitContainers = initContainers.map(addEnvIfClient);
  if (waitContainer) {
    const name = unusedName(waitContainer.name, existingNames);
    allInitContainers.unshift({ ...waitContainer, name });
  }
  return {
    ...spec,
    containers: containers.map(addEnvIfClient),
    initContainers: allInitContainers.length > 0 ? allInitContainers : undefined,
  };
}

/**
 * The containers that get the environment variables by default: the first container, and the init
 * containers, except for sidecars and those that an earlier `connect()` has added.
 */
function defaultClientNames(containers: Container[], initContainers: Container[]): string[] {
  const initClients = initContainers.filter(({ command, restartPolicy }) => {
    const isSidecar = restartPolicy === 'Always';
    const isEarlierWaitContainer = resolveList(command).some(isWaitScript);
    return !isSidecar && !isEarlierWaitContainer;
  });
  return [...containers.slice(0, 1), ...initClients].map(({ name }) => name);
}

/**
 * Resolves a value from the user's manifest that may be computed only at synth, such as `Lazy.any({
 * produce: () => containers })`. cdk8s also treats any object with a `resolve()` method that way.
 * Other values are returned as they are.
 */
function resolveLazy<T>(value: T): T {
  const { produce, resolve } = Object(value);
  const compute = produce ?? resolve;
  return typeof compute === 'function' ? resolveLazy(compute.call(value)) : value;
}

/** Resolves a list that may be lazy, and each of its entries. */
function resolveList<T>(list?: T[]): T[] {
  return (resolveLazy(list) ?? []).map(resolveLazy);
}

/** Adds variables before a container's own, so that those can refer to them as `$(NAME)`. */
function withEnv(container: Container, added: readonly Named[]): Container {
  const existing = resolveList(container.env);
  const addedNames = added.map(({ name }) => name);
  const duplicate = existing.map(({ name }) => name).find((name) => addedNames.includes(name));
  if (duplicate === undefined) return { ...container, env: [...added, ...existing] };
  return refuse({
    prop: 'connect',
    reason: `the container ${container.name} already has the environment variable ${duplicate}`,
    got: duplicate,
    allowed: 'unique variable names',
    fix: "remove it, or call connect with a prefix for another release: { prefix: 'CACHE_' }",
  });
}

function checkContainersExist(wanted: string[], existing: string[]): void {
  const missing = wanted.find((name) => !existing.includes(name));
  if (missing === undefined) return;
  refuse({
    prop: 'connect.containers',
    reason: 'the pod has no container with this name',
    got: missing,
    allowed: existing.join(', '),
    fix: 'correct the name, or remove it from the list',
  });
}

/**
 * Appends `-2`, `-3` and so on to a name that is taken. A workload may wait for two releases of the
 * same name in different namespaces.
 */
function unusedName(name: string, taken: string[]): string {
  let candidate = name;
  for (let count = 2; taken.includes(candidate); count++) candidate = `${name}-${count}`;
  return candidate;
}

/**
 * Returns the Kubernetes object behind a user's construct.
 *
 * @throws if the construct is not a single Kubernetes object, or is part of a release
 */
export function requireApiObject(method: string, construct: IConstruct): ApiObject {
  if (Construct.isConstruct(construct) && isPartOfRelease(construct))
    refuse(
      invalidWorkloadRefusal(method, construct.node.path, 'the construct is part of a release'),
    );
  try {
    return ApiObject.of(construct);
  } catch {
    // A JavaScript caller can pass anything, not only a construct.
    const got = construct?.node?.path ?? construct;
    return refuse(
      invalidWorkloadRefusal(method, got, 'the construct is not a single Kubernetes object'),
    );
  }
}

/** The refusal for a construct that `connect()` or `allowFrom()` cannot treat as a workload. */
export function invalidWorkloadRefusal(method: string, got: unknown, reason: string): Refusal {
  return {
    prop: method,
    reason,
    got,
    allowed: "an application's Deployment, StatefulSet, DaemonSet, Job, CronJob or Pod",
    fix: "pass the workload's construct",
  };
}
