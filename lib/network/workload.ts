import { ApiObject, App, Names, type ResolutionContext } from 'cdk8s';
import { Construct, type IConstruct } from 'constructs';
import { isLabelValue, isOfRelease, k8s, refusalText, refuse, type StringMap } from '../core';
import { plusPodSelector } from './cdk8s-plus';

/** The pod label that identifies a workload that was not made with cdk8s-plus. */
const CLIENT_LABEL = 'cdk8s-redis-ha/client';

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
export interface Additions {
  readonly env: k8s.EnvVar[];
  /** The names of the containers that get `env`; undefined for the default. */
  readonly containers?: string[];
  /** The init container that waits for the master. */
  readonly waiter: k8s.Container;
}

/** An application's Deployment, Job or other workload, from cdk8s-plus, `k8s` or YAML. */
export class Workload {
  public readonly object: ApiObject;
  /** Selects the pods of this workload and no others, within its namespace. */
  public readonly selector: k8s.LabelSelector;
  private readonly templatePath: string[];

  /**
   * @param method the public method that was called, for error messages
   * @throws if the construct is not one object; at synth, if the object has no pods
   */
  public constructor(
    private readonly method: string,
    public readonly construct: IConstruct,
  ) {
    this.object = requireApiObject(method, construct);
    const paths: { [kind: string]: string[] } = {
      Pod: [],
      CronJob: ['spec', 'jobTemplate', 'spec', 'template'],
    };
    this.templatePath = paths[this.object.kind] ?? ['spec', 'template'];
    this.selector = plusPodSelector(construct) ?? { matchLabels: this.addClientLabel() };
    this.object.node.addValidation({ validate: () => this.validate() });
  }

  /**
   * Adds environment variables to the pods, and prepends an init container.
   *
   * @throws at synth, if a container does not exist or already has one of the variables
   */
  public add({ env, containers: names, waiter }: Additions): void {
    // Classes from `cdk8s import` convert their fields to Kubernetes names after resolution.
    const converts = 'manifest' in this.object.constructor;
    const variables = converts ? env : env.map((each) => k8s.toJson_EnvVar(each) as Named);
    const first = converts ? waiter : (k8s.toJson_Container(waiter) as Container);
    this.amend<PodSpec>([...this.templatePath, 'spec'], (spec) => {
      const containers = resolveList(spec.containers);
      const initContainers = resolveList(spec.initContainers);
      const existing = [...containers, ...initContainers].map(({ name }) => name);
      checkExist(names ?? [], existing);
      const isTask = ({ command, restartPolicy }: Container) =>
        restartPolicy !== 'Always' && String(command) !== String(waiter.command);
      const clients =
        names ??
        [...containers.slice(0, 1), ...initContainers.filter(isTask)].map(({ name }) => name);
      const connected = (container: Container) =>
        clients.includes(container.name) ? withEnv(container, variables) : container;
      return {
        ...spec,
        containers: containers.map(connected),
        initContainers: [
          { ...first, name: unusedName(first.name, existing) },
          ...initContainers.map(connected),
        ],
      };
    });
    for (const { name } of waiter.volumeMounts ?? [])
      this.object.node.addValidation({ validate: () => this.validateVolume(name) });
  }

  private validateVolume(wanted: string): string[] {
    const volumes = (this.template()?.spec?.volumes ?? []).map(({ name }) => name);
    if (volumes.includes(wanted)) return [];
    return [
      refusalText({
        prop: 'connect.certificate',
        reason: `${this.object.node.path} has no volume with this name`,
        got: wanted,
        allowed: volumes.join(', ') || "one of the pod's volumes",
        fix:
          'add a volume with the client certificate, ' +
          "and mount it in the application's container",
      }),
    ];
  }

