import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { k8s, type StringMap } from '../kubernetes';
import { refuse } from '../refusal';
import type { Release } from '../release';

interface Named {
  readonly name?: string;
}

interface Container extends Named {
  env?: Named[];
}

interface PodTemplate {
  readonly metadata?: { readonly labels?: StringMap };
  spec?: { initContainers?: Container[]; containers?: Container[] };
}

/** What a workload gets when it connects to a release. */
export interface Additions {
  /** The variables of each container. */
  readonly env: k8s.EnvVar[];
  /** The first init container. */
  readonly initContainer: k8s.Container;
}

/**
 * Adds variables and an init container to the pods of a workload: a construct of `k8s` or of any version of cdk8s-plus,
 * or an ApiObject. They are added at synth, because cdk8s-plus defines pods only then.
 *
 * @returns the object of the workload
 * @throws if the construct has no pods, or is the release itself; at synth, if a container has one of the variables
 */
export function addToPods(
  workload: IConstruct,
  release: Release,
  { env, initContainer }: Additions,
): ApiObject {
  const object = objectOf(workload);
  if (
    object.kind === 'StatefulSet' &&
    object.name === release.name &&
    object.metadata.namespace === release.namespace
  )
    refuseWorkload(
      object.node.path,
      'the StatefulSet of the release itself, whose pods would wait forever for a master among them',
    );
  const toJson = object.toJson.bind(object);
  object.toJson = () => {
    const manifest = toJson();
    const template =
      podTemplate(manifest) ?? refuseWorkload(object.node.path, `a ${manifest.kind} has no pods`);
    const { initContainers = [], containers = [], ...spec } = template.spec ?? {};
    const variables = env.map((each) => k8s.toJson_EnvVar(each) as Named);
    const connected = {
      ...spec,
      containers: containers.map((container) => ({
        ...container,
        env: [...variables, ...existingEnv(container, env)],
      })),
      initContainers: [k8s.toJson_Container(initContainer) as Container, ...initContainers],
    };
    // In the order in which cdk8s writes fields.
    template.spec = Object.fromEntries(
      Object.entries(connected).sort(([one], [other]) => (one < other ? -1 : 1)),
    );
    return manifest;
  };
  return object;
}

/** The labels of the pods of a workload, as they are at synth. */
export function podLabels(object: ApiObject): StringMap {
  return podTemplate(object.toJson())?.metadata?.labels ?? {};
}

/** The variables that a container has already. Refuses one that `connect` adds too. */
function existingEnv({ name, env = [] }: Container, added: readonly Named[]): Named[] {
  const taken = env.find((variable) => added.some((each) => each.name === variable.name));
  if (taken !== undefined) {
    refuse({
      prop: 'connect',
      reason: `the container ${name} has the variable ${taken.name} already`,
      got: taken.name,
      allowed: 'every variable once',
      fix: "remove it, or call connect with a prefix for another release: { prefix: 'CACHE_' }",
    });
  }
  return env;
}

function objectOf(workload: IConstruct): ApiObject {
  try {
    return ApiObject.of(workload);
  } catch {
    return refuseWorkload(workload?.node?.path, 'the construct is not one object');
  }
}

/** The part of a manifest that describes the pods. */
// biome-ignore lint/suspicious/noExplicitAny: the manifest of any kind
function podTemplate(manifest: any): PodTemplate | undefined {
  if (manifest.kind === 'Pod') return manifest;
  return manifest.spec?.jobTemplate?.spec?.template ?? manifest.spec?.template;
}

function refuseWorkload(got: unknown, reason: string): never {
  return refuse({
    prop: 'connect',
    reason,
    got,
    allowed:
      'the construct of a Deployment, StatefulSet, DaemonSet, Job, CronJob or Pod of an application',
    fix: 'pass the workload of your application, or write connection.env() and connection.waitForMaster() into its pods yourself',
  });
}
