import type { Container, KubeObject, PodSpec, Volume } from './objects';

/** A Secret that a pod uses. */
export interface SecretUse {
  readonly name: string;
  /** The referenced keys. Empty if the pod uses the whole Secret. */
  readonly keys: readonly string[];
  readonly optional: boolean;
  /** The volume that mounts it; undefined for environment variables. */
  readonly volume?: string;
}

/**
 * The fields of the various ways to refer to a Secret. A volume has `secretName` and `items`, a
 * projected volume `name` and `items`, `secretKeyRef` `name` and `key`, and `secretRef` `name`.
 */
interface SecretSource {
  readonly name?: string;
  readonly secretName?: string;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
  readonly optional?: boolean;
}

/** The Secrets in the volumes and environment variables of a pod spec. */
export function secretUses(spec: PodSpec | undefined): SecretUse[] {
  const volumes = spec?.volumes ?? [];
  return [...volumes.flatMap(usesInVolume), ...allContainers(spec).flatMap(usesInEnvironment)];
}

function usesInVolume({ name, secret, projected }: Volume): SecretUse[] {
  const projectedSecrets = (projected?.sources ?? []).map((source) => source.secret);
  return toUses([secret, ...projectedSecrets], name);
}

function usesInEnvironment({ env = [], envFrom = [] }: Container): SecretUse[] {
  const singleKeys = env.map(({ valueFrom }) => valueFrom?.secretKeyRef);
  const wholeSecrets = envFrom.map(({ secretRef }) => secretRef);
  return toUses([...singleKeys, ...wholeSecrets]);
}

function toUses(sources: readonly (SecretSource | undefined)[], volume?: string): SecretUse[] {
  return sources
    .filter((source): source is SecretSource => Boolean(source))
    .map(({ name, secretName, key, items = [], optional = false }) => ({
      name: secretName ?? name ?? '',
      keys: key === undefined ? items.map((item) => item.key) : [key],
      optional,
      volume,
    }));
}

export const allContainers = (spec: PodSpec | undefined): Container[] => [
  ...(spec?.initContainers ?? []),
  ...(spec?.containers ?? []),
];

interface WorkloadSpec {
  readonly jobTemplate?: { readonly spec?: WorkloadSpec };
  readonly template?: { readonly spec?: PodSpec };
}

/** The pod spec of a pod or a workload; undefined for other objects. */
export function findPodSpec(object: { kind: string; spec?: unknown }): PodSpec | undefined {
  if (object.kind === 'Pod') return object.spec as PodSpec;
  const spec = object.spec as WorkloadSpec | undefined;
  // A CronJob has its pod template one level deeper, in the template for its Jobs.
  const jobSpec = spec?.jobTemplate?.spec;
  if (jobSpec) return jobSpec.template?.spec;
  return spec?.template?.spec;
}

/** The names of the Secrets that a pod or a workload uses. */
export const usedSecrets = (object: KubeObject) =>
  secretUses(findPodSpec(object)).map(({ name }) => name);
