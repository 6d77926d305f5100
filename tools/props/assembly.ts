// The jsii assembly, which a build writes: the types and the docstrings of the library.

import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import type * as spec from '@jsii/spec';

const { name: library, types = {} }: spec.Assembly = JSON.parse(
  zlib.gunzipSync(fs.readFileSync(path.join(__dirname, '../..', '.jsii.gz'))).toString(),
);

/** Restores the order of the source code, because the assembly sorts by name. */
export const inSourceOrder = <T extends spec.SourceLocatable>(items: readonly T[] = []) =>
  [...items].sort((a, b) => Number(a.locationInModule?.line) - Number(b.locationInModule?.line));

/** The props of a struct. Inherited props come first, because the base struct is more general. */
export function allProps(struct: spec.Type): spec.Property[] {
  if (struct.kind !== 'interface') return [];
  const inherited = (struct.interfaces ?? []).flatMap((base) => allProps(types[base]));
  return [...inherited, ...inSourceOrder(struct.properties)];
}

/** The factories of a class. */
export const factoryMethods = (type: spec.Type) =>
  type.kind === 'class' ? inSourceOrder(type.methods).filter((method) => method.static) : [];

/** A type of this library, or one of Kubernetes, which are in a submodule. */
export const typeNamed = (name: string) =>
  types[`${library}.${name}`] ?? types[`${library}.k8s.${name}`];

/** The objects that a prop takes in place of a string, and the name of each such union. */
const TEXTS: Record<string, string> = {
  'cdk8s.Size': 'Size',
  'cdk8s.Duration': 'Duration',
  'cdk8s.Cron': 'Cron',
  [`${library}.INamedSecret`]: 'Secret',
  [`${library}.INamedClaim`]: 'Claim',
  [`${library}.ICpuAmount`]: 'Cpu',
};

/** Whether a release file has a string for this type. */
export const isText = (type: string) => Object.values(TEXTS).includes(type);

/** A type as text, like in data/props.ts: `[]` is a list, `{}` is a map. */
export function compactType(type: spec.TypeReference): string {
  if ('primitive' in type) return type.primitive;
  if ('collection' in type) {
    const { kind, elementtype } = type.collection;
    const suffix = kind === 'array' ? '[]' : '{}';
    return compactType(elementtype) + suffix;
  }
  if ('union' in type) {
    const choices = type.union.types.map(compactType);
    return choices.find(isText) ?? choices.join(' | ');
  }
  const { fqn } = type as spec.NamedTypeReference;
  if (fqn in TEXTS) return TEXTS[fqn];
  const { name } = types[fqn];
  if (typeNamed(name).fqn !== fqn)
    throw new Error(
      `this library and Kubernetes both have a ${name}, which a release file could not tell apart`,
    );
  return name;
}

/** The name of a Kubernetes field in YAML, from a tag like `@schema io.k8s...PodSpec#hostIPC`. */
export const yamlName = ({ name, docs }: spec.Property) =>
  docs?.custom?.schema.split('#')[1] ?? name;

export { library, types };
