// Generates release.schema.json, by which editors complete and check release files: the types and
// the docstrings of the props, from the assembly of jsii, and the fields of Kubernetes.

import type * as spec from '@jsii/spec';
import type { SchemaObject as Schema } from 'ajv';
import { parse } from 'yaml';
import { inYaml, spellings } from '../../cli/release-file/notation';
import type { Declaration } from '../../data/limit';
import { ENUMS, K8S_FIELDS } from '../../data/props';
import { readFormat, resolveLimits } from '../../lib/core/checks/resolve-limits';
import {
  allProps,
  compactType,
  factoryMethods,
  isText,
  library,
  typeNamed,
  yamlName,
} from './assembly';
import { describeConstraints, limitSchemas, readLimits } from './limits';

/** The schemas of the types and formats with a name. */
const definitions: Record<string, Schema> = {};

/** The schema of a prop or a parameter, with its limits. */
function limitedSchema(type: string, declared: Declaration[]): Schema {
  const { formats, own } = resolveLimits(type, declared);
  const references = formats.map((format) => {
    const name = `${format}${type.endsWith('[]') ? 'List' : ''}Format`;
    definitions[name] = { allOf: limitSchemas(readFormat(format), type) };
    return { $ref: `#/definitions/${name}` };
  });
  const allOf = [...references, ...limitSchemas(own, type)];
  return { ...valueSchema(type), allOf: allOf.length > 0 ? allOf : undefined };
}

/** The schema of a value, by its type as text. */
function valueSchema(type: string): Schema {
  if (type.endsWith('[]')) return { type: 'array', items: valueSchema(type.slice(0, -2)) };
  if (type.endsWith('{}'))
    return { type: 'object', additionalProperties: valueSchema(type.slice(0, -2)) };
  if (type === 'any') return {};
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

function typeSchema(type: spec.Type): Schema {
  if (type.name in K8S_FIELDS) return k8sSchema(type);
  if (type.kind === 'interface') return structSchema(type);
  if (type.kind === 'enum')
    return {
      description: enumDescription(type),
      enum: [
        ...new Set([...spellings(type.name).values(), ...Object.entries(ENUMS[type.name]).flat()]),
      ],
    };
  // Quantity and IntOrString of Kubernetes.
  return type.fqn.includes('.k8s.') ? { type: ['string', 'number'] } : instanceSchema(type);
}

function structSchema(struct: spec.Type): Schema {
  const props = allProps(struct);
  return objectSchema(
    sentences(struct),
    props.map((prop) => [
      prop.name,
      {
        ...limitedSchema(compactType(prop.type), readLimits(prop)),
        ...aboutProp(prop),
      },
    ]),
    props.filter(({ optional }) => !optional).map(({ name }) => name),
  );
}

/** A struct of Kubernetes, with its first sentences only. */
function k8sSchema(struct: spec.Type): Schema {
  const types = K8S_FIELDS[struct.name];
  const fields = allProps(struct).filter(({ name }) => name in types);
  return objectSchema(
    struct.docs?.summary,
    fields.map((field) => [
      yamlName(field),
      { ...valueSchema(types[field.name].replace('!', '')), description: field.docs?.summary },
    ]),
    fields.filter(({ name }) => types[name].endsWith('!')).map(yamlName),
  );
}

function objectSchema(
  description: string | undefined,
  properties: [string, Schema][],
  required: string[],
): Schema {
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
 */
function instanceSchema(type: spec.Type): Schema {
  const factories: [string, Schema][] = factoryMethods(type).map((factory) => [
    factory.name,
    { description: sentences(factory), ...argumentsSchema(factory, type.name !== 'Peer') },
  ]);
  return {
    ...objectSchema(sentences(type), factories, []),
    oneOf: factories.map(([name]) => ({ required: [name] })),
  };
}

/** Every form of arguments that a release file may have: see cli/release-file/values.ts. */
function argumentsSchema(factory: spec.Method, mayBeBlank: boolean): Schema {
  const { parameters = [] } = factory;
  const parameterSchema = (each: spec.Parameter) =>
    limitedSchema(compactType(each.type), readLimits(each, factory));
  const [first, ...others] = parameters;
  if (first === undefined) return { type: ['object', 'null'], maxProperties: 0 };
  const type = compactType(first.type);
  const required = parameters.filter(({ optional }) => !optional).map(({ name }) => name);
  const byName = parameters.flatMap((each): [string, Schema][] =>
    each.name === 'props'
      ? Object.entries(structSchema(typeNamed(compactType(each.type))).properties)
      : [[each.name, { ...parameterSchema(each), description: sentences(each) }]],
  );
  const isStruct = others.length === 0 && typeNamed(type)?.kind === 'interface';
  // An empty map is read as the names of parameters, and so lacks a required one.
  const size = type.endsWith('{}') && required.length > 0 ? { minProperties: 1 } : {};
  const forms: Schema[] = [{ ...parameterSchema(first), ...size }];
  if (!isStruct) forms.push(objectSchema('', byName, required));
  if (required.length === 0 && mayBeBlank) forms.push({ type: 'null' });
  return forms.length === 1 ? forms[0] : { anyOf: forms };
}

/** The docstring of an item, with the examples as a release file has them. */
const sentences = ({ docs: { summary = '', remarks = '' } = {} }: spec.Documentable) =>
  inYaml(`${summary} ${remarks}`.replace(/\s+/g, ' ').trim());

const enumDescription = (type: spec.EnumType) =>
  [
    sentences(type),
    ...type.members.map(
      (member) => `- \`${spellings(type.name).get(member.name)}\`: ${sentences(member)}`,
    ),
  ].join('\n');

/** What an editor shows of a prop, and the value that it fills in. */
function aboutProp(prop: spec.Property): Schema {
  const { default: otherwise, see } = prop.docs ?? {};
  const allowed = describeConstraints(prop);
  const isValue = otherwise !== undefined && !otherwise.startsWith('- ');
  const paragraphs = [
    sentences(prop),
    otherwise && `Default: ${isValue ? `\`${otherwise}\`` : otherwise.slice(2)}`,
    allowed && `Allowed: ${allowed}`,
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
  };
  const lines = (table: object, indent = '    ') =>
    Object.entries(table)
      .map(([name, each]) => `${indent}${JSON.stringify(name)}: ${JSON.stringify(each)}`)
      .join(',\n');
  const release = (name: string) => {
    const { properties, ...rest } = structSchema(typeNamed(name));
    return `{
    ${JSON.stringify(rest).slice(1, -1)},
    "properties": {
${lines({ kind: {}, ...properties }, '      ')}
    }
  }`;
  };
  return `{
  "$schema": "http://json-schema.org/draft-07/schema#",
  "$comment": "Generated by npm run generate.",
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
