// The jsii assembly, which a build writes: the types and the docstrings of the library.

import fs from 'node:fs';
import path from 'node:path';
import zlib from 'node:zlib';

/** A type, a member or a reference in the assembly. @typedef {{ [key: string]: any }} Item */

/** @type {{ name: string, types: { [fqn: string]: Item } }} */
const { name: library, types } = JSON.parse(
  zlib.gunzipSync(fs.readFileSync(path.join(__dirname, '../..', '.jsii.gz'))).toString(),
);

/** The assembly sorts by name. @param {Item[]} [items] */
export const inSourceOrder = (items = []) =>
  [...items].sort((one, other) => one.locationInModule.line - other.locationInModule.line);

/**
 * The props of a struct. Inherited props come first, because the base struct is more general.
 *
 * @param {Item} struct
 * @returns {Item[]}
 */
export const allProps = ({ interfaces = [], properties }) => [
  ...interfaces.flatMap((/** @type {string} */ base) => allProps(types[base])),
  ...inSourceOrder(properties),
];

/** The factories of a class. @param {Item} type @returns {Item[]} */
export const factoryMethods = ({ methods }) =>
  inSourceOrder(methods).filter((method) => method.static);

/**
 * A type of this library, or one of Kubernetes, which are in a submodule.
 *
 * @param {string} name
 * @returns {Item}
 */
export const typeNamed = (name) => types[`${library}.${name}`] ?? types[`${library}.k8s.${name}`];

/**
 * The objects that a prop takes in place of a string, and the name of each such union.
 *
 * @type {Item}
 */
const TEXTS = {
  'cdk8s.Size': 'Size',
  'cdk8s.Duration': 'Duration',
  'cdk8s.Cron': 'Cron',
  [`${library}.INamedSecret`]: 'Secret',
  [`${library}.INamedClaim`]: 'Claim',
  [`${library}.ICpuAmount`]: 'Cpu',
};

/** Whether a release file has a string for this type. @param {string} type */
export const isText = (type) => Object.values(TEXTS).includes(type);

/**
 * A type as text, like in data/props.ts: `[]` is a list, `{}` is a map.
 *
 * @param {Item} type
 * @returns {string}
 */
export function compactType({ primitive, union, collection, fqn }) {
  if (collection)
    return `${compactType(collection.elementtype)}${collection.kind === 'array' ? '[]' : '{}'}`;
  const text = union?.types.find((/** @type {Item} */ each) => each.fqn in TEXTS);
  if (text) return TEXTS[text.fqn];
  if (union) return union.types.map(compactType).join(' | ');
  if (primitive) return primitive;
  const { name } = types[fqn];
  if (typeNamed(name).fqn !== fqn)
    throw new Error(
      `this library and Kubernetes both have a ${name}, which a release file could not tell apart`,
    );
  return name;
}

/** The name of a Kubernetes field in YAML. @param {Item} field @returns {string} */
export const yamlName = ({ docs }) => docs.custom.schema.replace(/.*#/, '');
export { library, types };
