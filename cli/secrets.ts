import type { Json } from './kube/kubectl';

/** A Secret that a pod uses. */
export interface SecretUse {
  readonly name: string;
  /** The referenced keys. */
  readonly keys: readonly string[];
  readonly optional: boolean;
  /** The volume that mounts it; undefined for environment variables. */
  readonly volume?: string;
}

/** The Secrets in the volumes and environment variables of a pod spec. */
export function secretsOf(spec: Json): SecretUse[] {
  const use = (source: Json, volume?: string): SecretUse[] => {
    if (!source) return [];
    const { name, secretName, key, items = [], optional = false } = source;
    const keys = key === undefined ? items.map((item: Json) => item.key) : [key];
    return [{ name: secretName ?? name, keys, optional, volume }];
  };
  return [
    ...(spec?.volumes ?? []).flatMap((volume: Json) =>
      [volume, ...(volume.projected?.sources ?? [])].flatMap(({ secret }) =>
        use(secret, volume.name),
      ),
    ),
    ...containersOf(spec).flatMap(({ env = [], envFrom = [] }) => [
      ...env.flatMap(({ valueFrom }: Json) => use(valueFrom?.secretKeyRef)),
      ...envFrom.flatMap(({ secretRef }: Json) => use(secretRef)),
    ]),
  ];
}

export const containersOf = (spec: Json): Json[] => [
  ...(spec?.initContainers ?? []),
  ...(spec?.containers ?? []),
];

/** The pod spec of a pod or a workload; undefined for other objects. */
export const podSpecOf = ({ kind, spec }: Json): Json =>
  kind === 'Pod' ? spec : (spec?.jobTemplate?.spec ?? spec)?.template?.spec;