  /** The workload's own labels won't do: it may have none, or share them with other pods. */
  private addClientLabel(): StringMap {
    const { kind, name, metadata } = this.object;
    const readable = `${kind.toLowerCase()}.${name}`;
    const value = isLabelValue(readable) ? readable : Names.toLabelValue(this.object);
    if (kind === 'Pod') metadata.addLabel(CLIENT_LABEL, value);
    else {
      this.amend<PodTemplate>(this.templatePath, (template) => {
        const own = resolveLazy(template.metadata);
        const labels = { ...resolveLazy(own?.labels), [CLIENT_LABEL]: value };
        return { ...template, metadata: { ...own, labels } };
      });
    }
    return { [CLIENT_LABEL]: value };
  }

  /**
   * Lazily changes a field of the user's object, using a resolver as `Lazy` does. It runs at synth
   * time, so it sees containers added after `connect()`, and before JSON patches, so they see its
   * result.
   */
  private amend<T extends object>(path: string[], change: (value: T) => T): void {
    // cdk8s resolves a replaced value again. It ignores symbols when it writes the manifest.
    const amended = Symbol('amended');
    const resolve = (context: ResolutionContext) => {
      const { obj, key, value } = context;
      if (obj !== this.object || key.join('/') !== path.join('/') || value[amended]) return;
      context.replaceValue({ ...change(value), [amended]: true });
    };
    App.of(this.object).resolvers.push({ resolve });
  }

  private template(): PodTemplate | undefined {
    return this.templatePath.reduce((parent, key) => parent?.[key], this.object.toJson());
  }

  private validate(): string[] {
    const { kind, node } = this.object;
    const template = this.template();
    if (template?.spec?.containers === undefined)
      return [refusalText(notAWorkload(this.method, node.path, `a ${kind} has no pods`))];
    return Object.entries(this.selector.matchLabels ?? {})
      .filter(([key, value]) => template.metadata?.labels?.[key] !== value)
      .map(([key]) =>
        refusalText({
          prop: this.method,
          reason:
            `a JSON patch changed the pod label ${key}, which NetworkPolicies use to select ` +
            'the pods',
          got: node.path,
          allowed: 'patches that keep this label',
          fix: 'patch individual labels instead of replacing all of them',
        }),
      );
  }
}

/** Resolves a possibly lazy value from the user's manifest. */
function resolveLazy<T>(value: T): T {
  const { produce, resolve } = Object(value);
  const compute = produce ?? resolve;
  return typeof compute === 'function' ? resolveLazy(compute.call(value)) : value;
}

const resolveList = <T>(list?: T[]): T[] => (resolveLazy(list) ?? []).map(resolveLazy);

/** Ours come first, so that the container's own variables can refer to them as `$(NAME)`. */
function withEnv(container: Container, added: readonly Named[]): Container {
  const own = resolveList(container.env);
  const taken = own.find((variable) => added.some(({ name }) => name === variable.name));
  if (taken === undefined) return { ...container, env: [...added, ...own] };
  return refuse({
    prop: 'connect',
    reason: `the container ${container.name} already has the environment variable ${taken.name}`,
    got: taken.name,
    allowed: 'unique variable names',
    fix: "remove it, or call connect with a prefix for another release: { prefix: 'CACHE_' }",
  });
}

function checkExist(wanted: string[], existing: string[]): void {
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

/** Releases in different namespaces may have the same name. */
function unusedName(name: string, taken: string[], count = 1): string {
  const candidate = count === 1 ? name : `${name}-${count}`;
  return taken.includes(candidate) ? unusedName(name, taken, count + 1) : candidate;
}

/** @throws if the construct is not one object, or is part of a release */
export function requireApiObject(method: string, construct: IConstruct): ApiObject {
  if (Construct.isConstruct(construct) && isOfRelease(construct))
    refuse(notAWorkload(method, construct.node.path, 'the construct is part of a release'));
  try {
    return ApiObject.of(construct);
  } catch {
    const got = construct?.node?.path ?? construct;
    return refuse(notAWorkload(method, got, 'the construct is not a single Kubernetes object'));
  }
}

export function notAWorkload(method: string, got: unknown, reason: string) {
  return {
    prop: method,
    reason,
    got,
    allowed: "an application's Deployment, StatefulSet, DaemonSet, Job, CronJob or Pod",
    fix: "pass the workload's construct",
  };
}
