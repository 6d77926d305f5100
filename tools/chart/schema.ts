// Generates values.schema.json from release.schema.json.
//
// Helm checks the schema before it renders, and would print a pattern instead of a hint. So the
// schema refuses only what should be a map or a list, and errors in Kubernetes structs. The
// templates refuse the rest. A wrong scalar or a broken limit gets a `deprecationMessage`, which
// editors show as a warning and Helm ignores.

import type { SchemaObject as Schema } from 'ajv';
import { spellings } from '../../cli/release-file/notation';
import { CHART_KEYS, elementType, PASSWORD, SHORTHANDS, TYPES } from '../../data/chart';
import { toJson } from '../json';
import { read } from '../repository';
import { SCALARS } from './tables';

/** In Helm, null unsets a value. */
const orNull = ({ description, examples, ...schema }: Schema) => ({
  description: description?.split('\n')[0],
  examples,
  if: { type: 'null' },
  else: schema,
});

const mapValues = <T>(table: Record<string, T>, convert: (each: T, name: string) => Schema) =>
  Object.fromEntries(Object.entries(table).map(([name, each]) => [name, convert(each, name)]));

export function renderSchema() {
  const release: Schema = JSON.parse(read('release.schema.json'));
  const definitions: Record<string, Schema> = {};

  /** Editors complete a value from `examples`. */
  function convertScalar({ $ref, type: kind, ...schema }: Schema, type: string): Schema {
    const { reason, allowed, fix } = SCALARS[type];
    return {
      ...convert(schema),
      examples: $ref
        ? [...spellings(type).values()]
        : kind === 'boolean'
          ? [true, false]
          : undefined,
      if: convert({ $ref, type: kind }),
      else: { deprecationMessage: `${reason} (allowed: ${allowed}); ${fix}` },
    };
  }

  /** One form of a choice's arguments. A shorthand comes first. */
  function convertForm(form: Schema, index: number, type: string): Schema {
    if (index > 0 || !(type in SHORTHANDS)) return convert(form, type);
    const shorthand = convert(form, TYPES[type][SHORTHANDS[type]]);
    return shorthand.type ? shorthand : { ...shorthand, not: { type: 'object' } };
  }

  /** @param written its type, if the templates check it */
  function convert({ errorMessage, default: _, ...schema }: Schema, written = ''): Schema {
    const type = written.replace('!', '');
    if (type in SCALARS) return convertScalar(schema, type);
    if (errorMessage) return { if: schema, else: { deprecationMessage: errorMessage } };
    const name = schema.$ref?.split('/').pop();
    if (name && type in TYPES && type !== name) return convert(release.definitions[name], type);
    if (name && !(name in definitions)) {
      definitions[name] = {};
      definitions[name] = convert(release.definitions[name], name);
    }
    const { properties, additionalProperties: others, anyOf, allOf, items, propertyNames } = schema;
    if (properties && type in TYPES) {
      const fields = mapValues(TYPES[type], (field, key) =>
        orNull(convert(properties[key], field)),
      );
      return { description: schema.description, type: 'object', properties: fields };
    }
    return {
      ...schema,
      anyOf: anyOf?.map((form: Schema, index: number) => convertForm(form, index, type)),
      allOf: allOf?.map((each: Schema) => convert(each)),
      items: items && convert(items, elementType(type)),
      propertyNames: propertyNames && convert(propertyNames),
      additionalProperties: others?.type ? orNull(convert(others, elementType(type))) : others,
      properties: properties && mapValues<Schema>(properties, (each) => orNull(convert(each))),
    };
  }

  const { properties } = convert(release.else, 'RedisProps');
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
    },
  });
}
