// Generates release.schema.json, by which editors complete and check release files: the types and
// the docstrings of the props, from the assembly of jsii, and the fields of Kubernetes.

import { parse } from 'yaml';
import { inYaml, spellings } from '../../cli/release-file/notation';
import { K8S_FIELDS } from '../../data/props';
/** @type {{ [name: string]: any }} */
import * as compiled from '../../lib';
import {
  allProps,
  compactType,
  factoryMethods,
  isText,
  library,
  typeNamed,
  yamlName,
} from './assembly';
import { fieldLimits, TYPES } from './schema-limits';
import { structRules } from './schema-rules';

/** @typedef {import('./assembly').Item} Item */
/** A JSON Schema, draft 7. @typedef {{ [keyword: string]: any }} Schema */

/** The schemas of the types with a name. @type {{ [name: string]: Schema }} */
const definitions = {};

/** The schema of a value, by its type as text. @param {string} type @returns {Schema} */
function valueSchema(type) {
  if (type.endsWith('[]')) return { type: 'array', items: valueSchema(type.slice(0, -2)) };
  if (type.endsWith('{}'))
    return { type: 'object', additionalProperties: valueSchema(type.slice(0, -2)) };
  if (type === 'any') return {};
  if (type in TYPES) return TYPES[type];
  if (isText(type)) return { type: 'string' };
  if (type.startsWith("'")) return { enum: type.split(' | ').map((each) => each.slice(1, -1)) };
  if (type.includes(' | ')) return { type: type.split(' | ') };
  if (/^[a-z]/.test(type)) return { type };
  if (!(type in definitions)) {
    definitions[type] = {};
    Object.assign(definitions[type], typeSchema(typeNamed(type)));
  }
  return { $ref: `#/definitions/${type}` };
}

/** @param {Item} type @returns {Schema} */
function typeSchema(type) {
  if (type.name in K8S_FIELDS) return k8sSchema(type);
  if (type.kind === 'interface') return structSchema(type);
  if (type.kind === 'enum')
    return {
      description: enumDescription(type),
      enum: [
        ...new Set([
          ...spellings(type.name).values(),
          ...Object.entries(compiled[type.name]).flat(),
        ]),
      ],
    };
  // Quantity and IntOrString of Kubernetes.
  return type.fqn.includes('.k8s.') ? { type: ['string', 'number'] } : instanceSchema(type);
}

/** @param {Item} struct @returns {Schema} */
function structSchema(struct) {
  const props = allProps(struct);
  const schema = objectSchema(
    sentences(struct),
    props.map((prop) => [
      prop.name,
      {
        ...valueSchema(compactType(prop.type)),
        ...fieldLimits(struct.name, prop.name),
        ...aboutProp(prop),
      },
    ]),
    props.filter(({ optional }) => !optional).map(({ name }) => name),
  );
  const rules = structRules(struct.name, Object.keys(schema.properties));
  return rules.length > 0 ? { ...schema, allOf: rules } : schema;
}

/** A struct of Kubernetes, with its first sentences only. @param {Item} struct @returns {Schema} */
function k8sSchema(struct) {
  const types = K8S_FIELDS[struct.name];
  const fields = struct.properties.filter((/** @type {Item} */ { name }) => name in types);
  return objectSchema(
    struct.docs.summary,
    fields.map((/** @type {Item} */ field) => [
      yamlName(field),
      { ...valueSchema(types[field.name].replace('!', '')), description: field.docs.summary },
    ]),
    fields.filter((/** @type {Item} */ { name }) => types[name].endsWith('!')).map(yamlName),
  );
}

/**
 * @param {string} description
 * @param {[string, Schema][]} properties
 * @param {string[]} required
 * @returns {Schema}
 */
function objectSchema(description, properties, required) {
  return {
    description,
    type: 'object',
    ...(required.length > 0 ? { required } : {}),
    properties: Object.fromEntries(properties),
    additionalProperties: false,
  };
}

/**
 * An instance of a class: a map from the name of one factory to its arguments. With `maxProperties`
 * instead of `oneOf`, the YAML language server would suggest no factory.
 *
 * @param {Item} type
 * @returns {Schema}
 */
function instanceSchema(type) {
  /** @type {[string, Schema][]} */
  const factories = factoryMethods(type).map((factory) => [
    factory.name,
    { description: sentences(factory), ...argumentsSchema(factory, type.name !== 'Peer') },
  ]);
  return {
    ...objectSchema(sentences(type), factories, []),
    oneOf: factories.map(([name]) => ({ required: [name] })),
  };
}

