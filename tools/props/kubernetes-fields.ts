// The fields of the Kubernetes structs in the props, from the types and the schema in imports/.

import type { Schema } from '../import/schema';
import { read } from '../repository';
import { allProps, compactType, typeNamed } from './assembly';

const definitions: Record<string, Schema> = JSON.parse(read('imports/k8s.schema.json')).definitions;

/** Integers and enums, which are plain numbers and strings in TypeScript. */
function narrowType(schema: Schema): string | undefined {
  const { type, enum: choices } = schema.items ?? schema;
  const list = schema.items ? '[]' : '';
  if (type === 'integer') return `integer${list}`;
  return choices && choices.map((choice) => `'${choice}'`).join(' | ') + list;
}

/** By struct, the type of each field: for these structs, and for all that they contain. */
export function describeKubernetesFields(roots: Iterable<string>) {
  const structs: Record<string, Record<string, string>> = {};
  const names = new Set(roots);
  // The iteration reaches the names that it adds.
  for (const name of names) {
    const struct = typeNamed(name);
    if (struct.kind !== 'interface') continue;
    structs[name] = {};
    for (const field of allProps(struct)) {
      const [definition, key] = field.docs?.custom?.schema.split('#') ?? [];
      const schema = definitions[definition].properties?.[key];
      if (schema === undefined) continue; // only the API server writes it
      const type = narrowType(schema) ?? compactType(field.type);
      structs[name][field.name] = field.optional ? type : `${type}!`;
      for (const inner of type.match(/^[A-Z]\w+/) ?? []) names.add(inner);
    }
  }
  return structs;
}
