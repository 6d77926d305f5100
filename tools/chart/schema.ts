// Generates values.schema.json from release.schema.json.
//
// Helm checks the schema before it renders, and would print a pattern instead of a hint. So the
// schema refuses only what should be a map or a list, and errors in Kubernetes structs. The
// templates refuse the rest. A wrong scalar or a broken limit gets a `deprecationMessage`, which
// editors show as a warning and Helm ignores.

import type { SchemaObject as Schema } from 'ajv';
import { spellings } from '../../cli/release-file/notation';
import { shortHash } from '../../lib/core';
import { ANY, CHART_KEYS, PASSWORD, SHORTHANDS, TYPES } from '../../tables/chart';
import { elementType, type Type } from '../../tables/props';
import { toJson } from '../json';
import { read } from '../repository';
import { SCALARS } from './tables';

/** The rules that `orNull` refers to, by names that are made of their hashes. */
const rules: Record<string, Schema> = {};

/**
 * In Helm, null unsets a value. Equal rules are written once, because Helm compiles the schema for
 * each run, in a time that grows with the square of its parts. Editors read the texts beside `$ref`.
 */
function orNull({ description, examples, ...schema }: Schema): Schema {
  const name = `rule-${shortHash(JSON.stringify(schema))}`;
  rules[name] = { if: { type: 'null' }, else: schema };
  return { description: description?.split('\n')[0], examples, $ref: `#/definitions/${name}` };
}

const mapValues = <T>(table: Record<string, T>, convert: (value: T, name: string) => Schema) =>
  Object.fromEntries(Object.entries(table).map(([name, value]) => [name, convert(value, name)]));

const release: Schema = JSON.parse(read('release.schema.json'));

/** The converted definitions, in the order of their first use. */
const definitions: Record<string, Schema> = {};

/** The values that editors offer as completions. */
function listExamples({ $ref, type: jsonType }: Schema, type: string): unknown[] | undefined {
  const isEnum = $ref !== undefined;
  if (isEnum) return [...spellings(type).values()];
  return jsonType === 'boolean' ? [true, false] : undefined;
}

function convertScalar(schema: Schema, type: string): Schema {
  const { $ref, type: jsonType, ...rest } = schema;
  const { reason, allowed, fix } = SCALARS[type];
  return {
    ...convert(rest),
    examples: listExamples(schema, type),
    if: convert({ $ref, type: jsonType }),
    else: { deprecationMessage: `${reason} (allowed: ${allowed}); ${fix}` },
  };
}

/** One of the forms in which a factory's arguments can be written. A shorthand comes first. */
function convertForm(form: Schema, index: number, type: Type): Schema {
  const isShorthand = index === 0 && type.name in SHORTHANDS;
  if (!isShorthand) return convert(form, type);
  const shorthand = convert(form, TYPES[type.name][SHORTHANDS[type.name]]);
  return shorthand.type ? shorthand : { ...shorthand, not: { type: 'object' } };
}

/** A struct with only the fields that the chart supports. */
function convertStruct({ description, properties }: Schema, type: string): Schema {
  const fields = mapValues(TYPES[type], (fieldType, name) =>
    orNull(convert(properties[name], fieldType)),
  );
  return { description, type: 'object', properties: fields };
}

function convertSubschemas(schema: Schema, type: Type): Schema {
  const { properties, additionalProperties: others, anyOf, allOf, items, propertyNames } = schema;
  return {
    ...schema,
    anyOf: anyOf?.map((form: Schema, index: number) => convertForm(form, index, type)),
    allOf: allOf?.map((part: Schema) => convert(part)),
    items: items && convert(items, elementType(type)),
    propertyNames: propertyNames && convert(propertyNames),
    additionalProperties:
      others?.type || others?.$ref ? orNull(convert(others, elementType(type))) : others,
    properties:
      properties && mapValues<Schema>(properties, (property) => orNull(convert(property))),
  };
}

function addDefinition(name: string): void {
  if (name in definitions) return;
  definitions[name] = {}; // ends the recursion of a definition that refers to itself
  definitions[name] = convert(release.definitions[name], { name });
}

/** @param type the value's type, if the templates check it */
function convert({ errorMessage, default: _, ...schema }: Schema, type: Type = ANY): Schema {
  if (type.collection !== undefined) return convertSubschemas(schema, type);
  if (type.name in SCALARS) return convertScalar(schema, type.name);
  if (errorMessage) return { if: schema, else: { deprecationMessage: errorMessage } };
  const name = schema.$ref?.split('/').pop();
  if (name && type.name in TYPES && type.name !== name)
    return convert(release.definitions[name], type);
  if (name) addDefinition(name);
  if (schema.properties && type.name in TYPES) return convertStruct(schema, type.name);
  return convertSubschemas(schema, type);
}

export function renderSchema(): string {
  // The schema's `then` is for RedisCluster, and its `else` for Redis.
  const { properties } = convert(release.else, { name: 'RedisProps' });
  const { description } = CHART_KEYS.fullnameOverride;
  const { Auth, SecretFormat } = definitions;
  return toJson({
    $schema: release.$schema,
    $comment: release.$comment,
    type: 'object',
    properties: {
      ...properties,
      ...mapValues<Schema>(CHART_KEYS, orNull),
      fullnameOverride: { ...properties.name, description },
    },
    definitions: {
      ...definitions,
      Auth: { ...Auth, properties: { ...Auth.properties, password: orNull(PASSWORD) } },
      // The name of a Secret may be a template.
      SecretFormat: { if: { pattern: '[{][{]' }, else: SecretFormat },
      ...rules,
    },
  });
}
