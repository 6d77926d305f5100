// The jsii assembly, which a build writes: the types and the docstrings of the library.

import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';
import type * as spec from '@jsii/spec';
import type { Type } from '../../tables/props';

const { name: library, types = {} }: spec.Assembly = JSON.parse(
  zlib.gunzipSync(fs.readFileSync(path.join(__dirname, '../..', '.jsii.gz'))).toString(),
);

/** Restores the order of the source code, because the assembly sorts by name. */
export const inSourceOrder = <T extends spec.SourceLocatable>(items: readonly T[] = []) =>
  [...items].sort((a, b) => Number(a.locationInModule?.line) - Number(b.locationInModule?.line));

/** The props of a struct. Inherited props come first, because the base struct is more general. */
export function allProps(struct: spec.Type): spec.Property[] {
  if (struct.kind !== 'interface') return [];
  const ownBases = (struct.interfaces ?? []).filter((base) => base in types);
  const inherited = ownBases.flatMap((base) => allProps(types[base]));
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

/** The members of the union named `scalar`, which is the value of a directive. */
export const SCALAR_TYPES = ['string', 'number', 'boolean'];

/** Whether a release file has a string for this type. */
export const isText = (type: string) => Object.values(TEXTS).includes(type);

/** The type of a prop or a parameter. */
export function describeType({ type, optional }: spec.Parameter): Type {
  const isRequired = optional ? undefined : true;
  if (!('collection' in type)) return { name: typeName(type), isRequired };
  const { kind, elementtype } = type.collection;
  return { name: typeName(elementtype), collection: kind === 'array' ? 'list' : 'map', isRequired };
}

function unionName(choices: string[]): string {
  const text = choices.find(isText);
  if (text !== undefined) return text;
  if (choices.join() === SCALAR_TYPES.join()) return 'scalar';
  throw new Error(`a prop cannot be a union of ${choices.join(', ')}`);
}

function typeName(type: spec.TypeReference): string {
  if ('primitive' in type) return type.primitive;
  if ('collection' in type) throw new Error('a prop cannot be a collection of collections');
  if ('union' in type) return unionName(type.union.types.map(typeName));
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
