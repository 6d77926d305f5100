// The fields of structs, with their paths and examples for messages.

import {
  ENUMS,
  EXAMPLES,
  elementType,
  type Fields,
  K8S_FIELDS,
  STRUCTS,
  type Type,
} from '../../../tables/props';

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
export function exampleValue(type: Type): string {
  const { name, collection, oneOf } = type;
  if (collection === 'list') return `[${exampleValue(elementType(type))}]`;
  if (collection === 'map') return `{ key: ${exampleValue(elementType(type))} }`;
  if (oneOf !== undefined) return `'${oneOf[0]}'`;
  if (Object.hasOwn(ENUMS, name)) {
    const [firstMember] = Object.keys(ENUMS[name]);
    return `${name}.${firstMember}`;
  }
  const fields = listFields(name);
  const required = Object.keys(fields).filter((field) => fields[field].isRequired);
  if (required.length === 0) return EXAMPLES[name] ?? PLAIN_EXAMPLES[name] ?? '{}';
  const examples = required.map((field) => exampleField(name, field));
  return `{ ${examples.join(', ')} }`;
}

/** A field of a struct with a value, such as `schedule: '0 2 * * *'`. */
export function exampleField(struct: string, name: string): string {
  const type = listFields(struct)[name];
  const value = EXAMPLES[`${struct}.${name}`] ?? exampleValue(type);
  return `${name}: ${value}`;
}

/** The path of a field, such as `pod.labels`. For a top-level prop, `parent` is empty. */
export function fieldPath(parent: string, name: string): string {
  return parent === '' ? name : `${parent}.${name}`;
}
