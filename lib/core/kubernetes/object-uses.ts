// Finds the Secrets and ConfigMaps that a pod spec uses.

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

/** The fields of a pod spec that refer to Secrets and ConfigMaps. */
interface PodSpec {
  readonly volumes?: readonly Volume[];
  readonly initContainers?: readonly Container[];
  readonly containers?: readonly Container[];
}

interface Volume {
  readonly name: string;
  readonly secret?: Source;
  readonly configMap?: Source;
  readonly projected?: { readonly sources?: readonly Pick<Volume, 'secret' | 'configMap'>[] };
}

interface Container {
  readonly env?: readonly {
    readonly valueFrom?: { readonly secretKeyRef?: Source; readonly configMapKeyRef?: Source };
  }[];
  readonly envFrom?: readonly { readonly secretRef?: Source; readonly configMapRef?: Source }[];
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

function allContainers(spec: PodSpec | undefined): Container[] {
  return [...(spec?.initContainers ?? []), ...(spec?.containers ?? [])];
}
