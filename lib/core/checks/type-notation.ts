// Reads the types in data/props.ts: `string[]` is a list, `string{}` is a map, and `string!` is the
// type of a required field.

import { ENUMS, EXAMPLES, K8S_FIELDS, STRUCTS } from '../../../data/props';

/** The type of each field of a struct, by the field's name. */
export type Fields = { readonly [name: string]: string };

export const isList = (type: string) => type.endsWith('[]');
export const isMap = (type: string) => type.endsWith('{}');
/** A union of string literals, such as `'Always' | 'Never'`. */
export const isUnion = (type: string) => type.startsWith("'");
export const isRequired = (fieldType: string) => fieldType.endsWith('!');

/** The type of a list's elements, or of a map's values. */
export const elementType = (type: string) => type.slice(0, -2);

/** A field's type without the mark for a required field. */
export const valueType = (fieldType: string) => fieldType.replace('!', '');

/** A type without any marks: `Peer` for `Peer[]!`. */
export const baseType = (type: string) => type.replace(/\W+$/, '');

/** The fields of one of our structs or of a Kubernetes struct. Empty for any other type. */
export function listFields(type: string): Fields {
  return STRUCTS[type] ?? K8S_FIELDS[type] ?? {};
}

/** Example values for the types that have no example in a docstring (`EXAMPLES`). */
const PLAIN_EXAMPLES: { readonly [type: string]: string } = {
  number: '3',
  boolean: 'true',
  Size: "'8Gi'",
  Duration: "'30s'",
  Secret: "'redis'",
  Cron: "'0 2 * * *'",
  string: "'...'",
};

/** An example value as TypeScript code, for messages. A struct gets only its required fields. */
export function exampleValue(type: string): string {
  if (isList(type)) return `[${exampleValue(elementType(type))}]`;
  if (isMap(type)) return `{ key: ${exampleValue(elementType(type))} }`;
  if (Object.hasOwn(ENUMS, type)) {
    const [firstMember] = Object.keys(ENUMS[type]);
    return `${type}.${firstMember}`;
  }
  const fields = listFields(type);
  const required = Object.keys(fields).filter((name) => isRequired(fields[name]));
  if (required.length === 0) return EXAMPLES[type] ?? PLAIN_EXAMPLES[type] ?? '{}';
  const examples = required.map((name) => exampleField(type, name));
  return `{ ${examples.join(', ')} }`;
}

/** A field of a struct with a value, such as `schedule: '0 2 * * *'`. */
export function exampleField(struct: string, name: string): string {
  const type = valueType(listFields(struct)[name]);
  const value = EXAMPLES[`${struct}.${name}`] ?? exampleValue(type);
  return `${name}: ${value}`;
}

/** The path of a field, such as `pod.labels`. For a top-level prop, `parent` is empty. */
export function fieldPath(parent: string, name: string): string {
  return parent === '' ? name : `${parent}.${name}`;
}
