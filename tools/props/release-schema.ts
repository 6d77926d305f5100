// Generates release.schema.json, by which editors complete and check release files: the types and
// the docstrings of the props, from the assembly of jsii, and the fields of Kubernetes.

import type * as spec from '@jsii/spec';
import type { SchemaObject as Schema } from 'ajv';
import { parse } from 'yaml';
import { inYaml, spellings } from '../../cli/release-file/notation';
import { readFormat, resolveLimits } from '../../lib/core/checks/resolve-limits';
import type { Declaration } from '../../tables/limit';
import { ENUMS, elementType, K8S_FIELDS, type Type } from '../../tables/props';
import { toJson } from '../json';
import {
  allProps,
  describeType,
  factoryMethods,
  isText,
  library,
  SCALAR_TYPES,
  typeNamed,
  yamlName,
} from './assembly';
import { describeConstraints, limitSchemas, readLimits } from './limits';

/** The schemas of the types and formats with a name. */
const definitions: Record<string, Schema> = {};

/** The schema of a prop or a parameter, with its limits. */
function limitedSchema(type: Type, declared: Declaration[]): Schema {
  const { formats, own } = resolveLimits(type.name, declared);
  const references = formats.map((format) => {
    const name = type.collection === 'list' ? `${format}ListFormat` : `${format}Format`;
    definitions[name] = { allOf: limitSchemas(readFormat(format), type) };
    return { $ref: `#/definitions/${name}` };
  });
  const allOf = [...references, ...limitSchemas(own, type)];
  return { ...valueSchema(type), allOf: allOf.length > 0 ? allOf : undefined };
}

function valueSchema(type: Type): Schema {
  const { name, collection, oneOf } = type;
  if (collection === 'list') return { type: 'array', items: valueSchema(elementType(type)) };
  if (collection === 'map')
    return { type: 'object', additionalProperties: valueSchema(elementType(type)) };
  if (oneOf !== undefined) return { enum: oneOf };
  if (name === 'any') return {};
  if (name === 'scalar') return { type: SCALAR_TYPES };
  if (name === 'Cpu') return { type: ['string', 'number'] };
  if (isText(name)) return { type: 'string' };
  const isPrimitive = typeNamed(name) === undefined;
  if (isPrimitive) return { type: name };
  if (!(name in definitions)) {
    definitions[name] = {}; // ends the recursion of a type that refers to itself
    Object.assign(definitions[name], typeSchema(typeNamed(name)));
  }
  return { $ref: `#/definitions/${name}` };
}

function typeSchema(type: spec.Type): Schema {
  if (type.name in K8S_FIELDS) return k8sSchema(type);
  if (type.kind === 'interface') return structSchema(type);
  if (type.kind === 'enum') return enumSchema(type);
  // Quantity and IntOrString of Kubernetes.
  return type.fqn.includes('.k8s.') ? { type: ['string', 'number'] } : instanceSchema(type);
}

function structSchema(struct: spec.Type): Schema {
  const props = allProps(struct);
  return objectSchema(
    docstring(struct),
    props.map((prop) => [
      prop.name,
      {
        ...limitedSchema(describeType(prop), readLimits(prop)),
        ...describeProp(prop),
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
      { ...valueSchema(types[field.name]), description: field.docs?.summary },
    ]),
    fields.filter(({ name }) => types[name].isRequired).map(yamlName),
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
    required: required.length > 0 ? required : undefined,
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
    { description: docstring(factory), ...argumentsSchema(factory, type.name !== 'Peer') },
  ]);
  return {
    ...objectSchema(docstring(type), factories, []),
    oneOf: factories.map(([name]) => ({ required: [name] })),
  };
}

/**
 * Every form of arguments that a release file may have: the first parameter alone, a map of the
 * parameters by name, or no value. See cli/release-file/values.ts.
 */
