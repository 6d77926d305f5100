// Generates values.schema.json from release.schema.json.
//
// Helm checks the schema before it renders, and would print a pattern instead of a hint. So the
// schema refuses only wrong types, and the templates refuse the rest. A value that breaks a limit
// gets a `deprecationMessage`, which editors show as a warning and Helm ignores.

import type { SchemaObject as Schema } from 'ajv';
import { toJson } from '../json';
import { read } from '../repository';
import { CHART_KEYS, PASSWORD, TYPES } from './subset';

/** In Helm, null unsets a value. */
const orNull = ({ description, ...schema }: Schema) => ({
  description: description?.split('\n')[0],
  if: { type: 'null' },
  else: schema,
});

const mapValues = <T>(table: Record<string, T>, convert: (each: T, name: string) => Schema) =>
  Object.fromEntries(Object.entries(table).map(([name, each]) => [name, convert(each, name)]));

export function renderSchema() {
  const release: Schema = JSON.parse(read('release.schema.json'));
  const definitions: Record<string, Schema> = {};

  /** @param type its name, if the templates check its keys */
  function convert({ errorMessage, default: _, ...schema }: Schema, type = ''): Schema {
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
      anyOf: anyOf?.map((form: Schema) => convert(form, type)),
      allOf: allOf?.map((each: Schema) => convert(each)),
      items: items && convert(items),
      propertyNames: propertyNames && convert(propertyNames),
      additionalProperties: others?.type ? orNull(convert(others)) : others,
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