/**
 * Every form of arguments that a release file may have: see cli/release-file/values.ts.
 *
 * @param {Item} factory
 * @param {boolean} mayBeBlank
 * @returns {Schema}
 */
function argumentsSchema({ name: factory, parameters = [] }, mayBeBlank) {
  const parameterSchema = (/** @type {Item} */ { name, type }) => ({
    ...valueSchema(compactType(type)),
    ...fieldLimits(factory, name),
  });
  const [first, ...others] = parameters;
  if (first === undefined) return { type: ['object', 'null'], maxProperties: 0 };
  const type = compactType(first.type);
  const required = parameters
    .filter((/** @type {Item} */ { optional }) => !optional)
    .map((/** @type {Item} */ { name }) => name);
  const byName = parameters.flatMap((/** @type {Item} */ each) =>
    each.name === 'props'
      ? Object.entries(structSchema(typeNamed(compactType(each.type))).properties)
      : [[each.name, { ...parameterSchema(each), description: sentences(each) }]],
  );
  const isStruct = others.length === 0 && typeNamed(type)?.kind === 'interface';
  // An empty map is read as the names of parameters, and so lacks a required one.
  const size = type.endsWith('{}') && required.length > 0 ? { minProperties: 1 } : {};
  /** @type {Schema[]} */
  const forms = [{ ...parameterSchema(first), ...size }];
  if (!isStruct) forms.push(objectSchema('', byName, required));
  if (required.length === 0 && mayBeBlank) forms.push({ type: 'null' });
  return forms.length === 1 ? forms[0] : { anyOf: forms };
}

/** The docstring of an item, with the examples as a release file has them. @param {Item} item */
const sentences = ({ docs: { summary = '', remarks = '' } = {} }) =>
  inYaml(`${summary} ${remarks}`.replace(/\s+/g, ' ').trim());

/** @param {Item} type an enum */
const enumDescription = (type) =>
  [
    sentences(type),
    ...type.members.map(
      (/** @type {Item} */ member) =>
        `- \`${spellings(type.name).get(member.name)}\`: ${sentences(member)}`,
    ),
  ].join('\n');

/**
 * What an editor shows of a prop, and the value that it fills in.
 *
 * @param {Item} prop
 * @returns {Schema}
 */
function aboutProp(prop) {
  const { default: otherwise, custom, see } = prop.docs;
  const isValue = otherwise !== undefined && !otherwise.startsWith('- ');
  const paragraphs = [
    sentences(prop),
    otherwise && `Default: ${isValue ? `\`${otherwise}\`` : otherwise.slice(2)}`,
    custom?.constraint && `Allowed: ${custom.constraint}`,
    see,
  ];
  const description = paragraphs
    .flatMap((text) => (text ? [inYaml(text.replace(/\s+/g, ' '))] : []))
    .join('\n\n')
    // Each row of a table starts a line.
    .replace(/(?<=[.|]) \|(?=[ -])/g, '\n|');
  return { description, ...(isValue ? { default: parse(inYaml(otherwise)) } : {}) };
}

/** The schema as text, a line for each prop and each type. */
export function renderReleaseSchema() {
  const common = {
    kind: {
      description: '`Redis` has one master. `RedisCluster` has shards.\n\nDefault: `Redis`',
      enum: ['Redis', 'RedisCluster'],
      default: 'Redis',
    },
    namespace: {
      ...fieldLimits('RedisProps', 'namespace'),
      description: 'The namespace of the release.\n\nDefault: the namespace of `kubectl apply`',
    },
  };
  const lines = (/** @type {object} */ table, indent = '    ') =>
    Object.entries(table)
      .map(([name, each]) => `${indent}${JSON.stringify(name)}: ${JSON.stringify(each)}`)
      .join(',\n');
  const release = (/** @type {string} */ name) => {
    const { properties, allOf, ...rest } = structSchema(typeNamed(name));
    return `{
    ${JSON.stringify(rest).slice(1, -1)},
    "properties": {
${lines({ kind: {}, namespace: {}, ...properties }, '      ')}
    },
    "allOf": [
${allOf.map((/** @type {Schema} */ rule) => `      ${JSON.stringify(rule)}`).join(',\n')}
    ]
  }`;
  };
  return `{
  "$schema": "http://json-schema.org/draft-07/schema#",
  "$comment": "made by tools/props/release-schema.ts",
  "title": "a release of ${library}",
  "type": "object",
  "properties": {
${lines(common)}
  },
  "if": { "required": ["kind"], "properties": { "kind": { "const": "RedisCluster" } } },
  "else": ${release('RedisProps')},
  "then": ${release('RedisClusterProps')},
  "definitions": {
${lines(definitions)}
  }
}
`;
}
