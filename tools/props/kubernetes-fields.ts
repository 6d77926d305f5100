// The fields of the Kubernetes structs in the props, from the types and the schema in imports/.

import type * as spec from '@jsii/spec';
import type { Fields, Type } from '../../tables/props';
import type { Schema } from '../import/schema';
import { read } from '../repository';
import { allProps, describeType, typeNamed } from './assembly';

const definitions: Record<string, Schema> = JSON.parse(read('imports/k8s.schema.json')).definitions;

/** Integers and enums, which are plain numbers and strings in TypeScript. */
function narrowType(declared: Type, schema: Schema): Type {
  const { type, enum: oneOf } = schema.items ?? schema;
  return type === 'integer' ? { ...declared, name: 'integer' } : { ...declared, oneOf };
}

/**
 * A field's JSON schema; undefined if only the API server writes the field.
 *
 * In imports/k8s.ts, each field's docstring ends with a tag that says where it came from, such as
 * `@schema io.k8s.api.core.v1.Container#image`. jsii passes on such tags in `docs.custom`.
 */
function findSchema(field: spec.Property): Schema | undefined {
  const schemaTag = field.docs?.custom?.schema;
  const [definitionName, propertyName] = schemaTag?.split('#') ?? [];
  return definitions[definitionName].properties?.[propertyName];
}

/** The type of each field that a manifest may set. */
function describeFields(struct: spec.InterfaceType): Fields {
  const fields: Record<string, Type> = {};
  for (const field of allProps(struct)) {
    const schema = findSchema(field);
    if (schema !== undefined) fields[field.name] = narrowType(describeType(field), schema);
  }
  return fields;
}

/** The named types among these fields: `Container`, but not `string`. */
export function listNamedTypes(fields: Fields): string[] {
  return Object.values(fields)
    .map(({ name }) => name)
    .filter((name) => typeNamed(name) !== undefined);
}

/** By struct, the type of each field: for these structs, and for all that they contain. */
export function describeKubernetesFields(roots: Iterable<string>) {
  const structs: Record<string, Fields> = {};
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
