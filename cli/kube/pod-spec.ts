// Reads a pod spec: its containers, and the Secrets and ConfigMaps that it uses.

import type { Container, KubeObject, PodSpec, Volume } from './objects';

/** A Secret or a ConfigMap that a pod uses. */
export interface ObjectUse {
  readonly name: string;
  /** The referenced keys. Empty if the pod uses the whole object. */
  readonly keys: readonly string[];
  readonly optional: boolean;
  /** The volume that mounts it; undefined for environment variables. */
  readonly volume?: string;
}

/**
 * The fields of the various ways to refer to a Secret. A volume has `secretName` and `items`, a
 * projected volume `name` and `items`, `secretKeyRef` `name` and `key`, and `secretRef` `name`.
 * The references to a ConfigMap have the same fields, but always `name`.
 */
interface Source {
  readonly name?: string;
  readonly secretName?: string;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
  readonly optional?: boolean;
}

/** The Secrets in the volumes and environment variables of a pod spec. */
export function secretUses(spec: PodSpec | undefined): ObjectUse[] {
  const volumes = spec?.volumes ?? [];
  return [
    ...volumes.flatMap(secretsInVolume),
    ...allContainers(spec).flatMap(secretsInEnvironment),
  ];
}

function secretsInVolume({ name, secret, projected }: Volume): ObjectUse[] {
  const projectedSecrets = (projected?.sources ?? []).map((source) => source.secret);
  return toUses([secret, ...projectedSecrets], name);
}

function secretsInEnvironment({ env = [], envFrom = [] }: Container): ObjectUse[] {
  const singleKeys = env.map(({ valueFrom }) => valueFrom?.secretKeyRef);
  const wholeSecrets = envFrom.map(({ secretRef }) => secretRef);
  return toUses([...singleKeys, ...wholeSecrets]);
}

/** The ConfigMaps in the volumes and environment variables of a pod spec. */
export function configMapUses(spec: PodSpec | undefined): ObjectUse[] {
  const inVolumes = (spec?.volumes ?? []).flatMap(({ configMap, projected }) => [
    configMap,
    ...(projected?.sources ?? []).map((source) => source.configMap),
  ]);
  const inEnvironment = allContainers(spec).flatMap(({ env = [], envFrom = [] }) => [
    ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef),
    ...envFrom.map(({ configMapRef }) => configMapRef),
  ]);
  return toUses([...inVolumes, ...inEnvironment]);
}

function toUses(sources: readonly (Source | undefined)[], volume?: string): ObjectUse[] {
  return sources
    .filter((source): source is Source => Boolean(source))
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
