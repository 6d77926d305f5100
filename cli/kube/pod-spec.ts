// Finds a pod spec, and its containers.

import { configMapUses, secretUses } from '../../lib/internal';
import type { Container, KubeObject, PodSpec } from './objects';

export { configMapUses, type ObjectUse, secretUses } from '../../lib/internal';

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

/**
 * The ConfigMaps with the scripts and the settings of a release's pod. The volume of a proxy, or of
 * a release from an earlier version, has only one.
 */
export function mountedConfigMapNames(spec: PodSpec | undefined): string[] {
  const volumes = spec?.volumes?.filter(({ name }) => name === 'config');
  return configMapUses({ volumes }).map(({ name }) => name);
}

/** The names of the Secrets that a pod or a workload uses. */
export const usedSecrets = (object: KubeObject) =>
  secretUses(findPodSpec(object)).map(({ name }) => name);

/** The value of an environment variable in the first of these containers that has it. */
export function findVariable(containers: readonly Container[], wanted: string): string | undefined {
  return containers.flatMap(({ env = [] }) => env).find(({ name }) => name === wanted)?.value;
}