function argumentsSchema(factory: spec.Method, mayBeBlank: boolean): Schema {
  const { parameters = [] } = factory;
  const parameterSchema = (parameter: spec.Parameter) =>
    limitedSchema(describeType(parameter), readLimits(parameter, factory));
  const [first, ...others] = parameters;
  if (first === undefined) return { type: ['object', 'null'], maxProperties: 0 };
  const type = describeType(first);
  const required = parameters.filter(({ optional }) => !optional).map(({ name }) => name);
  const byName = parameters.flatMap((parameter): [string, Schema][] =>
    parameter.name === 'props'
      ? Object.entries(structSchema(typeNamed(describeType(parameter).name)).properties)
      : [[parameter.name, { ...parameterSchema(parameter), description: docstring(parameter) }]],
  );
  const isStruct = others.length === 0 && typeNamed(type.name)?.kind === 'interface';
  // An empty map is read as the names of parameters, and so lacks a required one.
  const size = type.collection === 'map' && required.length > 0 ? { minProperties: 1 } : {};
  const forms: Schema[] = [{ ...parameterSchema(first), ...size }];
  if (!isStruct) forms.push(objectSchema('', byName, required));
  if (required.length === 0 && mayBeBlank) forms.push({ type: 'null' });
  return forms.length === 1 ? forms[0] : { anyOf: forms };
}

/** The docstring of an item, with the examples as a release file has them. */
const docstring = ({ docs: { summary = '', remarks = '' } = {} }: spec.Documentable) =>
  inYaml(`${summary} ${remarks}`.replace(/\s+/g, ' ').trim());

/** An enum accepts the YAML spelling, the name and the value of each member. */
function enumSchema(type: spec.EnumType): Schema {
  const yamlSpellings = spellings(type.name);
  const items = type.members.map(
    (member) => `- \`${yamlSpellings.get(member.name)}\`: ${docstring(member)}`,
  );
  const namesAndValues = Object.entries(ENUMS[type.name]).flat();
  return {
    description: [docstring(type), ...items].join('\n'),
    enum: [...new Set([...yamlSpellings.values(), ...namesAndValues])],
  };
}

/** The space before each row of a table that was joined into one line: `Text. | a | |---|`. */
const TABLE_ROW_START = /(?<=[.|]) \|(?=[ -])/g;

/** What an editor shows of a prop, and the value that it fills in. */
function describeProp(prop: spec.Property): Schema {
  const { default: defaultTag, see } = prop.docs ?? {};
  const allowed = describeConstraints(prop);
  // In jsii, a default is either a value, or a dash and a sentence.
  const hasValue = defaultTag !== undefined && !defaultTag.startsWith('- ');
  const paragraphs = [docstring(prop)];
  if (hasValue) paragraphs.push(`Default: \`${defaultTag}\``);
  else if (defaultTag) paragraphs.push(`Default: ${defaultTag.slice(2)}`);
  if (allowed) paragraphs.push(`Allowed: ${allowed}`);
  if (see) paragraphs.push(see);
  const description = paragraphs
    .filter((text) => text !== '')
    .map((text) => inYaml(text.replace(/\s+/g, ' ')))
    .join('\n\n')
    .replace(TABLE_ROW_START, '\n|');
  return hasValue ? { description, default: parse(inYaml(defaultTag)) } : { description };
}

function releaseSchema(structName: string): Schema {
  const { properties, ...rest } = structSchema(typeNamed(structName));
  return { ...rest, properties: { kind: {}, ...properties } };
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
  return toJson({
    $schema: 'http://json-schema.org/draft-07/schema#',
    $comment: 'Generated by npm run generate.',
    title: `a release of ${library}`,
    type: 'object',
    properties: common,
    if: { required: ['kind'], properties: { kind: { const: 'RedisCluster' } } },
    // These two fill `definitions`.
    else: releaseSchema('RedisProps'),
    // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
    then: releaseSchema('RedisClusterProps'),
    definitions,
  });
}
