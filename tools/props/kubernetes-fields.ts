// The fields of the Kubernetes structs in the props, from the types and the schema in imports/.

import type * as spec from '@jsii/spec';
import type { Schema } from '../import/schema';
import { read } from '../repository';
import { allProps, compactType, typeNamed } from './assembly';

const definitions: Record<string, Schema> = JSON.parse(read('imports/k8s.schema.json')).definitions;

/** Integers and enums, which are plain numbers and strings in TypeScript. */
function narrowType(schema: Schema): string | undefined {
  const { type, enum: choices } = schema.items ?? schema;
  const list = schema.items ? '[]' : '';
  if (type === 'integer') return `integer${list}`;
  if (!choices) return undefined;
  return choices.map((choice) => `'${choice}'`).join(' | ') + list;
}

/** The type of each field that a manifest may set. A `!` marks a required one. */
function describeFields(struct: spec.InterfaceType): Record<string, string> {
  const fields: Record<string, string> = {};
  for (const field of allProps(struct)) {
    const [definition, key] = field.docs?.custom?.schema.split('#') ?? [];
    const schema = definitions[definition].properties?.[key];
    if (schema === undefined) continue; // only the API server writes it
    const type = narrowType(schema) ?? compactType(field.type);
    fields[field.name] = field.optional ? type : `${type}!`;
  }
  return fields;
}

/** The named types among these fields: `Container` for `Container[]!`, none for `string`. */
export function listNamedTypes(fields: Record<string, string>): string[] {
  return Object.values(fields).flatMap((type) => type.match(/^[A-Z]\w+/) ?? []);
}

/** By struct, the type of each field: for these structs, and for all that they contain. */
export function describeKubernetesFields(roots: Iterable<string>) {
  const structs: Record<string, Record<string, string>> = {};
  const names = new Set(roots);
  // A loop over a Set also visits the names that are added meanwhile.
  for (const name of names) {
    const struct = typeNamed(name);
    if (struct.kind !== 'interface') continue;
    structs[name] = describeFields(struct);
    for (const inner of listNamedTypes(structs[name])) names.add(inner);
  }
  return structs;
}
