import type { Container, PodSpec } from './objects';

/** A Secret that a pod uses. */
export interface SecretUse {
  readonly name: string;
  /** The referenced keys. */
  readonly keys: readonly string[];
  readonly optional: boolean;
  /** The volume that mounts it; undefined for environment variables. */
  readonly volume?: string;
}

/** The fields of the various ways to refer to a Secret. */
interface SecretSource {
  readonly name?: string;
  readonly secretName?: string;
  readonly key?: string;
  readonly items?: readonly { readonly key: string }[];
  readonly optional?: boolean;
}

/** The Secrets in the volumes and environment variables of a pod spec. */
export function secretUses(spec: PodSpec | undefined): SecretUse[] {
  const use = (source: SecretSource | undefined, volume?: string): SecretUse[] => {
    if (!source) return [];
    const { name = '', secretName = name, key, items = [], optional = false } = source;
    const keys = key === undefined ? items.map((item) => item.key) : [key];
    return [{ name: secretName, keys, optional, volume }];
  };
  return [
    ...(spec?.volumes ?? []).flatMap((volume) =>
      [volume, ...(volume.projected?.sources ?? [])].flatMap(({ secret }) =>
        use(secret, volume.name),
      ),
    ),
    ...allContainers(spec).flatMap(({ env = [], envFrom = [] }) => [
      ...env.flatMap(({ valueFrom }) => use(valueFrom?.secretKeyRef)),
      ...envFrom.flatMap(({ secretRef }) => use(secretRef)),
    ]),
  ];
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
  return (spec?.jobTemplate?.spec ?? spec)?.template?.spec;
}
